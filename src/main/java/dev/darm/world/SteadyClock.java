package dev.darm.world;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The clock that a node goes by: the machine's, without its jumps. When that one is set by more than {@link #JUMP}
 * while the node runs, this one goes on as before until the nodes of the cluster agree which is right ({@link Clocks}).
 *
 * <p>Safe for all actors of a node.
 */
public final class SteadyClock {

    /** By how much clocks may differ and still tell the same time. */
    public static final Duration JUMP = Duration.ofSeconds(2);

    /** Nobody need be told of a machine whose clock is off by no more. */
    static final Duration HARMLESS = Duration.ofMinutes(1);

    /** A machine without a battery for its clock boots with the time that it saved last, which may be shortly before the last block. */
    private static final Duration LONGER_THAN_A_BOOT = Duration.ofMinutes(10);

    private final Supplier<Instant> machine;
    private final LongSupplier nanoTime;
    private final LongSupplier asleep;
    private Instant then;
    private long thenNanos;
    private long thenAsleep;
    private Instant last = Instant.MIN;
    private boolean jumped;
    private boolean agreed;
    private boolean doubted;
    private boolean disputed;
    private boolean patient;
    private Instant past = Instant.EPOCH;

    /** A clock that begins with what {@code machine} reads; {@code nanoTime} is the machine's monotonic clock. */
    public SteadyClock(Supplier<Instant> machine, LongSupplier nanoTime) {
        this(machine, nanoTime, () -> 0);
    }

    /** {@code asleep}: for how many nanoseconds the machine slept, from some moment on, without {@code nanoTime} counting them. */
    public SteadyClock(Supplier<Instant> machine, LongSupplier nanoTime, LongSupplier asleep) {
        this.machine = machine;
        this.nanoTime = nanoTime;
        this.asleep = asleep;
        this.then = machine.get();
        this.thenNanos = nanoTime.getAsLong();
        this.thenAsleep = asleep.getAsLong();
    }

    public synchronized Instant now() {
        Instant now = read();
        // set back by less than a jump, it stands still
        if (now.isBefore(last) && !isJump(Duration.between(now, last))) return last;
        last = now;
        return now;
    }

    private Instant read() {
        Instant read = machine.get();
        long nanos = nanoTime.getAsLong();
        Instant expected = then.plusNanos(nanos - thenNanos);
        if (isJump(Duration.between(expected, read))) {
            if (jumped) return expected;
            // looked at once a jump, since it is slow to ask
            jumped = true;
            long slept = asleep.getAsLong();
            expected = expected.plusNanos(slept - thenAsleep);
            thenAsleep = slept;
            then = expected;
            thenNanos = nanos;
            if (isJump(Duration.between(expected, read))) return expected;
        }
        jumped = false;
        then = read;
        thenNanos = nanos;
        return read;
    }

    /** The time that the machine's clock reads. */
    public Instant machine() {
        return machine.get();
    }

    /** Whether the machine's clock reads another time than {@link #now}. */
    public synchronized boolean hasJumped() {
        jumped = false;
        read();
        return jumped;
    }

    /** Whether the machine's clock is so far from {@link #now} that somebody is told. */
    public synchronized boolean isFarFromItsMachine() {
        return Duration.between(now(), machine()).abs().compareTo(HARMLESS) > 0;
    }

    /** Sets the time by {@code offset}; the other nodes agree with that. */
    public synchronized void set(Duration offset) {
        then = then.plus(offset);
        agreed = true;
    }

    /** Whether other nodes were asked for the time since the start, and it is theirs now. */
    public synchronized boolean isAgreed() {
        return agreed;
    }

    /** Says whether the node waits for others to tell it the time: a machine without a battery for its clock begins where it stopped, or in 1970. */
    public synchronized void doubt(boolean waits) {
        doubted = waits;
    }

    /** Whether it does so still. What must be later than what others have dated is not to be dated until then. */
    public synchronized boolean isInDoubt() {
        return doubted;
    }

    /** Says whether the clocks of the nodes told different times when they were last asked, with a majority for none. */
    public synchronized void dispute(boolean differ) {
        disputed = differ;
    }

    public synchronized boolean isDisputed() {
        return disputed;
    }

    /** Says whether most machines read another time than the nodes, which these do not believe yet. */
    public synchronized void bePatient(boolean waits) {
        patient = waits;
    }

    /** Tells of a {@code time} that has been, such as that of a block. */
    public synchronized void hasBeen(Instant time) {
        if (time.isAfter(past)) past = time;
    }

    /** The latest of these; 1970 without any. */
    public synchronized Instant past() {
        return past;
    }

    /**
     * Whether the machine was up at that {@link #past}, as far as its clock tells: then it has neither started with an old time nor been set far ahead, and only the node is new.
     */
    public synchronized boolean hasRunSinceItsPast() {
        Duration since = Duration.between(past, now());
        Duration up = Duration.ofNanos(nanoTime.getAsLong() + asleep.getAsLong());
        return since.compareTo(HARMLESS.negated()) >= 0
                && since.plus(LONGER_THAN_A_BOOT).compareTo(up) <= 0;
    }

    /** The fault that an operator should set right, in words; empty while the machine's clock tells the time that the nodes go by. */
    public synchronized Optional<String> trouble() {
        Instant now = now();
        Instant read = machine();
        if (disputed)
            return Optional.of(
                    "the clocks of the nodes tell different times, and none has a majority; this node goes by %s, and claims may not be agreed on: set them right"
                            .formatted(now.truncatedTo(ChronoUnit.SECONDS)));
        if (!isFarFromItsMachine()) return Optional.empty();
        return Optional.of("the clock of its machine reads %s, and the node goes by %s: %s"
                .formatted(
                        read.truncatedTo(ChronoUnit.SECONDS),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        patient
                                ? "most machines were set, which the nodes believe after ten minutes or more, or when all start anew"
                                : "give the machine a time server"));
    }

    static boolean isJump(Duration difference) {
        return difference.abs().compareTo(JUMP) > 0;
    }
}
