package dev.darm.sim.weave;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The counters and generators that a class keeps for the whole JVM, such as those that number Akka's stream supervisors
 * and Scala's global generator. A run begins with each as at first, so that it does not matter what the JVM ran before.
 */
public final class Counters {

    private record Counter(WeakReference<Object> counter, OptionalLong first) {}

    private static long seed;

    private static final List<Counter> COUNTERS = new ArrayList<>();

    private Counters() {}

    /** Called where a class makes a counter while it is initialised. */
    public static AtomicLong made(AtomicLong counter) {
        keep(counter, OptionalLong.of(counter.get()));
        return counter;
    }

    /** Called where a class makes a counter while it is initialised. */
    public static AtomicInteger made(AtomicInteger counter) {
        keep(counter, OptionalLong.of(counter.get()));
        return counter;
    }

    /** Called where a generator without a seed of its own was made. */
    public static Random made(Random random) {
        Surroundings here = WorldThread.here();
        if (Started.inInitialiser()) {
            keep(random, OptionalLong.empty());
            random.setSeed(seed);
        } else if (here != null) random.setSeed(here.nextSeed());
        return random;
    }

    /** Called where a class of the application makes a generator with a seed of its own while it is initialised; a test may draw seeds from its own. */
    public static Random seeded(long own, Random random) {
        keep(random, OptionalLong.of(own));
        return random;
    }

    private static synchronized void keep(Object counter, OptionalLong first) {
        COUNTERS.removeIf(known -> known.counter().get() == null);
        COUNTERS.add(new Counter(new WeakReference<>(counter), first));
    }

    /** Sets all back to their first values, those of {@link Statics} too, and the generators without a seed of their own to {@code seed}. */
    public static synchronized void reset(long seed) {
        Counters.seed = seed;
        KnownLibraries.reset();
        ManagedBeans.reset();
        Statics.reset();
        Kept.reset();
        Numbering.reset();
        ThreadValues.reset();
        for (Counter known : COUNTERS) {
            switch (known.counter().get()) {
                case AtomicLong counter -> counter.set(known.first().orElseThrow());
                case AtomicInteger counter -> counter.set((int) known.first().orElseThrow());
                case Random random -> random.setSeed(known.first().orElse(seed));
                case null, default -> {}
            }
        }
    }
}
