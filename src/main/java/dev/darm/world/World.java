package dev.darm.world;

import dev.darm.metrics.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The world that a node runs in, a fleet of real machines or the simulator: its clock, chance, disk and calls to
 * others.
 *
 * <p>Every method may be called from any actor of the node; implementations are safe for that.
 */
public interface World {

    /** The clock that {@link #now} reads. */
    SteadyClock clock();

    /**
     * The time (UTC) as this node knows it. It may be wrong, and is set now and then. So durations are measured with {@link
     * #elapsed} or {@link #nanoTime}, and code that waits until a stored time uses a {@link Deadline}.
     */
    default Instant now() {
        return clock().now();
    }

    /** A monotonic clock in nanoseconds with an arbitrary origin; for measuring durations only. */
    long nanoTime();

    /** {@link #nanoTime} as an instant, for code that reckons with instants: never set, and no date. */
    default Instant elapsed() {
        return Instant.EPOCH.plusNanos(nanoTime());
    }

    /**
     * A generator for {@code purpose}; the same purpose on the same node gives an independent stream each time it is
     * asked for. Not for keys or salts: those come from {@link #secret}.
     */
    RandomGenerator random(String purpose);

    /** {@code length} unpredictable bytes for keys, salts and tokens, 1 to 4096. */
    byte[] secret(int length);

    /** The disk that holds this node's data folder. Paths are relative to that folder. */
    Disk disk();

    /** The folder for the derived index {@code name}, on the machine's own disk; without one the index lies in memory. */
    default Optional<Path> indexFolder(String name) {
        return Optional.empty();
    }

    /**
     * Whether to take the unlikely branch {@code point} of the code now. Never in a fleet; a scenario of the simulator
     * switches it on.
     */
    default boolean unlikely(Unlikely point) {
        return false;
    }

    /** Who shares in work that the node's actors cut in parts. In a simulator the caller does it alone. */
    default Workers workers() {
        return Workers.CALLER;
    }

    /** Lets questions go before learning. */
    default Precedence precedence() {
        return Precedence.NONE;
    }

    /** The version of this program, as nodes tell it each other. In a simulator it is always the same: its length counts in the time of a message. */
    default String version() {
        return "simulated";
    }

    /** Tells the program that runs from any other build of it, also of the same version; empty where nothing does, as in a simulator. */
    default Optional<String> build() {
        return Optional.empty();
    }

    /** The meters of this node. In a world that has none of its own, nobody reads them. */
    default Meters meters() {
        return new Meters();
    }

    /** The load that this node puts on its machine, where it is measured. */
    default MachineLoad load() {
        return MachineLoad.UNKNOWN;
    }

    /** The electricity of this node's machine, as last measured. */
    default Power power() {
        return Power.UNKNOWN;
    }

    /** Whether the battery still allows for {@code use}; always where there is none. Whoever does such work asks before it. */
    default boolean affords(EnergyUse use) {
        return true;
    }

    /** Whether sensors measure the electricity of this machine, and {@link #measured} is to be told what they say. */
    default boolean hasSensors() {
        return false;
    }

    /** Notes what the sensors of this machine measured. A simulated machine knows it by itself. */
    default void measured(Power power) {}

    /** Something that wakes a machine from afar. */
    @FunctionalInterface
    interface Signal {
        void send() throws IOException;
    }

    /** Wakes the machine of {@code node} by {@code signal}, which may block. A simulated machine is switched on instead. */
    default void wake(String node, Signal signal) throws IOException {
        signal.send();
    }

    /** Calls to HTTP servers outside the cluster, such as a model server. */
    HttpCaller http();

    /** The database that all nodes share, where the world has one in place of an application's own. */
    default Optional<SharedStore> database() {
        return Optional.empty();
    }
}
