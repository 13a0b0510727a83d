package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SaidAt;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * A time of the past for which memory is asked. A claim has two times (Snodgrass and Ahn 1985): the one at which its source says it, its valid time, and
 * the one at which the heads agreed on it, its recorded time.
 *
 * @param kind which of the two counts
 * @param zone in which sources are taken to tell their times
 */
public record PointInTime(Kind kind, Instant time, ZoneId zone) {

    /** The two ways to ask for the past. */
    public enum Kind {
        /** The truth of then, by all that is known now: the date of a note or message counts, and the recorded time where there is none. */
        AS_OF,
        /** The word of long-term memory then, whatever was learned later of that time. */
        KNOWN_AT
    }

    /** Whether a claim of short-term memory under {@code heading} counts: only its source can tell its time. */
    boolean admits(String heading) {
        return kind == Kind.AS_OF && said(heading).filter(this::isPast).isPresent();
    }

    /** @param winner the entry that superseded it, where one did and is known */
    boolean admits(LongTermEntry entry, Optional<LongTermEntry> winner) {
        Optional<Instant> said = kind == Kind.AS_OF ? said(entry.heading()) : Optional.empty();
        if (said.isEmpty()) return entry.heldAt(time);
        boolean lostToLater = entry.standing() == Standing.SUPERSEDED
                && winner.flatMap(other -> said(other.heading()))
                        .filter(later -> !isPast(later))
                        .isPresent();
        return isPast(said.get()) && (entry.standing().holds() || entry.heldAt(time) || lostToLater);
    }

    private boolean isPast(Instant other) {
        return !other.isAfter(time);
    }

    private Optional<Instant> said(String heading) {
        return SaidAt.of(heading).flatMap(said -> said.in(zone));
    }
}
