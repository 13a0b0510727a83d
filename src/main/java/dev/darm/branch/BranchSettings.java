package dev.darm.branch;

import com.typesafe.config.Config;
import dev.darm.branch.record.Segment;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The keys {@code darm.branch.*}; {@code reference/branch.conf} has the unit, the range and the reason of each.
 *
 * @param replicas who keeps a copy of every branch
 * @param nodes their names, when they are listed; empty otherwise
 * @param branches how many branches a node keeps
 * @param unsealed how many records of a branch may lie in memory before they are sealed although a replica lacks them
 * @param sync how replicas talk
 * @param maxDrift how far a record's time may be ahead of this node's clock
 * @param aloneAfter how long a node that starts waits for another replica before it writes
 * @param anchors how roots go into the chain
 */
public record BranchSettings(
        Replicas replicas,
        SortedSet<String> nodes,
        int branches,
        int unsealed,
        Sync.Settings sync,
        Duration maxDrift,
        Duration aloneAfter,
        Anchors.Settings anchors) {

    /** Who keeps a copy of every branch. */
    public enum Replicas {
        ALL,
        HEADS,
        NONE
    }

    /** The nodes that keep copies at most: this one and those that it waits for. */
    public static final int MAX_REPLICAS = Stability.MAX_REPLICAS + 1;

    private static final int TRIES = 3;
    private static final int ANSWERS = 64;

    public static BranchSettings of(Config darm) {
        Checked branch = Checked.section(darm, "branch");
        return new BranchSettings(
                branch.choice("replicas", Replicas.class),
                new TreeSet<>(branch.config().getStringList("nodes")),
                branch.integer("branches", 1, 10_000),
                branch.integer("unsealed", 4 * Segment.MAX_RECORDS, 100_000_000),
                new Sync.Settings(
                        duration(branch, "announce-every"),
                        duration(branch, "repeat-every"),
                        duration(branch, "timeout"),
                        TRIES,
                        ANSWERS),
                duration(branch, "max-drift"),
                duration(branch, "alone-after"),
                new Anchors.Settings(
                        duration(branch, "anchor.every"),
                        branch.whole("anchor.roots", 1, Long.MAX_VALUE),
                        branch.integer("anchor.in-flight", 1, 10_000),
                        branch.whole("anchor.queue", 1_024, 10_000_000_000L)));
    }

    private static Duration duration(Checked branch, String path) {
        return branch.duration(path, Duration.ofMillis(1), Duration.ofHours(24));
    }
}
