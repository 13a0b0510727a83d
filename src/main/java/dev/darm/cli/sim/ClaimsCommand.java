package dev.darm.cli.sim;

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

/** Measures what the papers put in figures. No result is stored: each comes from a run of this build. */
@Command(
        name = "claims",
        mixinStandardHelpOptions = true,
        description =
                "Carries out the experiments of the papers in the simulator, and prints each of their figures beside what this build measures, with the conditions.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm claims", "  ./darm claims sim/v3-consensus.conf --whole"})
public final class ClaimsCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..*",
            description = "Files of scenarios (default: the experiments, sim/v*.conf).")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--whole",
            description =
                    "Take the whole form of each, which is nearer to the papers and takes hours; the short ones take minutes.")
    boolean whole;

    private final Simulator simulator;

    ClaimsCommand() {
        this(Simulator.REAL);
    }

    ClaimsCommand(Simulator simulator) {
        this.simulator = simulator;
    }

    @Override
    public Integer call() throws IOException {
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
                if (outcome == ExitCode.INTERRUPTED) return outcome.code();
                if (outcome != ExitCode.OK) code = outcome;
            }
        }
        out.printf(
                "%nMachines, links, disks and batteries are modelled, so these are extrapolations. docs/performance.md has figures of real nodes.%n");
        out.flush();
        return code.code();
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
