package dev.darm.node;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Optional;

/**
 * Has the old objects of the process collected when there may be much garbage among them, and gives back what work left behind once the node has come to rest. The serial collector of JDK 25
 * lets them grow to the largest heap first, so that a node with 40 MB to keep would end up with as much as its machine allows.
 */
final class HeapKeeper {

    /** Bytes that old objects may take beyond half as much again as was left of them after the last collection. */
    private static final long GROWTH = 24 << 20;

    /** Bytes of new objects from one look to the next below which a node rests: gossip and heartbeats make less. */
    private static final long QUIET = 4 << 20;

    private static final int QUIET_LOOKS = 3;

    /** Work is worth a collection when it has made this many times as many bytes as were left, which keeps the pauses to a small part of its time. */
    private static final int WORK = 4;

    /** Bytes of old objects below which a collection is short, and what it gives back of the new ones' room counts. */
    private static final long SMALL = 100 << 20;

    /** Above that, garbage must be able to be one in so many bytes. */
    private static final int SHARE = 16;

    /** The old objects; empty under a collector that cares for them itself. */
    private final Optional<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getName().equals("Tenured Gen"))
            .findFirst();

    private final Runnable atRest;
    private long made;
    private long worked;
    private int quietLooks;

    /** @param atRest lets go of what only work needs, before the collection of a node that has come to rest */
    HeapKeeper(Runnable atRest) {
        this.atRest = atRest;
    }

    /** Collects when it is time; called every second, or less often. */
    void look() {
        if (old.isEmpty()) return;
        MemoryUsage after = old.get().getCollectionUsage();
        long left = after == null ? 0 : after.getUsed();
        long all = ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
                ? threads.getTotalThreadAllocatedBytes()
                : 0;
        long used = old.get().getUsage().getUsed();
        boolean rests = cameToRest(all, left) && isWorthAPause(used, left);
        if (rests) atRest.run();
        if (rests || isMuch(used, left)) System.gc();
    }

    /** Whether a node at rest gains enough by a collection. Questions leave hardly anything among the old objects, and one of 600 MB stops the node for seconds. */
    static boolean isWorthAPause(long used, long left) {
        return left < SMALL || used - left > left / SHARE;
    }

    /**
     * Whether the node has worked much and rests now; true once for that work.
     *
     * @param all bytes of all objects that the process has ever made
     * @param left after the last collection, in bytes
     */
    boolean cameToRest(long all, long left) {
        long since = all - made;
        made = all;
        quietLooks = since < QUIET ? quietLooks + 1 : 0;
        if (quietLooks == 0) worked += since;
        if (quietLooks != QUIET_LOOKS || worked <= WORK * left) return false;
        worked = 0;
        return true;
    }

    /**
     * Whether garbage may be much of {@code used}.
     *
     * @param left after the last collection, in bytes; 0 when there was none
     */
    static boolean isMuch(long used, long left) {
        return used > left + left / 2 + GROWTH;
    }
}
