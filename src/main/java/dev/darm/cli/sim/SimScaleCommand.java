package dev.darm.cli.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.SwarmPlan;
import dev.darm.scenario.report.RunSummary;
import dev.darm.scenario.report.ScaleReport;
import dev.darm.scenario.run.RunOptions;
import dev.darm.scenario.run.RunResult;
import dev.darm.scenario.run.Simulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures swarms of growing size, and extrapolates. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        description = {
            "Runs the swarm of sim/swarm-1m.conf with 1,000, 10,000 … agents, fits what an agent and a question cost, and extrapolates to 10^15 agents.",
            "A million take some minutes, and a heap of up to 7 GiB."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm sim scale", "  ./darm sim scale --up-to 100000"})
final class SimScaleCommand implements Callable<Integer> {

    private static final int SMALLEST = 1000;
    private static final int LARGEST = 1_000_000;
    private static final double JOULES_A_WATT_HOUR = 3600;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--up-to",
            paramLabel = "AGENTS",
            description = "The largest swarm, 10000 to 1000000 (the default).")
    int largest = LARGEST;

    @Option(
            names = "--questions",
            paramLabel = "N",
            description = "Questions for each size, 100 to 100000; 20000 if not given.")
    int questions = 20_000;

    private final Path home = Path.of(System.getProperty("darm.home", ".")).toAbsolutePath();

    /** The processor time and the heap of this JVM around the questions of a run. */
    private static final class Stopwatch implements RunOptions.Progress {
        private final SwarmPlan plan;
        private final PrintWriter err;
        private final double begun = cpuSeconds();
        private double first;
        private double last;
        private long heap;
        private double told;

        Stopwatch(SwarmPlan plan, PrintWriter err) {
            this.plan = plan;
            this.err = err;
        }

        @Override
        public void at(long virtualNanos, double wallSeconds, long events) {
            if (wallSeconds >= told + 8) {
                told = wallSeconds;
                err.printf(
                        "  %d %%%n",
                        Math.min(100, 100 * virtualNanos / plan.until().toNanos()));
            }
            if (virtualNanos <= plan.from().toNanos()) first = cpuSeconds();
            if (virtualNanos < plan.until().toNanos() || heap > 0) return;
            last = cpuSeconds();
            ManagementFactory.getMemoryMXBean().gc();
            heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }

        private static double cpuSeconds() {
            return ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElse(Duration.ZERO)
                            .toNanos()
                    / 1e9;
        }
    }

    private record Timed(RunSummary run, Stopwatch watch) {

        double seconds() {
            return watch.last - watch.first;
        }

        double bytes() {
            return run.links().stream().mapToDouble(RunSummary.Link::bytes).sum();
        }

        double joules() {
            return JOULES_A_WATT_HOUR
                    * run.sites().stream()
                            .mapToDouble(RunSummary.SiteEnergy::computing)
                            .sum();
        }
    }

    @Override
    public Integer call() throws IOException {
        if (largest < 10 * SMALLEST || largest > LARGEST || questions < 100 || questions > 100_000)
            throw new Failure(
                    ExitCode.USAGE, "expected --up-to from 10000 to 1000000, and --questions from 100 to 100000");
        // or the smallest swarm would pay for the compilers
        run(SMALLEST, 3 * questions);
        List<ScaleReport.Rung> rungs = new ArrayList<>();
        for (int agents = SMALLEST; agents <= largest; agents *= 10) {
            Timed idle = run(agents, 0);
            Timed asked = run(agents, questions);
            rungs.add(new ScaleReport.Rung(
                    agents,
                    asked.watch.heap,
                    asked.watch.first - asked.watch.begun,
                    Math.max(0, asked.seconds() - idle.seconds()) / questions,
                    (asked.bytes() - idle.bytes()) / questions,
                    (asked.joules() - idle.joules()) / questions));
        }
        Config lattice = ConfigFactory.parseFile(
                home.resolve("hardware/devices/hypothetical-lattice.conf").toFile());
        spec.commandLine()
                .getOut()
                .println(new ScaleReport(rungs, lattice.getDouble("watts.peak.value") / lattice.getInt("cores.value"))
                        .text());
        return ExitCode.OK.code();
    }

    private Timed run(int agents, int asked) throws IOException {
        PrintWriter err = new PrintWriter(spec.commandLine().getErr(), true);
        err.printf(Locale.ROOT, "%,d agents, %,d questions …%n", agents, asked);
        Scenario scenario = scenario(agents, asked);
        SwarmPlan plan = scenario.swarm().orElseThrow();
        Stopwatch watch = new Stopwatch(plan, err);
        RunResult result = Runs.of(Simulator.REAL)
                .run(
                        scenario,
                        scenario.plan(1),
                        RunOptions.quiet().telling(watch).until(plan.until().plusSeconds(1)));
        if (result.violation().isPresent())
            throw new Failure(ExitCode.VIOLATED, result.violation().get().toString());
        return new Timed(result.summary(), watch);
    }

    private Scenario scenario(int agents, int asked) throws IOException {
        Config rung = ConfigFactory.parseString(
                        "duration = 250 s, swarm { places = 500, questions = %s, settings { devices = %s, start.agents = %s } }"
                                .formatted(asked, Math.ceilDiv(agents, 4000), agents))
                .withFallback(ConfigFactory.parseFile(
                                home.resolve("sim/swarm-1m.conf").toFile())
                        .resolve()
                        .withoutPath("short")
                        .withoutPath("bars")
                        .withoutPath("swarm.churn")
                        // the devices that are extrapolated to are asked too seldom for questions to share their
                        // messages
                        .withoutPath("swarm.settings.poll.linger"));
        Path file = Files.createTempFile("darm-scale-", ".conf");
        try {
            return Scenario.read(Files.writeString(file, rung.root().render()), home, Simulation.invariants());
        } finally {
            Files.delete(file);
        }
    }
}
