package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.encoding.WordPieces;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class StretchesTest {

    private static WordPieces wordPieces;

    @BeforeAll
    static void read() throws IOException {
        try (InputStream file =
                StretchesTest.class.getResourceAsStream("/" + SentenceModel.NAME + "-q-tokenizer.json")) {
            wordPieces = WordPieces.read(file);
        }
    }

    private static List<Integer> lengths(String text, int most) {
        return Stretches.of(wordPieces.of(text), most).stream()
                .map(stretch -> stretch.length)
                .toList();
    }

    @Test
    void wordsAreCutAsTheModelLearnedThem() {
        int[] pieces = wordPieces.of("Café unaffably!").stream()
                .flatMapToInt(word -> Arrays.stream(word.pieces()))
                .toArray();

        assertThat(pieces)
                .containsExactly(
                        wordPieces.id("cafe"),
                        wordPieces.id("una"),
                        wordPieces.id("##ffa"),
                        wordPieces.id("##bly"),
                        wordPieces.id("!"));
    }

    @Test
    void aTextThatFitsIsOneStretchAndOneWithoutWordsIsNone() {
        assertThat(lengths("It is red.", 4)).containsExactly(4);
        assertThat(lengths(" \n", 4)).isEmpty();
    }

    @Test
    void aLongTextIsCutWhereASentenceEnds() {
        assertThat(lengths("It is red. It is very big. He is old.", 7))
                .containsExactly(4, 5, 4)
                .hasSize(3);
    }

    @Test
    void withoutAnEndOfASentenceItIsCutBetweenWords() {
        assertThat(lengths("one two three four five 3.5 six", 7)).containsExactly(5, 4);
    }

    @Test
    void nothingIsLeftOutAndNoStretchIsTooLong() {
        String text = "word ".repeat(300) + "x-".repeat(300) + "y".repeat(5000);
        List<Integer> lengths = lengths(text, SentenceModel.MOST_PIECES);

        assertThat(lengths).allMatch(length -> length > 0 && length <= SentenceModel.MOST_PIECES);
        assertThat(IntStream.of(lengths.stream().mapToInt(Integer::intValue).toArray())
                        .sum())
                .isEqualTo(300 + 600 + 1);
    }
}
