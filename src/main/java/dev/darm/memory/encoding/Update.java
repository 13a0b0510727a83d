package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The judge of whether a later English sentence of an agent takes the place of an earlier one: "Bumped the ledger service to Java 21" does of "The ledger service runs on
 * Java 17". It is a logistic regression over {@link UpdateSigns}, whose weights {@code bench/train-updates.sh} makes. Nodes agree on nothing by it.
 */
public final class Update {

    /** From this probability on the later sentence is worth a closer look. Chosen. */
    public static final double POSSIBLE = 0.03;

    /** In characters: a longer text says more than one thing. */
    private static final int LONGEST = 240;

    /** With these a sentence tells more than that something is over. */
    private static final Set<String> GOING_ON = StopWords.words("and but now instead so because since after as");

    private static final Set<String> NOT_MADE = StopWords.words("almost nearly failed tried turned advised offered");
    private static final Set<String> ONE_MORE = StopWords.words("started began adopted added got another");
    private static final Set<String> OF_A_RULE = StopWords.words("never always not don't must should");

    private static final class Shipped {
        static final JsonNode MODEL = WeightsFile.beside(Update.class, "updates.json");
    }

    private Update() {}

    /** Whether such a sentence can be judged. */
    public static boolean reads(String sentence) {
        return sentence.length() <= LONGEST && Clause.of(sentence).english();
    }

    /** How likely {@code later} takes the place of {@code earlier}, 0 to 1; 0 where one of them is not {@linkplain #reads read}, or they have no word in common. */
    public static double likely(String later, String earlier) {
        if (!reads(later) || !reads(earlier) || Collections.disjoint(terms(later), terms(earlier))) return 0;
        if (!mayFollow(later, earlier) || leavesAlone(later, earlier)) return 0;
        double logit = Shipped.MODEL.path("bias").asDouble();
        for (Map.Entry<String, Double> sign : signs(later, earlier).entrySet())
            logit += Shipped.MODEL.path("weights").required(sign.getKey()).asDouble() * sign.getValue();
        return 1 / (1 + StrictMath.exp(-logit));
    }

    /** Whether {@code sentence} is {@linkplain #reads read}, and tells of something that happened or is new, not just of how things are. */
    public static boolean tellsOfAChange(String sentence) {
        return reads(sentence) && UpdateSigns.tellsOfAChange(sentence);
    }

    /** False for most pairs, and cheap: what tells of no change must have half the words of the earlier sentence. */
    private static boolean mayFollow(String later, String earlier) {
        Set<String> before = terms(earlier);
        return tellsOfAChange(later)
                || 2 * before.stream().filter(terms(later)::contains).count() >= before.size();
    }

    /** Whether {@code later} surely changes nothing of {@code earlier}: it is on a relative, breaks a rule, or ends something else, as "no longer allergic to eggs" does beside nuts. */
    public static boolean leavesAlone(String later, String earlier) {
        if (!reads(later) || !reads(earlier)) return false;
        Clause now = Clause.of(later);
        Clause before = Clause.of(earlier);
        return areOfOtherPeople(now, before) || endsSomethingElse(now, terms(earlier)) || breaches(now, before);
    }

    /** "Force-pushed to main" beside "Never force-push to main". */
    private static boolean breaches(Clause later, Clause rule) {
        return !rule.words().isEmpty()
                && OF_A_RULE.contains(rule.words().getFirst().text())
                && later.verb() == 0
                && rule.terms().containsAll(later.terms());
    }

    /** Both subjects are the user's, and a name would tell that "Anna" is "the user's sister". */
    private static boolean areOfOtherPeople(Clause one, Clause other) {
        return one.isOfTheUser()
                && other.isOfTheUser()
                && !Relatives.in(one.subject()).equals(Relatives.in(other.subject()))
                && Collections.disjoint(
                        Clause.terms(one.subject(), Clause.Word::name), Clause.terms(other.words(), Clause.Word::name));
    }

