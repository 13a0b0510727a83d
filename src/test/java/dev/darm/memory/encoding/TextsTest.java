package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What is done by hand gives what its regular expression gives. */
class TextsTest {

    private static final String CHARACTERS =
            "aaB9 \t\n\r\u000B\f\u0085\u2028\u2029\u00A0.,;:!?()[]\"'\u201C\u201D`*\u017F";
    private static final String OPENING = "(\"'\u201C";
    private static final String CLOSING = " \t\n\u000B\f\r.!;";
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    @Test
    void equalsTheExpressions() {
        Random random = new Random(7);
        for (int run = 0; run < 200_000; run++) {
            String text = text(random);
            assertThat(Texts.folded(text)).isEqualTo(text.replaceAll("\\s+", " "));
            assertThat(Texts.withoutOpening(text, OPENING)).isEqualTo(text.replaceAll("^[(\"'\u201C]+", ""));
            assertThat(Texts.withoutClosing(text, CLOSING)).isEqualTo(text.replaceAll("[\\s.!;]+$", ""));
            assertThat(Texts.withoutClosing(text, ",;:)")).isEqualTo(text.replaceAll("[,;:)]+$", ""));
            assertThat(Texts.ascii(text)).isEqualTo(text.chars().allMatch(c -> c < 0x80));
            assertThat(Texts.lowerCaseWords(text))
                    .isEqualTo(WORD.matcher(text.toLowerCase(Locale.ROOT))
                            .results()
                            .map(MatchResult::group)
                            .toList());
            if (!text.isBlank())
                assertThat(Texts.words(text)).isEqualTo(List.of(text.strip().split("\\s+")));
        }
    }

    @Test
    void aLiteralIsFoundInAnyCase() {
        Pattern pattern = Pattern.compile("b9|a[.]|\\(", Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        Literals literals = Literals.of("b9", "a.", "(");
        Random random = new Random(8);
        for (int run = 0; run < 100_000; run++) {
            String text = text(random);
            if (pattern.matcher(text).find()) assertThat(literals.in(text)).isTrue();
            else if (text.indexOf('\u017F') < 0) assertThat(literals.in(text)).isFalse();
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(9); length > 0; length--)
            text.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
        return text.toString();
    }
}
