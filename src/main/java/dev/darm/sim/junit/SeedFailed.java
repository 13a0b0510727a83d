package dev.darm.sim.junit;

import org.jspecify.annotations.Nullable;

/** A test failed with a seed; the cause is its own failure. */
public final class SeedFailed extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final long seed;

    SeedFailed(long seed, String trace, String replay, Throwable cause) {
        super(
                "seed %d%s: %s%nreplay: %s"
                        .formatted(seed, trace.isEmpty() ? "" : ", trace " + trace, told(cause), replay),
                cause);
        this.seed = seed;
    }

    /** The message of a missing file is only its name. */
    private static @Nullable String told(Throwable cause) {
        boolean speaksForItself =
                cause instanceof AssertionError || cause.getClass().getName().startsWith("dev.darm.");
        return speaksForItself ? cause.getMessage() : cause.toString();
    }

    public long seed() {
        return seed;
    }
}