    private static boolean endsSomethingElse(Clause later, Set<String> before) {
        List<String> texts = later.words().stream().map(Clause.Word::text).toList();
        if (Collections.indexOfSubList(texts, List.of("no", "longer")) < 0 || later.has(GOING_ON)) return false;
        List<String> said = later.words().stream()
                .filter(word -> !word.term().isEmpty() && !word.text().equals("longer"))
                .map(Clause.Word::term)
                .toList();
        return !said.isEmpty() && !(before.contains(said.getFirst()) && before.contains(said.getLast()));
    }

    /** The signs by their names, each 0 to 1, always in the same order. */
    public static Map<String, Double> signs(String later, String earlier) {
        return UpdateSigns.of(later, earlier);
    }

    /**
     * Whether {@code later} may as well be true beside {@code earlier}, however they fit: it tells of no change, as a second allergy does, of one that was not made, or of one
     * thing more; or the earlier is of something that happened once.
     */
    public static boolean mayStandBeside(String later, String earlier) {
        if (!tellsOfAChange(later) || UpdateSigns.happenedOnce(earlier)) return true;
        if (Change.isOnlyThoughtOf(later) || NumberedThings.differ(later, earlier)) return true;
        Clause now = Clause.of(later);
        Clause before = Clause.of(earlier);
        Map<String, Double> signs = signs(later, earlier);
        boolean ofOneKind = isThere(signs, "both-places") || isThere(signs, "both-jobs");
        if (isThere(signs, "nothing-shared") && !ofOneKind || isOfAPart(now, before)) return true;
        if (isThere(signs, "anew")) return false;
        if (isThere(signs, "planned") || now.has(NOT_MADE)) return true;
        if (isThere(signs, "changes")) return false;
        // no verb of change
        return before.has(OF_A_RULE)
                || !isThere(signs, "ends") && (isThere(signs, "no-new-value") || now.has(ONE_MORE) && !ofOneKind);
    }

    /** Whether {@code later} has no word of change, and none that {@code earlier} lacks but for values: so are a second dose, the flight back, and the breach of a rule. A model takes these for updates. */
    public static boolean onlyRepeatsItsWords(String later, String earlier) {
        Map<String, Double> signs = signs(later, earlier);
        return Stream.of("further-words", "changes", "ends", "anew").noneMatch(name -> isThere(signs, name));
    }

    /** "The shop's metrics endpoint" is not the shop. */
    private static boolean isOfAPart(Clause later, Clause earlier) {
        List<Clause.Word> subject = later.subject();
        for (int at = 0; at + 1 < subject.size(); at++)
            if (subject.get(at).owns() && !subject.get(at).term().equals(Clause.USER))
                return Collections.disjoint(
                        Clause.terms(subject.subList(at + 1, subject.size()), _ -> true), earlier.terms());
        return false;
    }

    private static boolean isThere(Map<String, Double> signs, String name) {
        return signs.getOrDefault(name, 0.0) > 0;
    }

    /** Whether {@code later} lacks what {@code question} and {@code earlier} are on: all the names that both have, or one of their rare words, such as that of a medicine. */
    public static boolean lacksTheNames(String later, String earlier, String question) {
        List<Clause.Word> asked = Clause.of(earlier).words().stream()
                .filter(word -> terms(question).contains(word.term()))
                .toList();
        Set<String> names = Clause.terms(asked, Clause.Word::name);
        Set<String> rare = Clause.terms(asked, word -> !word.isValue() && isRare(word));
        return !names.isEmpty() && Collections.disjoint(names, terms(later))
                || !terms(later).containsAll(rare) && hasAnotherRareWord(later, earlier);
    }

    private static boolean hasAnotherRareWord(String later, String earlier) {
        return !terms(earlier)
                .containsAll(Clause.terms(Clause.of(later).words(), word -> !word.isValue() && isRare(word)));
    }

    private static boolean isRare(Clause.Word word) {
        return !word.time() && !word.term().equals(Clause.USER) && !CommonWords.has(word.text());
    }

    private static Set<String> terms(String sentence) {
        return Clause.of(sentence).terms();
    }
}
