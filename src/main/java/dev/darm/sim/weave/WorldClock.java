package dev.darm.sim.weave;

import java.io.Serializable;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The system's clock. It tells the time of the world in which it is read, for a static one outlives its run; outside of all that of the world
 * that made it, or else the real one.
 */
final class WorldClock extends Clock implements Serializable {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable Surroundings made;
    private final @Nullable ZoneId zone;

    /** @param zone null for the machine's, which in a world is UTC */
    WorldClock(@Nullable Surroundings made, @Nullable ZoneId zone) {
        this.made = made;
        this.zone = zone;
    }

    private @Nullable Surroundings world() {
        Surroundings here = WorldThread.here();
        return here == null ? made : here;
    }

    @Override
    public ZoneId getZone() {
        if (zone != null) return zone;
        return world() == null ? ZoneId.systemDefault() : ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new WorldClock(made, other);
    }

    @Override
    public Instant instant() {
        Surroundings world = world();
        return world == null ? Instant.now() : Seam.instant(world);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WorldClock clock && Objects.equals(zone, clock.zone);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(zone);
    }
}
