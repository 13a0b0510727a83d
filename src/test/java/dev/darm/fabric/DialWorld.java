package dev.darm.fabric;

import dev.darm.world.Disk;
import dev.darm.world.HttpCaller;
import dev.darm.world.MachineLoad;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import dev.darm.world.SteadyClock;
import dev.darm.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A world whose time and load a test sets, and which remembers the power that it was told. */
final class DialWorld implements World {

    private static final Instant BEGIN = Instant.parse("2026-06-01T12:00:00Z");

    private final SteadyClock clock = new SteadyClock(() -> BEGIN.plusNanos(nanoTime()), this::nanoTime);

    private volatile long nanos;
    private volatile Power power = Power.UNKNOWN;
    volatile double load;

    /** The disk, where a test has one. */
    @Nullable
    Disk disk;

    void pass(Duration time) {
        nanos += time.toNanos();
    }

    /** Measured now, and nothing else known. */
    Power watts(double value) {
        return Power.drawing(Optional.of(new Gauge(value, "test", now())));
    }

    Power celsius(double value) {
        return new Power(
                Supply.BATTERY,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new Gauge(value, "test", now())));
    }

    @Override
    public SteadyClock clock() {
        return clock;
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(purpose.hashCode());
    }

    @Override
    public byte[] secret(int length) {
        return new byte[length];
    }

    @Override
    public Disk disk() {
        if (disk == null) throw new UnsupportedOperationException("no disk here");
        return disk;
    }

    @Override
    public MachineLoad load() {
        return new MachineLoad(load, 0, 0, 0);
    }

    @Override
    public Power power() {
        return power;
    }

    @Override
    public void measured(Power told) {
        power = told;
    }

    @Override
    public HttpCaller http() {
        throw new UnsupportedOperationException("no network here");
    }
}
