package dev.darm.gateway.port;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The changes to each agent's words at this node, one after the other. Models call tools in parallel, and two changes that both read a word would each tell
 * again what the other takes out of it. Safe for threads.
 */
final class AgentTurns {
    /** Changes of one agent. Those that fail at once end within each other, so the stack bounds it. */
    static final int MOST_WAITING = 128;

    /** Of the agents with a change under way, the end of each of their changes. */
    private final Map<String, Deque<CompletableFuture<Boolean>>> open = new HashMap<>();

    /** Begins {@code change}, which must end by itself, once those before it have ended, well or not; fails with a {@link Refusal} where too many wait. */
    <T> CompletionStage<T> take(String agent, Supplier<CompletionStage<T>> change) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        CompletableFuture<Boolean> before;
        synchronized (open) {
            Deque<CompletableFuture<Boolean>> its = open.computeIfAbsent(agent, none -> new ArrayDeque<>());
            if (its.size() == MOST_WAITING)
                return CompletableFuture.failedStage(new Refusal(
                        429,
                        "too-much",
                        "%d calls of %s wait already, and this one did nothing".formatted(MOST_WAITING, agent),
                        "the same call again when those have ended"));
            before = its.isEmpty() ? CompletableFuture.completedFuture(true) : its.getLast();
            its.add(ended);
        }
        return before.thenCompose(any -> change.get())
                .whenComplete((result, failure) -> end(agent, ended))
                // a caller that gives up must not keep the next from its turn
                .copy();
    }

    private void end(String agent, CompletableFuture<Boolean> ended) {
        synchronized (open) {
            open.computeIfPresent(agent, (any, its) -> its.remove(ended) && its.isEmpty() ? null : its);
        }
        ended.complete(true);
    }
}
