package dev.darm.memory.replay;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.time.Duration;

/**
 * {@code darm.memory.replay}: when a node replays, and how much.
 *
 * @param idleBelow the share of its machine's processors below which a node idles, 0 to 1; at 0 it never replays
 * @param idleFor how long it must have idled
 * @param every the least time between two cycles
 * @param budget after which a cycle ends, whatever is left of it
 * @param fresh claims of short-term memory in a cycle
 * @param old entries of long-term memory in a cycle
 */
public record ReplaySettings(double idleBelow, Duration idleFor, Duration every, Duration budget, int fresh, int old) {

    /** Reads the keys below {@code darm}. */
    public static ReplaySettings of(Config darm) {
        Checked keys = Checked.section(darm, "memory").section("replay");
        Duration second = Duration.ofSeconds(1);
        return new ReplaySettings(
                keys.fraction("idle-below"),
                keys.duration("idle-for", second, Duration.ofHours(1)),
                keys.duration("every", second, Duration.ofDays(1)),
                keys.duration("budget", Duration.ofMillis(1), Duration.ofMinutes(1)),
                keys.integer("fresh", 1, 1_000),
                keys.integer("old", 1, 1_000));
    }
}
