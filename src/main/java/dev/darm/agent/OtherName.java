package dev.darm.agent;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A second name of a thing, as a claim gives it: the aliases of a note, "Bruno is also called the big box", or "Bruno, also known as the big box, …". English
 * only.
 *
 * @param name by which memory mostly speaks of it
 * @param other without an article
 */
record OtherName(String name, String other) {

    private static final int MOST_CHARS = 400;
    private static final int MOST_WORDS = 5;

    private static final String ARTICLE = "(?:(?i:the|our|my) )?";
    private static final String CALLED = "(?:also (?:called|known as)|nicknamed|aka|a\\.k\\.a\\.)";

    /** The place of the claim stands before it, and that ends with the title of the note. */
    private static final Pattern OF_A_NOTE = Pattern.compile("(?:.* > )?(?<name>[^:>]+): also called: (?<others>.+)");

    private static final Pattern SAID =
            Pattern.compile(ARTICLE + "(?<name>[^,;:()]+?) (?:is|are) " + CALLED + " (?<others>[^;:()]+?)\\.?");

    private static final Pattern IN_PASSING =
            Pattern.compile(ARTICLE + "(?<name>[^,;:()]+?)(?:, | \\()" + CALLED + " (?<others>[^,;:()]+)[,)].*");

    private static final Pattern MENTIONED = Pattern.compile(CALLED);
    private static final Pattern BETWEEN = Pattern.compile(",? or |, ");
    private static final Pattern AROUND = Pattern.compile("^" + ARTICLE + "[\"“]?|[\"”]$");

    private static final List<String> OF_NAMES =
            Terms.of("name nickname alias aliases called known mean stand another other real full");

    /** Those that {@code claim} gives. */
    static List<OtherName> in(Claim claim) {
        String text = claim.text().strip();
        if (text.length() > MOST_CHARS || !MENTIONED.matcher(text).find()) return List.of();
        Matcher named = OF_A_NOTE.matcher(text);
        if (!named.matches()
                && !((named.usePattern(SAID).matches()
                                || named.usePattern(IN_PASSING).matches())
                        && !Naming.doubts(named.group("name")))) return List.of();
        String name = named.group("name").strip();
        return Stream.of(BETWEEN.split(named.group("others")))
                .map(other -> AROUND.matcher(other.strip()).replaceAll(""))
                .filter(other -> isShort(other) && isShort(name))
                .map(other -> new OtherName(name, other))
                .toList();
    }

    /** Whether {@code one} gives other names and nothing else, where {@code question} asks for more than a name. */
    static boolean isAllOf(Candidate one, Question question) {
        String text = one.claim().text().strip();
        return !in(one.claim()).isEmpty()
                && !IN_PASSING.matcher(text).matches()
                && question.terms().stream().anyMatch(term -> !one.terms().contains(term) && !OF_NAMES.contains(term));
    }

    private static boolean isShort(String name) {
        return !name.isBlank() && name.split(" ").length <= MOST_WORDS;
    }
}
