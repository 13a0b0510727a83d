package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.MemoryView;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Tier;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an edit took out of a document does not come back, whichever node begins anew first, and what another document says too stays. */
@Tag("simulated")
class EditedSimTest {

    private static final long MINUTE = 60_000_000_000L;

    /** Asks each node at the end for what is agreed on. */
    private static final class Agreed implements Invariant {

        final TreeMap<String, List<String>> byNode = new TreeMap<>();

        /** The claims in the short-term memories of all, also those that were voted down. */
        final List<String> waiting = new ArrayList<>();

        @Override
        public String name() {
            return "looks-at-memory";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            MemoryFilter held = new MemoryFilter(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Tier.LTM),
                    Optional.of(Standing.HELD),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            for (SimulatedNode node : fleet.nodes()) {
                List<String> seen = new ArrayList<>();
                node.machine()
                        .submit(
                                node.machine().incarnation(),
                                () -> Objects.requireNonNull(node.port())
                                        .memory("", 100, MemoryFilter.NONE)
                                        .thenAccept(all -> all.stream()
                                                .filter(one -> one.tier() == GatewayPort.Tier.STM)
                                                .map(MemoryView::text)
                                                .forEach(waiting::add))
                                        .thenCompose(done -> Objects.requireNonNull(node.port())
                                                .memory("", 100, held))
                                        .thenAccept(all -> all.stream()
                                                .map(MemoryView::text)
                                                .forEach(seen::add)));
                fleet.engine().runUntil(() -> !seen.isEmpty(), fleet.engine().now() + MINUTE);
                byNode.put(node.name(), seen);
            }
            return Optional.empty();
        }
    }

    @Test
    void whatWasWithdrawnStaysSoWhenANodeBeginsAnewThatHeardOfOldVersionsOnly() {
        Agreed agreed = new Agreed();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/edited.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(agreed)));

        assertThat(run.violation()).isEmpty();
        assertThat(agreed.byNode).hasSize(5);
        agreed.byNode.forEach((node, texts) -> assertThat(texts)
                .as("what %s holds", node)
                .filteredOn(text -> text.contains(" has code "))
                .hasSize(8)
                .allMatch(text -> text.contains(" has code 73")));
    }

    @Test
    void whatASecondSourceSaysStaysWhenTheFirstSaysItNoLonger() {
        Agreed agreed = new Agreed();
        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/second-source.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(agreed)));

        assertThat(run.violation()).isEmpty();
        assertThat(agreed.byNode).hasSize(4);
        agreed.byNode.forEach((node, texts) -> assertThat(texts)
                .as("what %s holds", node)
                .filteredOn(text -> text.contains(" has code "))
                .hasSize(8));
    }

    @Test
    void aVersionThatIsPutBackAtANodeWhichIsBehindIsLearnedAgain() {
        Agreed agreed = new Agreed();
        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/put-back.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(agreed)));

        assertThat(run.violation()).isEmpty();
        assertThat(agreed.byNode.values()).hasSize(4).containsOnly(List.of("The gate has code 7300."));
    }

    @Test
    void aNodeThatBeginsAnewDoesNotStudyAgainWhatWasEditedElsewhere() {
        Agreed agreed = new Agreed();
        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/edited-elsewhere.conf"),
                        Path.of(""),
                        Set.of()),
                1,
                RunOptions.quiet().checking(List.of(agreed)));

        assertThat(run.violation()).isEmpty();
        assertThat(agreed.byNode.values())
                .allSatisfy(texts -> assertThat(texts).hasSize(6).allMatch(text -> text.contains("code 73")));
        assertThat(agreed.waiting).isEmpty();
    }
}
