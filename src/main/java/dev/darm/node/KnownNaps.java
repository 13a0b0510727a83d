package dev.darm.node;

import dev.darm.fabric.wake.WakeAddress;
import dev.darm.world.World;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The nodes that sleep, as this node has heard from themselves. Any thread may ask. */
final class KnownNaps {

    private final World world;

    /** Replaced and never changed. */
    private volatile SortedMap<String, Instant> ends = Collections.emptySortedMap();

    private volatile SortedMap<String, String> givenUp = Collections.emptySortedMap();

    KnownNaps(World world) {
        this.world = world;
    }

    /** From now on the nodes of {@code now} sleep, each until then, and those of {@code lost} did not wake, each for that reason. */
    void are(SortedMap<String, Instant> now, SortedMap<String, String> lost) {
        givenUp = Collections.unmodifiableSortedMap(new TreeMap<>(lost));
        ends = Collections.unmodifiableSortedMap(new TreeMap<>(now));
    }

    /** Each with the end of its nap, to the second. Who should have been back for as long as a machine may boot does not sleep, but is missing. */
    SortedMap<String, String> now() {
        Instant missing = world.now().minus(WakeAddress.BOOT);
        TreeMap<String, String> now = new TreeMap<>();
        ends.forEach((node, end) -> {
            if (end.isAfter(missing))
                now.put(node, end.truncatedTo(ChronoUnit.SECONDS).toString());
        });
        return now;
    }

    /** Those that this node has tried to wake in vain, each with the reason. */
    SortedMap<String, String> givenUp() {
        return givenUp;
    }
}
