package dev.darm.sim.weave;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The process of a simulated program as its {@code ProcessHandle} tells of it, for {@link JdkCalls}. Nothing is left out, for programs take it for granted. */
final class OwnProcess implements ProcessHandle.Info {

    private OwnProcess() {}

    static ProcessHandle.Info info(ProcessHandle process) {
        return new OwnProcess();
    }

    static String text(ProcessHandle process) {
        return Long.toString(Facts.PID);
    }

    @Override
    public Optional<String> command() {
        return Optional.of("java");
    }

    @Override
    public Optional<String> commandLine() {
        return command();
    }

    @Override
    public Optional<String[]> arguments() {
        return Optional.of(new String[0]);
    }

    @Override
    public Optional<Instant> startInstant() {
        return Optional.of(Instant.ofEpochMilli(Facts.WRITTEN_MILLIS));
    }

    @Override
    public Optional<Duration> totalCpuDuration() {
        return Optional.of(Duration.ZERO);
    }

    @Override
    public Optional<String> user() {
        return Optional.of("darm");
    }

    @Override
    public String toString() {
        return "[cmd: java, startTime: " + startInstant() + "]";
    }
}
