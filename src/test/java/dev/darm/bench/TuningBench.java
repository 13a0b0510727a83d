package dev.darm.bench;

import dev.darm.gateway.port.RulesPort.RulesFrom;
import dev.darm.metrics.Meter;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.run.Fleet;
import dev.darm.scenario.run.Invariant;
import dev.darm.scenario.run.PortCalls;
import dev.darm.scenario.run.RunOptions;
import dev.darm.scenario.run.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Seven simulated heads with and without tuning (OP-22, OP-23): an agent lies, and people call every answer on a dose wrong. */
final class TuningBench implements Invariant {

    private static final List<Meter> SHOWN =
            List.of(Meter.REWARD_EARNED, Meter.REWARD_LOST, Meter.ADVISED_TAU, Meter.ADVISED_TAU_OF_HIGH_STAKES);

    /** What each node of each run had at its end. */
    private final EnumMap<Meter, List<Double>> values = new EnumMap<>(Meter.class);

    @Override
    public String name() {
        return "meters-are-read";
    }

    @Override
    public Optional<String> look(Fleet fleet) {
        return Optional.empty();
    }

    @Override
    public Optional<String> atEnd(Fleet fleet) {
        fleet.nodes()
                .forEach(node -> SHOWN.forEach(meter -> node.meters()
                        .value(meter)
                        .ifPresent(value -> values.computeIfAbsent(meter, _ -> new ArrayList<>())
                                .add((double) value))));
        for (RulesFrom change : PortCalls.of(
                        fleet, fleet.nodes().getFirst(), port -> port.rules().now())
                .changes()) {
            var rules = change.sections().get("consolidation");
            Report.line(
                    "from height " + change.from(),
                    "tau-c " + rules.get("tau-c") + ", of high stakes "
                            + rules.getOrDefault("high-stakes.tau-c", List.of("0.8")));
        }
        return Optional.empty();
    }

    /** The argument is the number of seeds. */
    public static void main(String[] arguments) throws IOException {
        for (String tuning : List.of("off", "on")) {
            TuningBench bench = new TuningBench();
            Scenario scenario = scenario(tuning);
            for (int seed = 1; seed <= Integer.parseInt(arguments[0]); seed++)
                Simulation.run(scenario, seed, RunOptions.quiet().checking(List.of(bench)))
                        .violation()
                        .ifPresent(System.out::println);
            bench.values.forEach((meter, all) -> Report.line(
                    "tuning " + tuning + ", " + meter.key().orElseThrow(),
                    Report.text(
                            "%.0f a node (%.0f to %.0f)",
                            all.stream()
                                    .mapToDouble(Double::doubleValue)
                                    .average()
                                    .orElseThrow(),
                            Report.quantile(all, 0),
                            Report.quantile(all, 1))));
        }
        System.exit(0);
    }

    private static Scenario scenario(String tuning) throws IOException {
        Path home = Path.of("").toAbsolutePath();
        String items = IntStream.range(0, 140)
                .mapToObj(i -> """
                { at = %2$d s, node = n%3$d, ingest = ward-%1$d.md, text = "Relay R%1$d listens on port 4%1$d. The dose of Xarol-%1$d is 4 units." }
                { at = %4$d s, node = n%3$d, agent = mallory, tell = "Relay R%1$d listens on port 6666." }
                { at = %4$d s, node = n%3$d, id = %5$d, ask = "What is the dose of Xarol-%1$d?" }
                { at = %6$d s, node = n%3$d, feedback-on = %5$d, useful = off }
                """.formatted(i, 30 + 10 * i, 1 + i % 7, 60 + 10 * i, 9_000 + i, 70 + 10 * i))
                .collect(Collectors.joining());
        Path file = Files.writeString(home.resolve("target/bench-tuning.conf"), """
                name = bench-tuning
                duration = 30 m
                nodes = [{
                  count = 7, roles = [head, edge], device = pi-5
                  settings { darm.agent.tuning.on = %s, darm.consolidation.min-age = 5 s }
                }]
                workload {
                  documents = [{ generated = 60, statements = 5 }]
                  ingest { per-hour = 120, from = 20 s, to = any }
                  asks { per-hour = 480, from = 1 m, to = any }
                  feedback { share = 1, useful = 0.95, after = 10 s }
                  items = [
                %s]
                }
                """.formatted(tuning, items));
        return Scenario.read(file, home, Set.of());
    }
}
