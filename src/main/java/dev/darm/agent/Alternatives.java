package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Question;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The alternatives of a question with one "or": where memory says each of them, neither alone is the answer. */
final class Alternatives {

    private static final Pattern OR = Pattern.compile(" (?:or|oder|ou) ");

    private Alternatives() {}

    /** Whether each of two sentences has the word on one side of the "or", and they have the same words of the question otherwise. */
    static boolean are(Question question, String one, String other) {
        String[] sides = OR.split(question.text());
        if (sides.length != 2) return false;
        List<String> before = Terms.informative(sides[0], question.language());
        List<String> behind = Terms.informative(sides[1], question.language());
        if (before.isEmpty() || behind.isEmpty()) return false;
        Set<String> first = onlyIn(one, other, question);
        Set<String> second = onlyIn(other, one, question);
        return take(first, before, second, behind) || take(second, before, first, behind);
    }

    /** Whether two sentences begin with the same thing: only then may one alternative take the place of the other. "Is Ada or Ben older?" asks of two. */
    static boolean areOfOneSubject(String one, String other) {
        List<String> first = Terms.informative(one);
        List<String> second = Terms.informative(other);
        return !first.isEmpty() && !second.isEmpty() && first.getFirst().equals(second.getFirst());
    }

    private static boolean take(Set<String> left, List<String> before, Set<String> right, List<String> behind) {
        // the first alternative has no beginning of its own: in "Does Ivo like tea or coffee?" Ivo is no part of it
        return left.contains(before.getLast())
                && before.subList(Math.max(0, before.size() - right.size()), before.size())
                        .containsAll(left)
                && right.contains(behind.getFirst())
                && behind.containsAll(right);
    }

    private static Set<String> onlyIn(String sentence, String other, Question question) {
        Set<String> terms = new HashSet<>(Terms.searchable(sentence));
        terms.retainAll(question.terms());
        Terms.searchable(other).forEach(terms::remove);
        return terms;
    }
}
