package dev.darm.gateway.port;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The changes to each agent's words at this node, one after the other. Models call tools in parallel, and two changes that both read a word would each tell
 * again what the other takes out of it. Safe for threads.
 */
final class AgentTurns {
    /** Of the agents with a change under way, the end of the last that has come. */
    private final Map<String, CompletableFuture<Boolean>> last = new ConcurrentHashMap<>();

    /** Begins {@code change}, which must end by itself, once those before it have ended, well or not. */
    <T> CompletionStage<T> take(String agent, Supplier<CompletionStage<T>> change) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        CompletableFuture<Boolean> before = last.put(agent, ended);
        return (before == null ? CompletableFuture.completedFuture(true) : before)
                .thenCompose(any -> change.get())
                .whenComplete((result, failure) -> {
                    last.remove(agent, ended);
                    ended.complete(true);
                })
                // a caller that gives up must not keep the next from its turn
                .copy();
    }
}
