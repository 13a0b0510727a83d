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

    /** In a sentence "the sister" or "the press" is one of many, and "also called on shutdown" gives no name. */
    private static final Pattern COMMON_NOUN = Pattern.compile("\\p{Ll}+|(?i:this|that|his|her|their|its|an?) .*");

    private static final Pattern NO_NAME = Pattern.compile(
            "^(?:on|in|at|by|for|from|with|to|once|twice|during)\\b|\\b(?:and|when|if|which|who|because)\\b");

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
        if (named.matches()) return of(named);
        if (!named.usePattern(SAID).matches() && !named.usePattern(IN_PASSING).matches()) return List.of();
        String name = named.group("name");
        List<OtherName> all = of(named);
        boolean plain = !Naming.doubts(name)
                && !COMMON_NOUN.matcher(name).matches()
                && all.stream().allMatch(OtherName::isShortAndNoClause);
        return plain ? all : List.of();
    }

    private static List<OtherName> of(Matcher named) {
        return Stream.of(BETWEEN.split(named.group("others")))
                .map(other -> AROUND.matcher(other.strip()).replaceAll(""))
                .map(other -> new OtherName(named.group("name").strip(), other))
                .toList();
    }

    private boolean isShortAndNoClause() {
        return name.split(" ").length <= MOST_WORDS
                && other.split(" ").length <= MOST_WORDS
                && !NO_NAME.matcher(other).find();
    }

    /** Whether {@code one} gives other names and nothing else, where {@code question} asks for more. */
    static boolean isAllOf(Candidate one, Question question) {
        return !in(one.claim()).isEmpty()
                && !IN_PASSING.matcher(one.claim().text().strip()).matches()
                && asksForMore(question, one);
    }

    /** Whether {@code question} has a word that {@code one} lacks, and that is not of names. */
    static boolean asksForMore(Question question, Candidate one) {
        return question.terms().stream().anyMatch(term -> !one.terms().contains(term) && !OF_NAMES.contains(term));
    }
}
