package dev.darm.cli.sim;

import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Interruption;
import dev.darm.node.ExitCode;
import dev.darm.scenario.Plan;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.RunSummary;
import dev.darm.scenario.run.RunOptions;
import dev.darm.scenario.run.RunResult;
import dev.darm.sim.trace.VirtualTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command that sets each figure of the papers beside DARM's: first the list of {@link PaperClaim}s, then runs of the scenarios that measure the others. */
@Command(
        name = "claims",
        mixinStandardHelpOptions = true,
        description =
                "Prints each figure that the papers claim beside DARM's, with the conditions: computed now, recorded earlier, or why there is none. Then carries out the papers' experiments in the simulator, which measure the others.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm claims --list", "  ./darm claims", "  ./darm claims sim/v3-consensus.conf --whole"})
public final class ClaimsCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..*",
            description =
                    "Files of scenarios to run, without the list (default: the list and the experiments, sim/v*.conf).")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--whole",
            description =
                    "Take the whole form of each, which is nearer to the papers and takes hours; the short ones take minutes.")
    boolean whole;

    @Option(names = "--list", description = "Print the list of all claims at once, and run no scenario.")
    boolean list;

    private final Simulator simulator;

    ClaimsCommand() {
        this(Simulator.REAL);
    }

    ClaimsCommand(Simulator simulator) {
        this.simulator = simulator;
    }

    @Override
    public Integer call() throws IOException {
        if (list && (whole || !files.isEmpty()))
            throw new Failure(ExitCode.USAGE, "--list runs no scenario; leave out either it, or SCENARIO and --whole");
        if (!files.isEmpty()) return runScenarios().code();
        PrintWriter out = spec.commandLine().getOut();
        List<PaperClaim> claims;
        try (var _ = CommandSilence.waitingFor("the figures that are computed")) {
            claims = PaperClaim.all();
            // a run names the figures that it measures
            ClaimList.print(
                    claims.stream()
                            .filter(claim -> list || !(claim.finding() instanceof PaperClaim.Simulated))
                            .toList(),
                    out);
        }
        if (!list) out.printf("%nMeasured by scenarios%n=====================%n");
        ExitCode code = list ? ExitCode.OK : runScenarios();
        if (code != ExitCode.INTERRUPTED) ClaimList.printCounts(claims, out);
        return code.code();
    }

    private ExitCode runScenarios() throws IOException {
        Runs runs = Runs.of(simulator);
        PrintWriter out = spec.commandLine().getOut();
        ExitCode code = ExitCode.OK;
        try (Interruption interruption =
                Interruption.listen(spec.commandLine().getErr(), "what is printed was measured")) {
            for (Path file : files.isEmpty() ? experiments() : files) {
                Scenario all = ScenarioArgument.read(file, false, null);
                if (!hasFigures(all)) {
                    if (files.isEmpty()) continue;
                    throw new Failure(
                            ExitCode.USAGE, file + " names no figure of a paper; expected a bar with paper = \"…\"");
                }
                ExitCode outcome = measure(all, runs, interruption);
                if (outcome == ExitCode.INTERRUPTED) return outcome;
                if (outcome != ExitCode.OK) code = outcome;
            }
        }
        out.printf(
                "%nMachines, links, disks and batteries are modelled, so these are extrapolations. docs/performance.md has figures of real nodes.%n");
        out.flush();
        return code;
    }

    private ExitCode measure(Scenario all, Runs runs, Interruption interruption) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Scenario scenario = whole ? all : all.shortened().orElse(all);
        Plan plan = ScenarioArgument.plan(scenario, null);
        introduce(all, scenario, plan, out);
        if (!hasFigures(scenario)) {
            print(all, List.of(), out);
            return ExitCode.OK;
        }
        RunResult result;
        try (RunProgress progress = RunProgress.of(scenario.name(), plan.duration(), err)) {
            result = runs.run(
                    scenario, plan, RunOptions.quiet().telling(progress).interruptedBy(interruption));
        }
        if (interruption.getAsBoolean()) return ExitCode.INTERRUPTED;
        boolean held = RunVerdict.held(result);
        if (!held) err.println("darm: " + RunVerdict.of(result));
        print(all, result.summary().bars(), out);
        return held ? ExitCode.OK : ExitCode.VIOLATED;
    }

    /** @param scenario {@code all}, or its short form */
    private static void introduce(Scenario all, Scenario scenario, Plan plan, PrintWriter out) throws IOException {
        boolean brief = !scenario.equals(all);
        out.printf(
                "%n%s: %s form, %d nodes, %s of virtual time, seed %d%n",
                all.name(),
                brief ? "short" : "whole",
                scenario.nodes().size(),
                VirtualTime.text(plan.duration().toNanos()).replaceFirst("\\.0+$", ""),
                plan.seed());
        conditions(all.file()).forEach(line -> out.println("  " + line));
        if (brief)
            out.println("  The short form is a few minutes of that with less load, and shows no limits; --whole does.");
        out.flush();
    }

    private static boolean hasFigures(Scenario scenario) {
        return scenario.bars().stream().anyMatch(bar -> bar.paper().isPresent());
    }

    /** A figure of the whole form that the short one does not measure is named all the same. */
    private static void print(Scenario all, List<RunSummary.Bar> measured, PrintWriter out) {
        for (String paper :
                all.bars().stream().flatMap(bar -> bar.paper().stream()).toList()) {
            out.println("  paper     " + paper);
            out.println("  measured  "
                    + measured.stream()
                            .filter(bar -> bar.paper().equals(paper))
                            .map(bar -> bar.reached() + " (" + bar.name()
                                    + bar.source().replaceFirst("^(?:chosen(:.*)|.*)$", "$1") + ")")
                            .findFirst()
                            .orElse("with --whole only"));
        }
        out.flush();
    }

    /** The comment with which its file begins. */
    private static List<String> conditions(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .takeWhile(line -> line.startsWith("#"))
                .toList();
    }

    private static List<Path> experiments() throws IOException {
        try (Stream<Path> all = Files.list(Deployment.home().resolve("sim"))) {
            return all.filter(file -> file.getFileName().toString().matches("v\\d+-.*\\.conf"))
                    .sorted()
                    .toList();
        }
    }
}
