package dev.darm.gateway.port;

import dev.darm.agent.Outdating;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The words that a node took in within the running second. Words are dated to the second, so one that replaces another of them waits for the next:
 * otherwise nothing would tell which is the later. Safe for threads.
 */
final class WordSeconds {

    /** A word that has waited so long for its turn waits no more, or a burst of values would run into the callers' time limits. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    /** So many statements of a word are held against so many of the latest. */
    private static final int COMPARED = 4;

    private record Told(String uri, String statement) {}

    private final Map<String, Deque<Told>> byAgent = new HashMap<>();
    private Instant second = Instant.MIN;

    /**
     * How long {@code agent}'s word has to wait: zero, or up to a second.
     *
     * @param beside the addresses of words that it does not correct
     */
    Duration delay(String agent, Supplier<List<String>> statements, Instant now, Predicate<String> beside) {
        List<Told> before = latest(agent, now).stream()
                .filter(told -> !beside.test(told.uri()))
                .toList();
        boolean replaces = !before.isEmpty()
                && statements.get().stream()
                        .limit(COMPARED)
                        .anyMatch(one -> before.stream().anyMatch(told -> Outdating.replaces(one, told.statement())));
        return replaces
                ? Duration.between(now, now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1))
                : Duration.ZERO;
    }

    private synchronized List<Told> latest(String agent, Instant now) {
        Deque<Told> its = byAgent.get(agent);
        return its != null && now.truncatedTo(ChronoUnit.SECONDS).equals(second) ? List.copyOf(its) : List.of();
    }

    synchronized void took(String agent, ToldWord word, List<String> statements) {
        if (word.time().isBefore(second)) return;
        if (word.time().isAfter(second)) byAgent.clear();
        second = word.time();
        Deque<Told> its = byAgent.computeIfAbsent(agent, none -> new ArrayDeque<>());
        statements.stream().limit(COMPARED).forEach(one -> its.addLast(new Told(word.uri(), one)));
        while (its.size() > 2 * COMPARED) its.removeFirst();
    }
}
