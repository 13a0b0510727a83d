package dev.darm.agent.team;

import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * The answer of one agent, or the conclusion of a layer.
 *
 * @param by the role of the agent; the layer for a conclusion
 * @param reasons what it wrote before its answer
 * @param answer empty when it has none
 * @param weight in a vote
 * @param sources that it cited, and those of the conclusions from which it has its answer
 * @param model that wrote it
 */
public record Contribution(
        String by, String reasons, String answer, double weight, List<String> sources, String model) {

    /** An answer of more words is prose. Chosen. */
    private static final int SHORT_WORDS = 5;

    private static final int MOST_DISSENT = 3;
    private static final int LONGEST_DISSENT = 300;

    public Contribution {
        sources = List.copyOf(sources);
    }

    /** The conclusion of {@code layer} by a vote on {@code all}, at least one; of equal weights the first wins, and who has no answer abstains. A majority is one of all {@code width} agents, those without a reply too. */
    static Contribution vote(TeamLayer layer, List<Contribution> all, int width) {
        boolean majority = layer.join() == TeamLayer.Join.MAJORITY;
        Map<List<String>, List<Contribution>> sides = new LinkedHashMap<>();
        for (Contribution one : all)
            if (!one.answer.isEmpty())
                sides.computeIfAbsent(AnswerQuality.side(one.answer), none -> new ArrayList<>())
                        .add(one);
        List<Contribution> most = sides.values().stream()
                .reduce(BinaryOperator.maxBy(Comparator.comparingDouble(side -> side.stream()
                        .mapToDouble(one -> majority ? 1 : one.weight)
                        .sum())))
                .orElse(all);
        List<String> sources = sourcesOf(most);
        Contribution first = most.getFirst();
        if (!majority && sides.size() > 1 && 2 * weight(most) <= weight(all))
            return new Contribution(
                    layer.name(), first.reasons + dissent(sides.values(), most), first.answer, 1, sources, first.model);
        if (!majority || 2 * most.size() > width)
            return new Contribution(layer.name(), first.reasons, first.answer, 1, sources, first.model);
        String undecided = all.stream()
                .map(one -> one.answer.isEmpty() ? "no answer" : one.answer)
                .collect(Collectors.joining("; ", "No majority: ", ""));
        return new Contribution(layer.name(), undecided, "", 1, sourcesOf(all), first.model);
    }

    private static double weight(List<Contribution> side) {
        return side.stream().mapToDouble(Contribution::weight).sum();
    }

    /** The next layer is to know that a vote was close, and on what. */
    private static String dissent(Collection<List<Contribution>> sides, List<Contribution> most) {
        return sides.stream()
                .filter(side -> !side.equals(most))
                .limit(MOST_DISSENT)
                .map(side -> Critique.brief(side.getFirst().answer, LONGEST_DISSENT))
                .collect(Collectors.joining("; ", " (No majority said so. Others answered: ", ")"));
    }

    static Contribution sideBySide(TeamLayer layer, List<Contribution> all) {
        String answers = all.stream()
                .map(Contribution::answer)
                .filter(answer -> !answer.isEmpty())
                .distinct()
                .collect(Collectors.joining("\n"));
        return new Contribution(
                layer.name(),
                all.size() == 1 ? all.getFirst().reasons : "",
                answers,
                1,
                sourcesOf(all),
                all.getFirst().model);
    }

    private static List<String> sourcesOf(List<Contribution> all) {
        return all.stream().flatMap(one -> one.sources.stream()).distinct().toList();
    }

    /** The same with no more reasons than fit in {@code chars} beside the answer. */
    Contribution brief(int chars) {
        return new Contribution(
                by,
                reasons.substring(0, Math.clamp(chars - answer.length(), 0, reasons.length())),
                answer,
                weight,
                sources,
                model);
    }

    Contribution of(TeamLayer layer) {
        return new Contribution(layer.name(), reasons, answer, 1, sources, model);
    }

    /** Whether {@code other} says about the same as this answer, or most of its words and all its numbers stand in this. */
    boolean has(String other) {
        Set<String> own = Set.copyOf(AnswerQuality.words(reasons + " " + answer));
        List<String> words = AnswerQuality.words(other);
        List<String> lacking =
                words.stream().filter(word -> !own.contains(word)).toList();
        return AnswerQuality.of(other, answer) >= 0.5
                || 2 * lacking.size() < words.size() && lacking.stream().noneMatch(AnswerQuality::isNumber);
    }

    /**
     * Whether this answer speaks for {@code synthesis}. Of two short ones, one must have all words of the other. Prose has other words each time, so it speaks against
     * only where both name numbers and none is the same, or where they share no term.
     */
    boolean backs(String synthesis) {
        if (answer.isEmpty()) return false;
        if (AnswerQuality.side(answer).equals(AnswerQuality.side(synthesis))) return true;
        List<String> own = AnswerQuality.words(answer);
        List<String> joined = AnswerQuality.words(synthesis);
        if (Math.max(own.size(), joined.size()) <= SHORT_WORDS)
            return own.containsAll(joined) && AnswerQuality.of(answer, synthesis) > 0
                    || joined.containsAll(own) && AnswerQuality.of(synthesis, answer) > 0;
        if (own.stream().anyMatch(AnswerQuality::isNumber) && joined.stream().anyMatch(AnswerQuality::isNumber))
            return own.stream().filter(AnswerQuality::isNumber).anyMatch(joined::contains);
        return joined.containsAll(own)
                || !Collections.disjoint(Terms.informative(answer), Terms.informative(synthesis));
    }

    /** As another agent reads it. */
    String quoted() {
        return (reasons.isEmpty() ? "" : by + " wrote: " + reasons.strip() + "\n")
                + by
                + (answer.isEmpty() ? " could not tell." : " answered: " + answer);
    }
}
