package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.Terms;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a node's retrieval cache that keeps reasoning (DARM-ANN 6.0 §3.5, §7): answers that took several claims, with their steps. One leaves as soon
 * as memory hears anything that has a word of its question or of its steps: that may be the end of a step, or another way to go.
 */
final class ReasonedAnswers {

    /** Chosen: few questions take steps. */
    private static final int MOST = 1_000;

    private static final int UNDER_WAY = 64;

    private record Kept(Found.Hit hit, Set<String> terms) {}

    /** By the normalised question; the longest unasked gives way. */
    private final LinkedHashMap<String, Kept> kept = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<String, Set<String>> byTerm = new HashMap<>();

    /** The changes of memory at the time when each of the latest questions began to be looked up. */
    private final LinkedHashMap<String, Long> begun = new LinkedHashMap<>();

    private final Holdings holdings;
    private final ShardedCache cache;

    ReasonedAnswers(Holdings holdings, ShardedCache cache) {
        this.holdings = holdings;
        this.cache = cache;
    }

    void lookedUp(Question question) {
        begun.putIfAbsent(question.normalised(), holdings.changes());
        if (begun.size() > UNDER_WAY) begun.pollFirstEntry();
    }

    /**
     * Keeps an answer with its steps, unless one of them is disputed, or memory has changed since its question was {@link #lookedUp}.
     *
     * @param commitments of the steps and then of the answer, at least two
     * @param confidence of all of it, 0 to 1
     */
    void keep(String question, List<Hash> commitments, double confidence) {
        List<LongTermEntry> chain = commitments.stream()
                .flatMap(commitment -> holdings.entry(commitment).stream())
                .filter(entry -> entry.standing() == LongTermEntry.Standing.HELD && cache.mayAnswer(entry))
                .toList();
        String asked = Question.normalise(question);
        if (!Objects.equals(begun.remove(asked), holdings.changes()) || chain.size() < commitments.size()) return;
        drop(asked);
        Set<String> terms = new HashSet<>(Terms.informative(question));
        for (LongTermEntry step : chain)
            terms.addAll(Terms.informative(step.claim().text()));
        List<LongTermEntry> steps = List.copyOf(chain.subList(0, chain.size() - 1));
        kept.put(
                asked,
                new Kept(
                        new Found.Hit(chain.getLast(), confidence, 1, true, Optional.empty(), Optional.empty(), steps),
                        terms));
        for (String term : terms)
            byTerm.computeIfAbsent(term, none -> new HashSet<>()).add(asked);
        if (kept.size() > MOST) drop(kept.firstEntry().getKey());
    }

    Optional<Found.Hit> answerTo(String question) {
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(kept.get(Question.normalise(question)))
                        .map(Kept::hit)
                        .filter(this::keepsItsSources);
    }

    private boolean keepsItsSources(Found.Hit hit) {
        WithdrawnSources withdrawn = holdings.withdrawn();
        return !withdrawn.touches(hit.entry()) && hit.path().stream().noneMatch(withdrawn::touches);
    }

    /** A claim came, or its standing changed. */
    void heard(Claim claim) {
        if (kept.isEmpty()) return;
        for (String term : Terms.informative(claim.text()))
            List.copyOf(byTerm.getOrDefault(term, Set.of())).forEach(this::drop);
    }

    private void drop(String asked) {
        Kept gone = kept.remove(asked);
        if (gone == null) return;
        for (String term : gone.terms)
            byTerm.computeIfPresent(term, (known, questions) -> {
                questions.remove(asked);
                return questions.isEmpty() ? null : questions;
            });
    }
}
