package dev.darm.sim.weave;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * The chance and the time that a class asks for while it is initialised, and so keeps for all later runs of this JVM. They must not depend on the run that came to it
 * first: chance goes by the class's name alone, and the clocks stand at the start. Each public method has the class's name, and which of its calls this is, from 0.
 */
public final class Kept {

    /** When all runs begin. */
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** How many seeds each class has drawn. */
    private static final Map<String, Integer> DRAWN = new ConcurrentHashMap<>();

    /** The clock of a class that looks at one through other methods, by its name. */
    private static final Map<String, OwnClock> CLOCKS = new ConcurrentHashMap<>();

    /** It begins at 0 with the first look, and goes on as the initialiser waits or looks again and again. That takes no time of the run, which later runs would not spend. */
    private static final class OwnClock {
        private static final int FREE_LOOKS = 1_000;
        private static final long LOOK_NANOS = 1_000_000;

        private final long origin;
        private long looks;

        OwnClock(long origin) {
            this.origin = origin;
        }

        long nanos(long now) {
            return Math.max(0, now - origin) + Math.max(0, ++looks - FREE_LOOKS) * LOOK_NANOS;
        }
    }

    private Kept() {}

    /** For a new run, which may load a class of the same name anew. */
    static void reset() {
        DRAWN.clear();
        CLOCKS.clear();
    }

    /** The monotonic clock of the machine; for a class that is being initialised its own. */
    static long nanoTime(Surroundings here) {
        Optional<String> type = WorldThread.initialised();
        return type.isEmpty() ? here.nanoTime() : elapsed(here, type.get());
    }

    /** The same for the wall clock, in nanoseconds since 1970, which {@code ofMachine} reads. */
    static long wallNanos(Surroundings here, ToLongFunction<Surroundings> ofMachine) {
        Optional<String> type = WorldThread.initialised();
        return type.isEmpty()
                ? ofMachine.applyAsLong(here)
                : TimeUnit.SECONDS.toNanos(START.getEpochSecond()) + elapsed(here, type.get());
    }

    private static long elapsed(Surroundings here, String type) {
        long now = here.glance();
        return CLOCKS.computeIfAbsent(type, _ -> new OwnClock(now)).nanos(now);
    }

    /** The next seed of the machine; for a class that is being initialised one of its own, or all later draws would differ from those of a run that finds it initialised. */
    static long seed(Surroundings here) {
        Optional<String> type = WorldThread.initialised();
        return type.isEmpty()
                ? here.nextSeed()
                : chance(type.get(), -DRAWN.merge(type.get(), 1, Integer::sum)).nextLong();
    }

    public static double random(String type, int place) {
        return WorldThread.here() == null ? Math.random() : chance(type, place).nextDouble();
    }

    public static UUID randomUUID(String type, int place) {
        return WorldThread.here() == null ? UUID.randomUUID() : Seam.uuid(chance(type, place));
    }

    public static long nanoTime(String type, int place) {
        return WorldThread.here() == null ? System.nanoTime() : 0;
    }

    public static long currentTimeMillis(String type, int place) {
        return WorldThread.here() == null ? System.currentTimeMillis() : START.toEpochMilli();
    }

    public static Instant now(String type, int place) {
        return WorldThread.here() == null ? Instant.now() : START;
    }

    private static SplittableRandom chance(String type, int place) {
        return new SplittableRandom(type.hashCode() * 0x9E3779B97F4A7C15L + place * 0xBF58476D1CE4E5B9L);
    }
}
