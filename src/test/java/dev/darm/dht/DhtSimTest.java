package dev.darm.dht;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.dht.Dht.Found;
import dev.darm.dht.Dht.Match;
import dev.darm.dht.Dht.Stored;
import dev.darm.sim.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The actors in a cluster, with the wire and disks of the simulator. */
@Tag("simulated")
class DhtSimTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<DhtEntry> ENTRIES = DhtSamples.taught(DhtSamples.sentences(20));

    private final Map<String, ActorRef<Dht.Command>> tables = new TreeMap<>();

    @Test
    void whatWasPutAtTheStartIsFoundAfterAllLostPowerAndTheRunRepeats() {
        assertThat(run()).isEqualTo(run());
    }

    private long run() {
        var plan = SimulatedCluster.named("dht").seed(1).lan().config("""
                akka.actor.serializers.wire = dev.darm.codec.KryoSerializer
                akka.actor.serialization-bindings { "dev.darm.codec.WireMessage" = wire }
                """);
        List<String> names = List.of("n0", "n1", "n2");
        for (String name : names)
            plan = plan.node(name, node -> root(name)).config(name, "akka.cluster.roles = [\"node:" + name + "\"]");
        try (SimulatedCluster cluster = plan.start()) {
            cluster.awaitMembers(3, PATIENCE);
            Stored stored = ask(cluster, "n0", replyTo -> new Dht.Put(1, ENTRIES, replyTo));
            assertThat(stored).isEqualTo(new Stored(1, Optional.empty()));

            names.forEach(cluster::crash);
            names.forEach(cluster::restart);
            cluster.awaitMembers(3, PATIENCE).run(Duration.ofSeconds(8));

            Dht.Query query = new Dht.Query(2, DhtSamples.vector("Who looks after Pelwick?"), 4);
            Dht.Findings findings = ask(cluster, "n1", replyTo -> new Dht.Find(List.of(query), replyTo));
            Found found = findings.each().getFirst();
            assertThat(found.complete()).isTrue();
            assertThat(found.matches())
                    .map(Match::id)
                    .hasSameElementsAs(
                            ENTRIES.stream().limit(4).map(DhtEntry::id).toList());
            Dht.Scanned scanned = ask(cluster, "n2", replyTo -> new Dht.Scan(3, Optional.empty(), 100, replyTo));
            assertThat(scanned.entries()).containsExactlyInAnyOrderElementsOf(ENTRIES);
            Dht.Statistics statistics = ask(cluster, "n1", Dht.GetStatistics::new);
            assertThat(statistics.members()).isEqualTo(15);
            return cluster.traceHash();
        }
    }

    private Behavior<Void> root(String node) {
        return Behaviors.setup(context -> {
            ActorRef<Dht.Command> table =
                    context.spawn(Dht.create(node, DhtSamples.KEYS, DhtSamples.settings("")), "dht");
            table.tell(new Dht.DevicesAre(DhtSamples.devices(node, 5)));
            tables.put(node, table);
            return Behaviors.empty();
        });
    }

    private <T> T ask(SimulatedCluster cluster, String node, Function<ActorRef<T>, Dht.Command> command) {
        CompletionStage<T> answer = cluster.onNode(
                node,
                system ->
                        AskPattern.<Dht.Command, T>ask(tables.get(node), command::apply, PATIENCE, system.scheduler()));
        return cluster.await(answer, PATIENCE);
    }
}
