package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lines in bold print that only name what stands below them. {@link Assertion} takes any year for a sign of a statement; so
 * "Budget 2026" would be a claim, and an answer that says nothing.
 */
final class BoldTitles {

    private static final int MOST_WORDS = 9;

    /** Right below the title so many words say what the whole is. */
    private static final int FEWEST_IN_A_SUBTITLE = 4;

    private static final Pattern BOLD =
            Pattern.compile("(\\*\\*|__)(?<words>[\\p{Lu}\\d][^*_:=!?;\\[<]{1,78}+)\\1\\s*+");

    /** The number of a step only tells it from the others. */
    private static final Pattern NUMBER = Pattern.compile(
            "(?iu)^(?:(?:step|part|day|week|phase|item|option|schritt|teil|\u00E9tape|paso) \\d{1,2}\\b\\.?|\\d{1,2}[.)] )");

    /** So does the year of what comes each year. Behind another word it is the fact: "Built 1975", "Port 2049". */
    private static final Pattern YEAR = Pattern.compile(
            "(?iu)(?<=\\b(?:budget|plans?|season|report|accounts|programme|program|agenda|goals|review|outlook|elections?|saison|bilan|haushalt|bericht|temporada))"
                    + " (?:19|20)\\d\\d(?:[-/\u2013]\\d{2,4})?$");

    private static final Pattern DAY = Pattern.compile("(?iu)\\b(?:" + Change.DAYS + ")s?\\b");

    /** The commonest verbs of German, French and Spanish; {@link Assertion} knows only English ones. */
    private static final Set<String> VERBS = StopWords.words("""
            ist sind war wird werden wurde hat haben bleibt bleiben muss m\u00FCssen darf kann gibt est sont sera seront ont reste doit doivent peut faut c'est
            es son est\u00E1 est\u00E1n ser\u00E1 hay tiene debe puede""");

    /** They say how much a paragraph matters, and not what it is about. */
    private static final Pattern REMARK = Pattern.compile(
            "(?i)(?:notes?|nb|tips?|hints?|warning|caution|important|attention|examples?|hinweis|achtung)");

    private BoldTitles() {}

    /** The words of the line with the index {@code at}, where that is such a title and a paragraph of its own. */
    static Optional<String> at(List<String> lines, int at) {
        if (at < 0 || at + 1 >= lines.size() || !lines.get(at + 1).isBlank()) return Optional.empty();
        Matcher bold = BOLD.matcher(lines.get(at));
        if (!bold.matches()) return Optional.empty();
        String title = MarkdownInline.plain(bold.group("words")).strip();
        String numberless = NUMBER.matcher(title).replaceAll("").strip();
        String bare = YEAR.matcher(numberless).replaceAll("");
        List<String> words = Assertion.words(bare);
        boolean says = Assertion.closed(title)
                || Assertion.digit(bare)
                // in another language a warning cannot be told from a title
                || bare.equals(numberless) && Assertion.states(bare)
                || DAY.matcher(bare).find()
                || words.size() > MOST_WORDS
                || words.stream().anyMatch(word -> VERBS.contains(word) || Statements.negates(word))
                || words.size() > 2 && words.stream().anyMatch(Assertion::verb)
                || Place.decides(title)
                || words.size() >= FEWEST_IN_A_SUBTITLE && isBelowTheTitle(lines, at);
        return says || REMARK.matcher(title).matches() ? Optional.empty() : Optional.of(title);
    }

    private static boolean isBelowTheTitle(List<String> lines, int at) {
        String above = lines.get(BlockMarks.beforeBlank(lines, at));
        return above.startsWith("# ") || BlockMarks.underline(above) == 1;
    }

    /**
     * {@code passages} without such titles, where the claims of the next one have them as a heading.
     *
     * @param source the lines of the document
     */
    static List<Passage> dropped(List<Passage> passages, List<String> source) {
        List<Passage> kept = new ArrayList<>();
        for (int at = 0; at < passages.size(); at++) {
            Passage passage = passages.get(at);
            boolean heads = at + 1 < passages.size() && heads(passage, passages.get(at + 1), source);
            if (!heads) kept.add(passage);
        }
        return kept;
    }

    private static boolean heads(Passage passage, Passage next, List<String> source) {
        return at(source, passage.firstLine() - 1)
                .filter(title -> passage.text().strip().lines().count() == 1
                        && Headings.split(next.heading()).contains(title)
                        && !ClaimExtractor.extract(passage).isEmpty()
                        && !ClaimExtractor.extract(next).isEmpty())
                .isPresent();
    }
}
