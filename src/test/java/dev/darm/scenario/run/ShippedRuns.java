package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.Thorough;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.Violation;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.trace.TraceRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * The shipped scenarios on their short horizon: every invariant holds, every bar is reached, and a second run with the seed is the same. Those of
 * deployments run in {@link DeploymentsSimTest}.
 */
final class ShippedRuns {

    /** Goes beyond what the ledger must bear, on purpose: the run has to say so. */
    private static final String OVER_BUDGET = "over-budget";

    /** Those that {@link DeploymentsSimTest}, {@link TeamsSimTest}, {@link AdaptersSimTest} and {@link SwarmSimTest} run, and the million agents, for which the heap of a test is too small. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "(home-lab|off-grid|two-sites|kubernetes|teams|team-training|router-teaching|adapter-poisoning|(v4|v5|v9|v10)-.*|swarm-evolution|swarm-niches|swarm-liars|swarm-1m)\\.conf");

    /** These run twice to their end. Of the others a second run goes through the first quarter only, unless the tests are {@link Thorough}. */
    private static final Set<String> WHOLE_AGAIN = Set.of("byzantine-minority", "power-loss", "swarm-10k");

    private static final long SEED = 1;

    private ShippedRuns() {}

    /** A test for each second scenario, the first of which is that at {@code from}: what it promises holds, and a second run does the same. */
    static Stream<DynamicTest> everySecond(int from) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("sim"))) {
            List<Path> scenarios = files.filter(file -> file.toString().endsWith(".conf"))
                    .filter(file ->
                            !ELSEWHERE.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
            assertThat(scenarios).hasSizeGreaterThanOrEqualTo(8);
            return IntStream.range(0, scenarios.size())
                    .filter(number -> number % 2 == from)
                    .mapToObj(scenarios::get)
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> holds(file)));
        }
    }

    private static void holds(Path file) {
        Scenario whole = Scenario.read(file);
        Scenario scenario = whole.shortened().orElse(whole);

        boolean toTheEnd = Thorough.RUN || WHOLE_AGAIN.contains(scenario.name());
        Duration compared = toTheEnd
                ? scenario.duration().multipliedBy(2)
                : scenario.duration().dividedBy(4);
        AtomicLong hash = new AtomicLong();
        RunResult first = Simulation.run(scenario, SEED, hashing(compared, hash));
        System.out.printf(
                "%s, seed %d: %s; %s, %.1f CPU-s%n",
                scenario.name(),
                SEED,
                first.violation().map(Violation::toString).orElse("all invariants hold"),
                first.summary().run().traceHash(),
                first.summary().cost().cpuSeconds());

        AtomicLong again = new AtomicLong();
        Simulation.run(
                scenario,
                SEED,
                toTheEnd ? hashing(compared, again) : hashing(compared, again).until(compared));
        assertThat(again.get())
                .as("the hash of all events before %s", compared)
                .isNotZero()
                .isEqualTo(hash.get());
        Optional<Violation> violation = first.violation();
        if (scenario.name().equals(OVER_BUDGET)) assertThat(violation).isPresent();
        else assertThat(violation).isEmpty();
        assertThat(first.summary().bars()).allMatch(bar -> bar.verdict() == RunSummary.Verdict.REACHED);
    }

    /** Leaves in {@code hash} that of all events before {@code moment}. */
    private static RunOptions hashing(Duration moment, AtomicLong hash) {
        TraceRecorder recorder = new TraceRecorder();
        long end = moment.toNanos();
        recorder.record(event -> {
            if (event.now() < end) hash.set(event.hash());
        });
        return RunOptions.quiet().recording(recorder);
    }
}
