package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.actor.Introductions;
import dev.darm.node.DarmNode;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member of the cluster speaks in the names of others, or without end, and nobody listens. That all goes on is for the invariants to say. */
@Tag("simulated")
class ImpostorSimTest {

    @Test
    void everyNodeDropsWhatIsSaidInAnothersName() {
        allButTheFirstDrop("impostor", Introductions::forged);
    }

    @Test
    void everyNodeDropsWhatIsBeyondTheQuotaOfOneThatFloodsAndNothingOfTheOthers() {
        allButTheFirstDrop("flood", Introductions::overQuota);
    }

    private static void allButTheFirstDrop(String scenario, ToLongFunction<Introductions> count) {
        TreeMap<String, Long> dropped = new TreeMap<>();
        Invariant counts = new Invariant() {
            @Override
            public String name() {
                return "dropped";
            }

            @Override
            public Optional<String> look(Fleet fleet) {
                for (SimulatedNode node : fleet.nodes()) {
                    DarmNode running = node.node();
                    if (running != null)
                        Introductions.of(running.system())
                                .ifPresent(known -> dropped.merge(node.name(), count.applyAsLong(known), Math::max));
                }
                return Optional.empty();
            }
        };

        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/" + scenario + ".conf"),
                        Path.of(""),
                        Set.of()),
                1,
                RunOptions.quiet().checking(List.of(counts)));

        assertThat(run.violation()).isEmpty();
        assertThat(run.summary().run().outcome()).isEqualTo(RunSummary.Outcome.PASSED);
        assertThat(dropped).containsEntry("n1", 0L);
        for (String honest : List.of("n2", "n3", "n4"))
            assertThat(dropped.get(honest)).as(honest).isPositive();
    }
}
