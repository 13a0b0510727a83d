package dev.darm.cli.deployment;

import dev.darm.node.ProcessLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node on this machine, or the sentence encoder beside the nodes: its own process, and its supervisor, a small shell process that starts it again when it ends by
 * itself ({@code scripts/supervise}). Both are known by a mark on their command lines, which neither a step of the clock nor
 * a lost file changes; the files beside the log only say where to look first.
 */
public record NodeProcess(String name, Program program, Path runFolder) {

    private static final String SUPERVISE = "scripts/supervise ";

    /** The mark and the node file in the command line of a node, and of its supervisor. */
    private static final Pattern OF_A_NODE =
            Pattern.compile(" -Ddarm\\.run=(.+?) (?:@|-XX:).* node (?:--again )?(.+\\.conf)$");

    /** So long a shell may take to start a process and say so. */
    private static final Duration SHELL_PATIENCE = Duration.ofSeconds(20);

    /** The nodes that run in {@code runFolder} and were started from a file in {@code folder}, whether that is still there or not. */
    static List<NodeProcess> startedFrom(Path folder, Path runFolder) {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .map(OF_A_NODE::matcher)
                .filter(line ->
                        line.find() && isSame(folder, Path.of(line.group(2)).resolveSibling("")))
                .map(line -> new NodeProcess(
                        String.valueOf(Path.of(line.group(1)).getFileName()),
                        new Program.Node(Path.of(line.group(2)), ProcessLimits.NONE),
                        runFolder))
                .distinct()
                .filter(node -> !node.processes().isEmpty())
                .toList();
    }

    private static boolean isSame(Path folder, Path other) {
        try {
            return Files.isSameFile(folder, other);
        } catch (IOException goneOrOfAnotherUser) {
            return false;
        }
    }

    /** Whether {@code other} was written after the node's process began. */
    public boolean startedBefore(Path other) {
        long began = file(".pid").toFile().lastModified();
        return began > 0 && other.toFile().lastModified() > began;
    }

    public Path logFile() {
        return file(".log");
    }

    private Path file(String ending) {
        return runFolder.resolve(name() + ending);
    }

    /**
     * The state that the supervisor wrote of the node; empty when it was never started, or was stopped by
     * {@code darm down}.
     */
    public Optional<Supervision> supervision() {
        return Supervision.read(file(".state"));
    }

    /** The node's own process, while it runs. */
    public Optional<ProcessHandle> running() {
        // what a darm of before started has no mark
        return find(
                pid(),
                line -> !line.contains(SUPERVISE)
                        && (line.contains(" -Ddarm.run=" + mark() + " ")
                                || program instanceof Program.Node(Path file, var _)
                                        && line.endsWith(" --again " + file)));
    }

    /** The process that keeps the node running. */
    public Optional<ProcessHandle> supervisor() {
        return find(
                supervision().map(Supervision::supervisor),
                line -> line.contains(SUPERVISE) && line.contains(" " + mark() + " "));
    }

    private Optional<Long> pid() {
        try {
            return Files.exists(file(".pid"))
                    ? Optional.of(Long.parseLong(
                            Files.readString(file(".pid")).strip().split(" ", 2)[0]))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(".pid") + ": " + e.getMessage(), e);
        } catch (NumberFormatException e) {
            // cut short by a full disk
            return Optional.empty();
        }
    }

    private static Optional<ProcessHandle> find(Optional<Long> first, Predicate<String> commandLine) {
        Predicate<ProcessHandle> wanted = process -> process.isAlive()
                && process.info().commandLine().filter(commandLine).isPresent();
        return first.flatMap(ProcessHandle::of)
                .filter(wanted)
                .or(() -> ProcessHandle.allProcesses().filter(wanted).findFirst());
    }

    /** The run folder and the name, the same on whatever way a user comes to the folder. */
    private String mark() {
        try {
            return Files.createDirectories(runFolder)
                    .toRealPath()
                    .resolve(name())
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open " + runFolder + ": " + e.getMessage(), e);
        }
    }

    /** Starts the node and its supervisor, or only the supervisor of a node that lost it. */
    public void start() throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", Deployment.home() + "/" + SUPERVISE.strip()));
        running().ifPresent(node -> command.addAll(List.of("--adopt", String.valueOf(node.pid()))));
        command.add(mark());
        command.addAll(program.command(mark()));
        try {
            ProcessBuilder.Redirect log =
                    ProcessBuilder.Redirect.appendTo(logFile().toFile());
            Process supervisor = new ProcessBuilder(command)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectErrorStream(true)
                    .redirectOutput(log)
                    .start();
            awaitWord(supervisor);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name() + ": " + e.getMessage(), e);
        }
    }

    private void awaitWord(Process supervisor) throws InterruptedException {
        long deadline = System.nanoTime() + SHELL_PATIENCE.toNanos();
        while (supervisor.isAlive()
                && System.nanoTime() < deadline
                // on a full disk it cannot be written
                && logFile().toFile().getUsableSpace() > 0
                && supervision()
                        .filter(said -> said.supervisor() == supervisor.pid())
                        .isEmpty()) Thread.sleep(10);
    }

    /** The node's process and its supervisor, as far as they run. */
    public List<ProcessHandle> processes() {
        return Stream.of(supervisor(), running()).flatMap(Optional::stream).toList();
    }

    /** How a process that was to stop ended. */
    public enum Stopped {
        ORDERLY,
        FORCED,
        /** It runs on: it is another user's, or hangs in the kernel. */
        NOT
    }

    /** Asks {@link #processes} to stop, and ends them when they have not within {@code patience}. */
    public Stopped stop(List<ProcessHandle> processes, Duration patience) {
        processes.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + patience.toNanos();
        Stopped how = Stopped.ORDERLY;
        for (ProcessHandle process : processes) {
            if (ended(process, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) continue;
            process.destroyForcibly();
            if (!ended(process, Duration.ofSeconds(5))) return Stopped.NOT;
            how = Stopped.FORCED;
        }
        forget();
        return how;
    }

    /** Deletes what was noted of processes that do not run. */
    public void forget() {
        try {
            for (String ending : List.of(".pid", ".state")) Files.deleteIfExists(file(ending));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete a file in " + runFolder + ": " + e.getMessage(), e);
        }
    }

    /** The last {@code count} lines of the log, oldest first. */
    public List<String> lastLines(int count) {
        if (!Files.isRegularFile(logFile())) return List.of();
        // this reader takes a character that a power cut has cut short
        try (var log =
                new BufferedReader(new InputStreamReader(Files.newInputStream(logFile()), StandardCharsets.UTF_8))) {
            List<String> kept = new ArrayList<>();
            log.lines().forEach(line -> {
                kept.add(line);
                if (kept.size() > count) kept.remove(0);
            });
            return kept;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + logFile() + ": " + e.getMessage(), e);
        }
    }

    private static boolean ended(ProcessHandle process, Duration patience) {
        try {
            process.onExit().get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for process " + process.pid(), e);
        }
    }
}
