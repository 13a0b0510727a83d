package dev.darm.cli;

import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Confirmation;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderArgument;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.node.DataFolder;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import dev.darm.node.files.Reason;
import dev.darm.world.FolderInUse;
import dev.darm.world.FolderLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Stops a deployment's processes on this machine. */
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description =
                "Stops the nodes of a deployment that run on this machine. Nothing is lost; --wipe deletes their data, and asks before it does it where somebody sits at a terminal.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm down",
            "  ./darm down --wipe",
            "  ./darm down my-cluster",
            "  ./darm down --only node-2 && ./darm up"
        })
final class DownCommand implements Callable<Integer> {

    /** As {@code TimeoutStopSec} of the systemd unit. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** For a supervisor whose node is gone, when others have used up the time of all. */
    private static final Duration LAST_PATIENCE = Duration.ofSeconds(2);

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Mixin
    FolderArgument folder = new FolderArgument();

    @Option(names = "--wipe", description = "Also delete the nodes' data folders, logs and genesis. The keys stay.")
    boolean wipe;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    boolean yes;

    @Option(
            names = "--only",
            paramLabel = "NODE",
            description = "Stop this node alone, whatever that means for the quorum; `./darm up` starts it anew.")
    @Nullable
    String only;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Deployment deployment = folder.load();
        List<NodeProcess> all = Stream.concat(deployment.allProcesses().stream(), deployment.strays().stream())
                .toList();
        List<NodeProcess> meant = all.stream()
                .filter(node -> only == null || node.name().equals(only))
                .toList();
        if (only != null && wipe)
            throw new Failure(ExitCode.USAGE, "--wipe deletes the data of all nodes; expected it without --only");
        if (meant.isEmpty())
            throw new Failure(
                    ExitCode.USAGE,
                    "--only: there is no node '" + only + "'; expected one of "
                            + String.join(
                                    ", ", all.stream().map(NodeProcess::name).toList()));
        if (wipe
                && !yes
                && Confirmation.canBeAsked()
                && !Confirmation.given("Delete all that these nodes remember, for good?", out)) {
            out.println("Nothing was stopped or deleted.");
            return ExitCode.USAGE.code();
        }
        if (only != null && meant.getFirst().processes().isEmpty()) {
            out.println(only + " does not run on this machine.");
            return ExitCode.OK.code();
        }
        boolean orderly = stop(meant, out);
        if (wipe) {
            if (all.stream().anyMatch(node -> !node.processes().isEmpty()))
                throw new Failure(ExitCode.UNAVAILABLE, "nothing is deleted, for a node still runs");
            wipe(deployment, out);
        }
        return orderly ? ExitCode.OK.code() : ExitCode.UNAVAILABLE.code();
    }

    /** Stops {@code nodes} and their supervisors; false when one had to be ended, or runs on. */
    static boolean stop(List<NodeProcess> nodes, PrintWriter out) {
        Map<NodeProcess, List<ProcessHandle>> running = new LinkedHashMap<>();
        for (NodeProcess node : nodes) {
            List<ProcessHandle> processes = node.processes();
            if (processes.isEmpty()) node.forget();
            else running.put(node, processes);
        }
        // All are asked at once, so that none waits for the others to take over its work.
        running.values().forEach(processes -> processes.forEach(ProcessHandle::destroy));
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        boolean orderly = true;
        for (Map.Entry<NodeProcess, List<ProcessHandle>> entry : running.entrySet()) {
            NodeProcess.Stopped how;
            try (var _ = CommandSilence.waitingFor(entry.getKey().name() + " to stop")) {
                how = entry.getKey()
                        .stop(
                                entry.getValue(),
                                Duration.ofNanos(Math.max(LAST_PATIENCE.toNanos(), deadline - System.nanoTime())));
            }
            out.println(entry.getKey().name()
                    + switch (how) {
                        case ORDERLY -> " stopped.";
                        case FORCED -> " did not stop in time and was ended.";
                        case NOT ->
                            " could not be stopped and runs on (processes %s); is it another user's?"
                                    .formatted(entry.getValue().stream()
                                            .filter(ProcessHandle::isAlive)
                                            .map(ProcessHandle::pid)
                                            .toList());
                    });
            out.flush();
            orderly &= how == NodeProcess.Stopped.ORDERLY;
        }
        if (running.isEmpty()) out.println("No node of this deployment runs on this machine.");
        return orderly;
    }

    private static void wipe(Deployment deployment, PrintWriter out) {
        deployment.nodes().forEach(DownCommand::requireOursAndIdle);
        for (NodeConfig node : deployment.nodes()) delete(node.dataFolder(), out);
        wipeRunFolder(deployment, out);
        delete(deployment.nodes().get(0).genesisFile(), out);
        for (NodeConfig node : deployment.nodes()) delete(node.tokenFile(), out);
    }

    /** A node that was started by hand or by systemd is none of this command's processes, but holds its folder. */
    private static void requireOursAndIdle(NodeConfig node) {
        Path folder = node.dataFolder();
        if (!Files.exists(folder)) return;
        try {
            if (!DataFolder.isOursOrEmpty(folder))
                throw new Failure(
                        ExitCode.DATA,
                        "nothing is deleted, for the data folder %s of %s holds files that no node is known to have made; expected a file 'format' among them"
                                .formatted(folder, node.node().name()));
            FolderLock.take(folder).close();
        } catch (FolderInUse e) {
            throw new Failure(ExitCode.UNAVAILABLE, "nothing is deleted, for the " + e.getMessage());
        } catch (IOException e) {
            throw new Failure(
                    ExitCode.NO_PERMISSION,
                    "nothing is deleted, for " + folder + " cannot be looked at: " + Reason.of(e));
        }
    }

    /** It lies beside the data folders, where somebody may have had a folder of that name. */
    private static void wipeRunFolder(Deployment deployment, PrintWriter out) {
        Path run = deployment.runFolder();
        if (!Files.isDirectory(run)) return;
        try (Stream<Path> files = Files.list(run)) {
            List<Path> all = files.toList();
            List<Path> ours = all.stream()
                    .filter(file -> isOf(deployment, String.valueOf(file.getFileName())))
                    .toList();
            if (ours.size() == all.size()) delete(run, out);
            else ours.forEach(file -> delete(file, out));
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_PERMISSION, "cannot list " + run + ": " + Reason.of(e));
        }
    }

    private static boolean isOf(Deployment deployment, String file) {
        return file.equals("fed")
                || deployment.allProcesses().stream()
                        .anyMatch(process ->
                                file.startsWith(process.name() + ".") || file.startsWith(process.name() + "-crash-"));
    }

    private static void delete(Path path, PrintWriter out) {
        if (!Files.exists(path)) return;
        try (Stream<Path> below = Files.walk(path)) {
            List<Path> deepestFirst = below.sorted(Comparator.reverseOrder()).toList();
            for (Path each : deepestFirst) Files.delete(each);
            out.println("Deleted " + path);
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_PERMISSION, "cannot delete " + path + ": " + e.getMessage());
        }
    }
}
