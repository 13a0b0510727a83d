package dev.darm.sim.weave;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The chance and the time that a class asks for while it is initialised, and so keeps for all later runs of this JVM. They must not depend on the run that came to it
 * first: chance goes by the class's name alone, and the clocks stand at the start. Each public method has the class's name, and which of its calls this is, from 0.
 */
public final class Kept {

    /** When all runs begin. */
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** How many seeds each class has drawn. */
    private static final Map<String, Integer> DRAWN = new ConcurrentHashMap<>();

    private Kept() {}

    /** For a new run, which may load a class of the same name anew. */
    static void reset() {
        DRAWN.clear();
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
