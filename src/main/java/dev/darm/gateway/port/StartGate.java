package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The checks that keep a starting node from requests which it would get wrong. Its door opens before it has read its chain, which takes minutes
 * with a large memory on a small machine. All refuse with 503, so that a client goes on to the next node.
 */
class StartGate {

    private static final int LOOKS_FOR_LEVEL = 15;
    private static final int LOOKS_FOR_TIME = 100;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    private final NodeParts parts;
    private final ActorSystem<?> system;
    private final Duration lookTimeout;
    private volatile boolean waitedForLevel;

    StartGate(NodeParts parts, ActorSystem<?> system, Duration lookTimeout) {
        this.parts = parts;
        this.system = system;
        this.lookTimeout = lookTimeout;
    }

    /**
     * The result of {@code reading}, unless memory is still on its way through the chain: there it holds what was withdrawn or corrected long ago. A node that
     * has read its own chain and reaches no other goes by that.
     */
    <T> CompletionStage<T> onceCaughtUp(Supplier<CompletionStage<T>> reading) {
        if (parts.wasCaughtUp()) return reading.get();
        return parts.look(lookTimeout).thenCompose(look -> {
            if (look.whyBehind().isPresent())
                throw Refusal.starting(look.whyBehind().get());
            return reading.get();
        });
    }

    /** That check alone. */
    CompletionStage<Boolean> caughtUp() {
        return onceCaughtUp(() -> CompletableFuture.completedStage(true));
    }

    /** Fails while the node has not been ready once since its start: what it does not know yet it must not deny. */
    CompletionStage<Boolean> startedFirst() {
        return parts.wasReady()
                ? CompletableFuture.completedStage(true)
                : parts.whyNotReady(lookTimeout).thenApply(why -> {
                    if (why.isPresent()) throw Refusal.starting(why.get());
                    return true;
                });
    }

    /** {@code reply}, after {@link #startedFirst} where it {@code denies} that memory has something. */
    <T> CompletionStage<T> orStarting(T reply, boolean denies) {
        return denies ? startedFirst().thenApply(ready -> reply) : CompletableFuture.completedStage(reply);
    }

    /**
     * The result of {@code dating}, once the node has {@linkplain dev.darm.world.SteadyClock#isInDoubt heard the time}; it waits 20 s for that. By a clock that is
     * behind, an edit would be older than the version which it replaces, and be lost.
     */
    <T> CompletionStage<T> onceOnTime(Supplier<CompletionStage<T>> dating) {
        return onceOnTime(dating, LOOKS_FOR_TIME);
    }

    private <T> CompletionStage<T> onceOnTime(Supplier<CompletionStage<T>> dating, int looks) {
        if (!parts.isTimeInDoubt()) return dating.get();
        return looks > 0
                ? Patterns.after(BETWEEN_LOOKS, system, () -> onceOnTime(dating, looks - 1))
                : CompletableFuture.failedStage(
                        Refusal.starting(
                                "it has not heard a time yet on which the nodes agree; failing that, it goes by its own clock a minute or more after its start"));
    }

    /** As {@link #startedFirst}, for a minute only: then the node may stand alone, and goes by what it has read. */
    CompletionStage<Boolean> startedOrAlone() {
        return parts.uptime().toMinutes() >= 1 ? caughtUp() : startedAndLevel();
    }

    /** As {@link #startedFirst} and {@link #levelFirst}, and refuses also while a node that stood still has not heard of the others. */
    CompletionStage<Boolean> inTouchFirst() {
        return parts.standstill()
                .<CompletionStage<Boolean>>map(why -> CompletableFuture.failedStage(
                        new Refusal(503, "not-withdrawn", why, "another node, or some seconds")))
                .orElseGet(this::startedAndLevel);
    }

    private CompletionStage<Boolean> startedAndLevel() {
        return startedFirst().thenCompose(ready -> onceOnTime(() -> levelFirst(LOOKS_FOR_LEVEL)));
    }

    /** Waits a little, once after the start, for the last blocks that the node has missed. */
    private CompletionStage<Boolean> levelFirst(int looks) {
        if (waitedForLevel) return CompletableFuture.completedStage(true);
        return parts.look(lookTimeout).thenCompose(look -> {
            if (looks > 1 && !look.isLevel()) return Patterns.after(BETWEEN_LOOKS, system, () -> levelFirst(looks - 1));
            waitedForLevel = true;
            return CompletableFuture.completedStage(true);
        });
    }
}
