package dev.darm.cli.deployment;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The time for which a command has printed nothing while it waits for nodes, in one request or in many that are each too short to say so. A command that waits for
 * its user, or for files to change, may be silent.
 */
public final class CommandSilence {

    /**
     * Above the five seconds after which some commands say how far they are, and well below the ten after which people take a command for hung: on a crowded machine
     * the line comes seconds after it is due.
     */
    static final Duration LONGEST = Duration.ofSeconds(6);

    /** The property of a process whose output another command reads, which gives the signs of life for both. */
    public static final String UNWATCHED = "darm.unwatched";

    /** After so long without a request the next one begins another wait. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    static final CommandSilence OF_THIS_PROCESS = new CommandSilence(System::nanoTime);

    private final LongSupplier nanos;

    /** For whom the command waits, as far as it has said so; the latest first. */
    private final Deque<Supplier<String>> awaited = new ArrayDeque<>();

    /** Whether the command has neither printed nor asked anything, and does not wait for its user: on a slow machine that takes half a minute. */
    private boolean starting;

    private boolean begun;
    private int requests;
    private long waitBegan;
    private long lastAnswer;
    private long lastPrinted;

    /** A time that ends when it is closed. */
    public interface Spell extends AutoCloseable {
        @Override
        void close();
    }

    CommandSilence(LongSupplier nanos) {
        this.nanos = nanos;
        waitBegan = lastAnswer = lastPrinted = nanos.getAsLong();
    }

    /** From now on a line on standard error ends each silence of this process that is too long, also that before its first line. */
    public static void watch() {
        if (Boolean.getBoolean(UNWATCHED)) return;
        OF_THIS_PROCESS.starting(true);
        Long launched = Long.getLong("darm.launched");
        if (launched != null)
            OF_THIS_PROCESS.silentFor(Duration.between(Instant.ofEpochSecond(launched), Instant.now()));
        // as all else that commands print, whatever the locale
        PrintStream errors = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.setOut(OF_THIS_PROCESS.heard(System.out));
        System.setErr(OF_THIS_PROCESS.heard(System.err));
        // the launcher gives signs of life until it sees a thread of this name
        Thread.ofPlatform().daemon().name("silence").start(() -> {
            try {
                while (true) errors.println(OF_THIS_PROCESS.nextLine());
            } catch (InterruptedException e) {
                // the process ends
            }
        });
    }

    /** The command is about to read what its user or another program gives it, and may be silent. */
    public static void waitsForInput() {
        OF_THIS_PROCESS.starting(false);
    }

    /** The start of the JVM is part of the first silence. */
    synchronized void silentFor(Duration start) {
        if (start.isPositive()) waitBegan = lastPrinted = nanos.getAsLong() - start.toNanos();
    }

    synchronized void starting(boolean still) {
        starting = still;
    }

    /** The command waits for {@code whom}, such as "the heads", with or without a request. */
    public static Spell waitingFor(String whom) {
        return waitingFor(() -> whom);
    }

    /** The same in words that change, which another thread asks for. */
    public static Spell waitingFor(Supplier<String> whom) {
        return OF_THIS_PROCESS.awaiting(whom);
    }

    synchronized Spell awaiting(Supplier<String> whom) {
        begin();
        if (awaited.isEmpty()) waitBegan = nanos.getAsLong();
        awaited.push(whom);
        return () -> {
            synchronized (this) {
                awaited.remove(whom);
                answered();
            }
        };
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
        starting = false;
    }

    /** The command waits until {@code request} has ended. */
    synchronized void during(CompletionStage<?> request) {
        begin();
        request.whenComplete((answer, failure) -> answered());
    }

    private void begin() {
        long now = nanos.getAsLong();
        // a slow start is part of the first silence
        if (requests++ == 0 && begun && now - lastAnswer > PAUSE.toNanos()) waitBegan = lastPrinted = now;
        begun = true;
        starting = false;
        notifyAll();
    }

    private synchronized void answered() {
        requests--;
        lastAnswer = nanos.getAsLong();
    }

    private synchronized String nextLine() throws InterruptedException {
        while (true) {
            Optional<String> due = due();
            if (due.isPresent()) {
                lastPrinted = nanos.getAsLong();
                return due.get();
            }
            if (requests == 0 && !starting) wait();
            else
                wait(Math.max(
                        1, LONGEST.minusNanos(nanos.getAsLong() - lastPrinted).toMillis()));
        }
    }

    /** The line that says for how long the command has waited, where it is time for it. */
    synchronized Optional<String> due() {
        long now = nanos.getAsLong();
        if (requests == 0 && !starting || now - lastPrinted < LONGEST.toNanos()) return Optional.empty();
        return Optional.of("%s, %d s …"
                .formatted(
                        awaited.isEmpty()
                                ? "Still at it"
                                : "Waiting for " + awaited.getFirst().get(),
                        Duration.ofNanos(now - waitBegan).toSeconds()));
    }
}
