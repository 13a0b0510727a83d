package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A copy or a conversion that has a direction, by the terms of its two ends. "Set the watch from the server" has all words of "How do I set the server from the watch?", and
 * destroys what was to be kept. By words alone, and in English.
 */
record Transfer(Set<String> source, Set<String> target) {

    private static final Set<String> VERBS = Set.copyOf(
            Terms.english(
                    "convert set copy migrate move sync transfer change import export switch upgrade downgrade restore send forward translate update"));

    private static final Set<String> WAYS = Set.of("from", "to", "into");
    private static final Set<String> ENDS = Set.of("from", "to", "into", "with", "in", "on", "by", "and", "or");

    /** Words by which a sentence speaks of the other way too. */
    private static final Pattern BOTH =
            Pattern.compile("(?i)\\b(?:versa|back|both|reverse|opposite|only|not|other way)\\b");

    /** Such a question is answered by the opposite. */
    private static final Pattern WHETHER_DONE = Pattern.compile("(?i)(?:did|does|was|were|has|have) ");

    /** Of an end, in words. */
    private static final int LONGEST = 3;

    /** Those of a question that has a verb for one. */
    static List<Transfer> askedBy(String question) {
        return Collections.disjoint(VERBS, Terms.english(question))
                        || WHETHER_DONE.matcher(question).lookingAt()
                ? List.of()
                : in(question);
    }

    /** Whether {@code claim} tells only of the opposite of this one. */
    boolean isReversedIn(String claim) {
        List<Transfer> told = in(claim);
        return told.stream().anyMatch(new Transfer(target, source)::isLike)
                && told.stream().noneMatch(this::isLike)
                && !BOTH.matcher(claim).find();
    }

    private boolean isLike(Transfer other) {
        return !Collections.disjoint(source, other.source) && !Collections.disjoint(target, other.target);
    }

    private static List<Transfer> in(String text) {
        List<String> words = Texts.lowerCaseWords(text);
        List<Transfer> all = new ArrayList<>();
        for (int at = 1; at < words.size(); at++) {
            if (!WAYS.contains(words.get(at))) continue;
            List<String> rest = words.subList(at + 1, words.size());
            boolean from = words.get(at).equals("from");
            // before "from A to B" stands what is moved, and no end
            if (from && rest.stream().limit(LONGEST + 1L).anyMatch(WAYS::contains)) continue;
            Set<String> before = end(words.subList(0, at).reversed());
            Set<String> behind = end(rest);
            // "the system clock" and "the hardware clock" differ in one word
            before.removeIf(behind::remove);
            all.add(from ? new Transfer(behind, before) : new Transfer(before, behind));
        }
        return all;
    }

    private static Set<String> end(List<String> words) {
        Set<String> terms = new HashSet<>(Terms.carrying(String.join(
                " ",
                words.stream()
                        .limit(LONGEST)
                        .takeWhile(word -> !ENDS.contains(word))
                        .toList())));
        terms.removeAll(VERBS);
        return terms;
    }
}
