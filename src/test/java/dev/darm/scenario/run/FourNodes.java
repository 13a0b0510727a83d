package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.Receipt;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A simulated fleet of the heads n1 to n4, which a test drives step by step: with seed 1, or with each of {@code DARM_TEST_SEEDS=2..9}. */
final class FourNodes implements Invariant {

    private final Consumer<Fleet> steps;
    private boolean done;

    private FourNodes(Consumer<Fleet> steps) {
        this.steps = steps;
    }

    static void run(Consumer<Fleet> steps) {
        run("four-nodes.conf", steps);
    }

    static void run(String scenario, Consumer<Fleet> steps) {
        assertAll(seeds().mapToObj(seed -> () -> {
            try {
                run(scenario, seed, steps);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }));
    }

    private static LongStream seeds() {
        String range = System.getenv().getOrDefault("DARM_TEST_SEEDS", "1..1");
        assertThat(range).as("DARM_TEST_SEEDS").matches("\\d+\\.\\.\\d+");
        String[] ends = range.split("\\.\\.", -1);
        assertThat(Long.parseLong(ends[0]))
                .as("the first of DARM_TEST_SEEDS")
                .isLessThanOrEqualTo(Long.parseLong(ends[1]));
        return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[1]));
    }

    private static void run(String scenario, long seed, Consumer<Fleet> steps) {
        FourNodes test = new FourNodes(steps);
        Path file = Path.of("src/test/resources/dev/darm/scenario/run", scenario);

        RunResult run = Simulation.run(
                Scenario.read(file, Path.of(""), Set.of()),
                seed,
                RunOptions.quiet().checking(List.of(test)));

        assertThat(run.violation()).isEmpty();
        assertThat(test.done).isTrue();
    }

    static void pass(Fleet fleet, int seconds) {
        fleet.engine()
                .runUntil(
                        () -> false,
                        fleet.engine().now() + Duration.ofSeconds(seconds).toNanos());
    }

    static Receipt feed(Fleet fleet, String node, String uri, String text) {
        return PortCalls.of(
                fleet, fleet.node(node), port -> port.ingest(new Feed(uri, text, Optional.empty(), Optional.empty())));
    }

    static RememberedView remember(Fleet fleet, String node, Word word) {
        return PortCalls.of(fleet, fleet.node(node), port -> port.provenance().remember(word));
    }

    /** Those of the ten best finds for {@code word} that have it. */
    static List<FindView> recall(Fleet fleet, String node, String word) {
        return PortCalls.of(fleet, fleet.node(node), port -> port.recall(word, 10, true, MemoryFilter.NONE))
                .found()
                .stream()
                .filter(one -> one.text().contains(word))
                .toList();
    }

    static Word word(String text) {
        return word("ada", "", text);
    }

    /** @param project empty for none */
    static Word word(String agent, String project, String text) {
        return new Word(
                agent,
                Optional.of(project).filter(name -> !name.isEmpty()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                text,
                Optional.empty());
    }

    @Override
    public String name() {
        return "steps";
    }

    @Override
    public Optional<String> look(Fleet fleet) {
        return Optional.empty();
    }

    @Override
    public Optional<String> atEnd(Fleet fleet) {
        steps.accept(fleet);
        done = true;
        return Optional.empty();
    }
}
