package dev.darm.world;

import java.util.function.Supplier;

/**
 * Work of a node that takes a core some time. The code that does such work declares it where it does it.
 *
 * <p>On a real machine the work takes the time it takes, and to declare it does nothing: the method is empty, so that the
 * JIT leaves no trace of it. In the simulator, where computing takes no virtual time of its own, the declaration is what
 * occupies a core of the machine.
 */
public enum Effort {
    /** SHA-256; in bytes. */
    HASH,
    /** An Ed25519 signature is checked; in signatures. */
    VERIFY,
    /** An Ed25519 signature is made; in signatures. */
    SIGN,
    /** A text is made into a vector by this node itself; in characters. */
    ENCODE;

    /** Declares that the calling code does {@code amount}, 0 or more, of this work now. */
    public static void spend(Effort effort, long amount) {}

    /**
     * The result of {@code work}, in which nothing counts as declared. For what fills a table of the whole JVM: simulated nodes share that with each other and
     * with earlier runs, so a miss must take them no longer than a hit, or a run does not replay.
     */
    public static <T> T uncounted(Supplier<T> work) {
        return work.get();
    }

    /**
     * The result of {@code work}, which depends on {@code inputs} alone. A real machine computes it. The machines of a simulator share one processor, so there
     * the first computes it for all; how long each would take is declared beside this call, not in {@code work}.
     *
     * @param what names the computation, so that two with the same inputs are kept apart
     * @param work gives a value that never changes
     */
    public static <T> T shared(String what, Supplier<T> work, byte[]... inputs) {
        return work.get();
    }
}
