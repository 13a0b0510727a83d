package dev.darm.sim.like;

import akka.actor.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.CircuitBreaker;
import akka.stream.RestartSettings;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs about what waits for a time: one that is always reached, or one that never is. */
final class TimePrograms {

    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration NEVER = Duration.ofHours(1);

    private TimePrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("typed timers and a receive time-out", TimePrograms::timers),
                new Program("a circuit breaker opens and closes", TimePrograms::breaker),
                new Program("stream operators with time", TimePrograms::streams));
    }

    private static Object timers(Node node) throws Exception {
        Probe probe = node.probe();
        AtomicInteger ticks = new AtomicInteger();
        Behavior<String> timed = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer("cancelled", Duration.ZERO);
            timers.cancel("cancelled");
            timers.startSingleTimer("key", "replaced", Duration.ZERO);
            timers.startSingleTimer("key", "once", SOON);
            return Behaviors.receiveMessage(message -> {
                probe.send(probe.ref(), message);
                if (message.equals("once")) timers.startTimerAtFixedRate("tick", SOON);
                else if (message.equals("idle")) return Behaviors.stopped();
                else if (ticks.incrementAndGet() == 3) {
                    timers.cancelAll();
                    context.setReceiveTimeout(SOON, "idle");
                }
                return Behaviors.same();
            });
        }));
        Adapter.spawnAnonymous(node.system(), timed);
        return probe.before("idle");
    }

    private static Object breaker(Node node) throws Exception {
        ActorSystem system = node.system();
        Probe probe = node.probe();
        CircuitBreaker breaker = new CircuitBreaker(system.dispatcher(), system.scheduler(), 1, NEVER, SOON)
                .addOnHalfOpenListener(() -> probe.send(probe.ref(), "half open"))
                .addOnCloseListener(() -> probe.send(probe.ref(), "closed"));
        CircuitBreaker hasty = new CircuitBreaker(system.dispatcher(), system.scheduler(), 1, SOON, NEVER)
                .addOnOpenListener(() -> probe.send(probe.ref(), "open"));
        breaker.fail();
        return List.of(
                probe.next(),
                outcome(breaker.callWithCircuitBreakerCS(() -> CompletableFuture.completedFuture("trial"))),
                probe.next(),
                outcome(hasty.callWithCircuitBreakerCS(CompletableFuture::new)),
                probe.next(),
                outcome(hasty.callWithCircuitBreakerCS(CompletableFuture::new)));
    }

    private static Object streams(Node node) throws Exception {
        AtomicInteger starts = new AtomicInteger();
        List<Source<?, ?>> sources = List.of(
                Source.range(1, 4).throttle(1, SOON),
                Source.range(1, 5).groupedWithin(2, NEVER),
                Source.single(1).concat(Source.never()).groupedWithin(2, SOON).take(1),
                Source.never().keepAlive(SOON, () -> "alive").take(2),
                Source.never().takeWithin(SOON),
                Source.never().completionTimeout(SOON),
                Source.tick(Duration.ZERO, SOON, "tick").take(2),
                RestartSource.onFailuresWithBackoff(
                        RestartSettings.create(SOON, SOON, 0.2),
                        () -> starts.incrementAndGet() < 3
                                ? Source.<Integer>failed(new IllegalStateException())
                                : Source.single(starts.get())));
        List<String> outcomes = new ArrayList<>();
        for (Source<?, ?> source : sources)
            outcomes.add(outcome(source.map(String::valueOf).runWith(Sink.seq(), node.system())));
        return outcomes;
    }

    private static String outcome(CompletionStage<?> stage) throws Exception {
        return Node.await(stage.handle((value, failure) ->
                failure == null ? value.toString() : failure.getClass().getName()));
    }
}
