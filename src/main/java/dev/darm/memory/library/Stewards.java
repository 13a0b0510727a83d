package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The choice of a version's steward, who studies it: its first custodian, heads before others, that is in reach or has not been out of reach for long. */
final class Stewards {

    /** How long a steward may be out of reach before the next custodian studies the version. */
    static final Duration TAKEOVER = Duration.ofSeconds(30);

    private final String self;
    private final KeptVersions versions;
    private final TreeMap<String, Deadline> absentUntil = new TreeMap<>();
    private int orphans;

    Stewards(String self, KeptVersions versions) {
        this.self = self;
        this.versions = versions;
    }

    void inReach(Set<String> nodes) {
        absentUntil.keySet().removeAll(nodes);
    }

    /** Whether a steward is out of reach, so that the choice may change with the time. */
    boolean isOneAway() {
        return !absentUntil.isEmpty();
    }

    /** How many versions this node will take over unless their steward comes back, at the last {@link #mine}. */
    int orphans() {
        return orphans;
    }

    /**
     * Those of {@code unstudied} of which this node is the steward.
     *
     * @param known whether it is known by now who keeps a version. A custodian that was asked to and never did is no steward then, and a head takes its place
     */
    List<Hash> mine(
            Collection<Hash> unstudied, Set<String> heads, Set<String> inReach, Predicate<Hash> known, Instant now) {
        List<Hash> mine = new ArrayList<>();
        orphans = 0;
        for (Hash content : unstudied) {
            Version version = versions.get(content);
            if (version == null) continue;
            List<String> custodians = MissingCopies.headsFirst(version.custodians(), heads);
            boolean replaces = known.test(content) && heads.contains(self);
            if (isMine(version, custodians, inReach, replaces, now)) mine.add(content);
            else if (custodians.stream().filter(inReach::contains).limit(1).anyMatch(self::equals)) orphans++;
        }
        return mine;
    }

    private boolean isMine(
            Version version, List<String> custodians, Set<String> inReach, boolean replaces, Instant now) {
        for (String custodian : custodians) {
            if (custodian.equals(self)) return true;
            if (inReach.contains(custodian)) {
                if (version.copies().contains(custodian) || !replaces) return false;
            } else if (!absentUntil
                    .computeIfAbsent(custodian, name -> Deadline.after(now, TAKEOVER))
                    .isOver(now)) return false;
        }
        return true;
    }
}
