package dev.darm.sim.weave;

import java.util.Map;
import java.util.WeakHashMap;

/** Databases in memory, which the driver keeps in a static field: in a world each process has its own, and a node that starts again an empty one. */
public final class Databases {

    /** The class in which H2 seeds its generator, by a thread that it waits for: only the first run of a JVM would have that, were its fields not set back. */
    static final String SEEDED_ONCE = "org/h2/util/MathUtils";

    private static final String IN_MEMORY = "mem:";

    private static final Map<Object, Integer> NUMBERS = new WeakHashMap<>();
    private static int numbered;

    private Databases() {}

    /** In place of the name by which H2 finds a database, such as {@code mem:shop}. */
    public static synchronized String name(String name) {
        if (WorldThread.here() == null || !name.startsWith(IN_MEMORY) || name.equals(IN_MEMORY)) return name;
        int number = NUMBERS.computeIfAbsent(Statics.current(), process -> ++numbered);
        // what stands behind the last stroke is the name that the database shows
        return IN_MEMORY + number + "/" + name.substring(IN_MEMORY.length());
    }
}
