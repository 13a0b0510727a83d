package dev.darm.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import dev.darm.agent.Backlog;
import dev.darm.fabric.NapKeeper;
import dev.darm.fabric.Rest;
import dev.darm.fabric.wake.WakeAddress;
import dev.darm.fabric.wake.WakeMethods;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.world.World;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * This node and the machines around it, in the hands of its {@link NapKeeper}.
 *
 * @param cluster has the addresses of the nodes, and of the signals that wake their machines
 * @param backlog counts the work that waits; it starts after the keeper
 * @param naps of others, for whoever asks
 */
record NapHands(
        ActorSystem<?> system,
        World world,
        ClusterSettings cluster,
        CompletableFuture<ActorRef<Backlog.Command>> backlog,
        KnownNaps naps)
        implements NapKeeper.Hands {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Override
    public void leave(Rest rest) {
        CoordinatedShutdown.get(system)
                .run(rest.nap()
                        .<StopReason>map(nap -> new StopReason.Asleep(rest.why(), nap))
                        .orElseGet(StopReason.Drained::new));
    }

    @Override
    public void wake(String node) throws IOException {
        WakeAddress address = cluster.wake().get(node);
        if (address == null) throw new IOException("its entry in darm.cluster.nodes has no 'wake'");
        NodeAddress at = cluster.node(node);
        world.wake(
                node,
                () -> WakeMethods.ofThisMachine()
                        .of(address, new InetSocketAddress(at.host(), at.httpPort()))
                        .wake());
    }

    @Override
    public CompletionStage<NapKeeper.Work> work() {
        return backlog.thenCompose(actor -> AskPattern.<Backlog.Command, Backlog.Waiting>ask(
                        actor, ref -> new Backlog.Get(false, ref), PATIENCE, system.scheduler()))
                .thenApply(waiting -> new NapKeeper.Work(
                        waiting.own() + jobs(world.meters()),
                        waiting.documents() + waiting.claims(),
                        done(world.meters())));
    }

    @Override
    public void asleep(SortedMap<String, Instant> now, SortedMap<String, String> givenUp) {
        naps.are(now, givenUp);
    }

    /** Runs and trainings that are under way. */
    static int jobs(Meters meters) {
        long ended = meters.timed(Meter.JOB_TIME).times();
        return (int) (meters.value(Meter.JOBS).orElse(0) - ended);
    }

    /** Questions answered, searches made, documents taken and jobs ended. */
    static long done(Meters meters) {
        return Stream.of(Meter.ANSWER_TIME, Meter.RECALL_TIME, Meter.INGEST_TIME, Meter.JOB_TIME)
                .mapToLong(timer -> meters.timed(timer).times())
                .sum();
    }
}
