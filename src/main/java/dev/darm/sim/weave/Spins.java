package dev.darm.sim.weave;

import java.lang.classfile.Opcode;
import org.jspecify.annotations.Nullable;

/** Spins are the waits of one thread in {@link IdleLoops}. */
public final class Spins {

    /** In nanoseconds, as for {@code Thread.onSpinWait}. */
    private static final long SHORTEST = 100_000;

    private static final long LONGEST = 100_000_000;

    /** A wait is as long as this part of those before, so that a loop which waits for an hour does not take one. */
    private static final long PART = 100;

    /** When the last wait ended, and how long it and those right before it took. */
    private long woke;

    private long spun;

    Spins() {}

    /** Called before the jump back of a loop that {@linkplain IdleLoops.Kind#WAITS waits}. */
    public static void waits(boolean taken) {
        if (taken && Thread.currentThread() instanceof WorldThread thread)
            thread.spins().await(WorldThread.world());
    }

    /** The same for one that is {@linkplain IdleLoops.Kind#BLIND blind}. */
    public static void blind(boolean taken) {
        if (taken) Leaks.refuse("a loop that waits for a field and may never see it change (make the field volatile)");
    }

    /** @param jump the opcode; one that compares with 0 is given that for {@code other} */
    public static boolean isTaken(int one, int other, int jump) {
        // both kinds come in the same order, six of each
        return switch ((jump - Opcode.IFEQ.bytecode()) % 6) {
            case 0 -> one == other;
            case 1 -> one != other;
            case 2 -> one < other;
            case 3 -> one >= other;
            case 4 -> one > other;
            default -> one <= other;
        };
    }

    /** @param jump the opcode; one that compares with null is given that for {@code other} */
    public static boolean isTaken(@Nullable Object one, @Nullable Object other, int jump) {
        return (one == other) == (jump == Opcode.IFNULL.bytecode() || jump == Opcode.IF_ACMPEQ.bytecode());
    }

    private void await(Surroundings here) {
        if (here.glance() != woke) spun = 0;
        long nanos = Math.clamp(spun / PART, SHORTEST, LONGEST);
        here.await(() -> false, nanos);
        spun += nanos;
        woke = here.glance();
    }
}
