package dev.darm.scenario.run;

import static dev.darm.scenario.run.PortCalls.of;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.StatusView;
import dev.darm.gateway.port.ProvenancePort.ExportedView;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.PointInTime;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes that replay while they idle, and are then asked for the past and along two claims. */
@Tag("simulated")
class ReplayAndPastSimTest {

    private static final String CODE = "What is the code of the gate?";

    private static MemoryFilter knownAt(Instant time) {
        return new MemoryFilter(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new PointInTime(PointInTime.Kind.KNOWN_AT, time, ZoneOffset.UTC)),
                Optional.empty());
    }

    /** What one node says at the end. */
    private record Said(
            List<ExportedView> memory,
            AnswerView now,
            AnswerView before,
            AnswerView born,
            AnswerView coach,
            long cycles,
            String version) {

        static Said by(Fleet fleet, SimulatedNode node) {
            List<ExportedView> memory = of(
                            fleet, node, port -> port.provenance().export(Long.MAX_VALUE, 100))
                    .entries();
            // before the edit, and long after the block before it
            Instant quiet = memory.stream()
                    .filter(entry -> entry.text().contains("7300"))
                    .map(entry -> Instant.parse(entry.held().getFirst()).minusSeconds(100))
                    .findFirst()
                    .orElse(Instant.EPOCH);
            StatusView status = of(fleet, node, GatewayPort::status);
            return new Said(
                    memory,
                    of(fleet, node, port -> port.ask(CODE, MemoryFilter.NONE)),
                    of(fleet, node, port -> port.ask(CODE, knownAt(quiet))),
                    of(fleet, node, port -> port.ask("Where was the treasurer born?", MemoryFilter.NONE)),
                    of(fleet, node, port -> port.ask("Where was the coach of Pim born?", MemoryFilter.NONE)),
                    status.counts().getOrDefault("replay cycles", 0L),
                    status.version());
        }
    }

    private record Asks(List<Said> said) implements Invariant {

        @Override
        public String name() {
            return "asks";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            for (SimulatedNode node : fleet.nodes()) {
                said.add(Said.by(fleet, node));
                assertThat(Objects.requireNonNull(node.node())
                                .system()
                                .settings()
                                .config()
                                .getStringList("akka.library-extensions"))
                        .as("in an order that is not that of the class path")
                        .isSorted();
            }
            return Optional.empty();
        }
    }

    @Test
    void replayBringsWhatWasNotSalientToTheHeadsAndAllNodesKnowTheSamePast() {
        List<Said> all = new ArrayList<>();

        RunResult run = Simulation.run(
                Scenario.read(Path.of("src/test/resources/dev/darm/scenario/run/replay.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(new Asks(all))));

        assertThat(run.violation()).isEmpty();
        assertThat(all).hasSize(4).allSatisfy(said -> {
            assertThat(said.memory).hasSize(22).isEqualTo(all.getFirst().memory);
            assertThat(said.cycles).isBetween(5L, 25L);
            assertThat(said.now.text()).contains("7300");
            assertThat(said.before.text()).contains("4100");
            assertThat(said.before.support()).startsWith("withdrawn");
            assertThat(said.born.text()).contains("Husum");
            assertThat(said.born.path()).hasSize(1);
            assertThat(said.coach.text()).as("by a law that replay has learned").contains("Ghent");
            assertThat(said.coach.path()).hasSize(1);
            // or a run from the jar would differ from one from folders of classes
            assertThat(said.version).isEqualTo("simulated");
        });
    }
}
