package dev.darm.fabric.wake;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program that wakes a machine: by a relay on its button, a socket that is switched by radio, or whatever else there is. It ends with 0
 * when it has done so.
 *
 * @param path of the program
 * @param most that it may take; then it is ended, with all that it started
 */
public record WakeScript(Path path, Duration most) implements WakeMethod {

    private static final int SHOWN = 500;

    @Override
    public String name() {
        return "script " + path;
    }

    @Override
    public void wake() throws IOException {
        run(List.of());
    }

    /** Runs it to its end, and returns what it printed. */
    String run(List<String> arguments) throws IOException {
        // A file, not a pipe: something that the program leaves in the background may hold a pipe open for ever.
        Path said = Files.createTempFile("darm-wake", ".log");
        try {
            Process process = start(arguments, said);
            try {
                boolean ended = process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS);
                if (!ended)
                    throw new IOException(name() + " had not ended after " + most.toSeconds() + " s" + words(said));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException(name() + " was interrupted");
            } finally {
                if (process.isAlive()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                }
            }
            if (process.exitValue() != 0)
                throw new IOException(name() + " ended with " + process.exitValue() + words(said));
            return printed(said);
        } finally {
            Files.deleteIfExists(said);
        }
    }

    private Process start(List<String> arguments, Path said) throws IOException {
        try {
            Process process = new ProcessBuilder(Stream.concat(Stream.of(path.toString()), arguments.stream())
                            .toList())
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile())
                    .start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new IOException(
                    name() + " cannot be run; it must exist, begin with #! and be executable: " + e.getMessage(), e);
        }
    }

    /** The end of what the program printed, where the reason mostly stands. */
    private static String words(Path said) throws IOException {
        String all = printed(said);
        if (all.isEmpty()) return " and said nothing";
        return " and said: " + (all.length() > SHOWN ? "…" + all.substring(all.length() - SHOWN) : all);
    }

    private static String printed(Path said) throws IOException {
        return new String(Files.readAllBytes(said), StandardCharsets.UTF_8).strip();
    }
}
