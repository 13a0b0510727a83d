package dev.darm.cli.deployment;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * The time for which a command has printed nothing while it waits for nodes, in one request or in many that are each too short to say so. A command that waits for
 * its user, or for files to change, may be silent.
 */
public final class CommandSilence {

    /** Below the ten seconds after which people take a command for hung, and above the eight of a {@link WaitNotice}, which knows more. */
    static final Duration LONGEST = Duration.ofSeconds(9);

    /** After so long without a request the next one begins another wait. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    static final CommandSilence OF_THIS_PROCESS = new CommandSilence(System::nanoTime);

    private final LongSupplier nanos;
    private boolean begun;
    private int requests;
    private long waitBegan;
    private long lastAnswer;
    private long lastPrinted;

    CommandSilence(LongSupplier nanos) {
        this.nanos = nanos;
        waitBegan = lastAnswer = lastPrinted = nanos.getAsLong();
    }

    /** From now on a line on standard error ends each silence of this process that is too long. */
    public static void watch() {
        System.setOut(OF_THIS_PROCESS.heard(System.out));
        System.setErr(OF_THIS_PROCESS.heard(System.err));
        Thread.ofPlatform().daemon().name("silence").start(() -> {
            try {
                while (true) {
                    Thread.sleep(LOOK_EVERY);
                    OF_THIS_PROCESS
                            .tooLong()
                            .ifPresent(waited -> System.err.printf("Still at it, %d s …%n", waited.toSeconds()));
                }
            } catch (InterruptedException e) {
                // the process ends
            }
        });
    }

    /** {@code stream}, of which each character ends the silence. */
    PrintStream heard(PrintStream stream) {
        return new PrintStream(stream, true, stream.charset()) {
            @Override
            public void write(int one) {
                printed();
                super.write(one);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                printed();
                super.write(bytes, from, length);
            }
        };
    }

    private synchronized void printed() {
        lastPrinted = nanos.getAsLong();
        begun = true;
    }

    /** The command waits until {@code request} has ended. */
    synchronized void during(CompletionStage<?> request) {
        long now = nanos.getAsLong();
        if (requests++ == 0 && now - lastAnswer > PAUSE.toNanos()) {
            waitBegan = now;
            // a slow start is part of the first silence
            if (begun) lastPrinted = now;
        }
        begun = true;
        request.whenComplete((answer, failure) -> answered());
    }

    private synchronized void answered() {
        requests--;
        lastAnswer = nanos.getAsLong();
    }

    /** How long the command has waited, where it is time to say so. */
    synchronized Optional<Duration> tooLong() {
        long now = nanos.getAsLong();
        return requests > 0 && now - lastPrinted >= LONGEST.toNanos()
                ? Optional.of(Duration.ofNanos(now - waitBegan))
                : Optional.empty();
    }
}
