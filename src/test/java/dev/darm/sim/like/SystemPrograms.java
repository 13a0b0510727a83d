package dev.darm.sim.like;

import akka.Done;
import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs about the scheduler of an actor system, and about its end. */
final class SystemPrograms {

    private static final Duration TICK = Duration.ofMillis(10);

    private SystemPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("a fixed-rate timer ends when it throws", SystemPrograms::timerThatThrows),
                new Program("cancelling a timer that threw", SystemPrograms::cancelAfterThrow),
                new Program("cancelling a timer without a delay", node -> cancelAtOnce(node, Duration.ZERO)),
                new Program("cancelling a timer that is not due", node -> cancelAtOnce(node, Duration.ofDays(1))),
                new Program("phases of a shutdown that spares the system", SystemPrograms::shutdownPhases));
    }

    private static Object timerThatThrows(Node node) throws Exception {
        AtomicInteger runs = new AtomicInteger();
        Probe probe = node.probe();
        Cancellable timer = atFixedRate(node, () -> {
            probe.send(probe.ref(), runs.incrementAndGet());
            if (runs.get() == 3) throw new IllegalStateException("as planned");
        });
        probe.next(3);

        // a timer that went on would ring beside this one; one that has ended never does, however late this one is
        Probe witness = node.probe();
        Cancellable other = atFixedRate(node, () -> witness.send(witness.ref(), "tick"));
        witness.next(10);
        other.cancel();
        timer.cancel();
        return runs.get() + " runs";
    }

    private static Object cancelAfterThrow(Node node) throws Exception {
        Probe probe = node.probe();
        Cancellable timer = atFixedRate(node, () -> {
            probe.send(probe.ref(), "throwing");
            throw new IllegalStateException("as planned");
        });
        probe.next();
        return cancel(timer);
    }

    private static Cancellable atFixedRate(Node node, Runnable task) {
        ActorSystem system = node.system();
        return system.scheduler().scheduleAtFixedRate(TICK, TICK, task, system.dispatcher());
    }

    private static Object cancelAtOnce(Node node, Duration delay) {
        ActorSystem system = node.system();
        return cancel(system.scheduler().scheduleOnce(delay, () -> {}, system.dispatcher()));
    }

    private static String cancel(Cancellable timer) {
        return "isCancelled %s, cancel %s, isCancelled %s"
                .formatted(timer.isCancelled(), timer.cancel(), timer.isCancelled());
    }

    private static Object shutdownPhases(Node node) throws Exception {
        ActorSystem system = Node.newSystem("ending", "akka.coordinated-shutdown.terminate-actor-system = off");
        try {
            List<Object> order = new CopyOnWriteArrayList<>();
            CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
            for (String phase : List.of(
                    "actor-system-terminate",
                    "service-stop",
                    "cluster-leave",
                    "before-service-unbind",
                    "service-unbind"))
                shutdown.addTask(phase, "note", () -> {
                    order.add(phase);
                    return CompletableFuture.completedFuture(Done.done());
                });
            Node.await(shutdown.runAll(CoordinatedShutdown.unknownReason()));
            order.add(new Probe(system)
                    .send(system.actorOf(Reaction.props(Reaction.ECHO)), "still there")
                    .next());
            return order;
        } finally {
            Node.end(system);
        }
    }
}
