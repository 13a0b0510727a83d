package dev.darm.world;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The {@link Precedence} of a real machine. Pauses are paid from a token bucket, so that neither a flood of questions nor one that never ends stops learning. */
public final class FleetPrecedence implements Precedence {

    /** The size of the bucket. Pauses in a row last twice as long at most, which is well within the time of a vote. Chosen. */
    static final Duration CREDIT = Duration.ofMillis(1_500);

    private final LongSupplier nanos;
    private volatile boolean needed;
    private int open;
    private long creditNanos = CREDIT.toNanos();
    private long reckonedAt;
    private long pauseEnd;

    /** By the clock of the machine. */
    public FleetPrecedence() {
        this(System::nanoTime);
    }

    /** @param nanos a monotonic clock */
    FleetPrecedence(LongSupplier nanos) {
        this.nanos = nanos;
        this.reckonedAt = nanos.getAsLong();
        this.pauseEnd = reckonedAt;
    }

    @Override
    public void need(boolean now) {
        needed = now;
    }

    @Override
    public boolean isNeeded() {
        return needed;
    }

    @Override
    public synchronized void questionBegan() {
        long now = reckon();
        // the end of an earlier one may have been lost with its node
        open = pauseEnd - now > 0 ? open + 1 : 1;
        pauseEnd = now + creditNanos;
    }

    @Override
    public synchronized void questionEnded() {
        open = Math.max(0, open - 1);
        if (open > 0) return;
        pauseEnd = reckon();
        notifyAll();
    }

    /** Brings the credit up to date, and returns the time. */
    private long reckon() {
        long now = nanos.getAsLong();
        long passed = now - reckonedAt;
        long paused = Math.clamp(pauseEnd - reckonedAt, 0, passed);
        creditNanos = Math.clamp(creditNanos + passed / 2 - paused, 0, CREDIT.toNanos());
        reckonedAt = now;
        return now;
    }

    /** 0 when learning may go on. */
    synchronized long pauseLeftNanos() {
        return Math.max(0, pauseEnd - nanos.getAsLong());
    }

    @Override
    public synchronized void giveWay() {
        try {
            for (long left = pauseLeftNanos(); left > 0; left = pauseLeftNanos())
                TimeUnit.NANOSECONDS.timedWait(this, left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
