package dev.darm.memory.recall;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.ValidTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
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
        /** The truth of then, by all that is known now: the days that a sentence names count, else the date of its note or message, and the recorded time where there is none. */
        AS_OF,
        /** The word of long-term memory then, whatever was learned later of that time. */
        KNOWN_AT
    }

    /** Whether a claim of short-term memory counts: only it or its source can tell its time. */
    boolean admits(ExtractedClaim claim) {
        return kind == Kind.AS_OF
                && admits(
                        claim.claim(),
                        true,
                        said(claim.heading()).filter(this::isPast).isPresent());
    }

    /** {@code entry} without the places at which it was said again afterwards. */
    LongTermEntry seen(LongTermEntry entry) {
        if (entry.sources().size() == 1) return entry;
        List<Mention> until = entry.mentions().stream()
                .filter(one -> said(one.heading()).map(this::isPast).orElse(true))
                .toList();
        return until.isEmpty() ? entry : entry.saidAt(until);
    }

    /** @param winner the entry that superseded it, where one did and is known */
    boolean admits(LongTermEntry entry, Optional<LongTermEntry> winner) {
        boolean said = wasSaid(seen(entry), winner.map(this::seen));
        return kind == Kind.AS_OF ? admits(entry.claim(), entry.standing().holds(), said) : said;
    }

    /** A claim that names its days counts on those, whenever it was said, and on none before. After them it is history, and counts like any other. */
    private boolean admits(Claim claim, boolean holds, boolean said) {
        LocalDate day = LocalDate.ofInstant(time, zone);
        return ValidTime.of(claim.text())
                .map(stated -> holds && stated.surely().overlaps(ValidTime.of(day))
                        || said && !stated.first().isAfter(day))
                .orElse(said);
    }

    private boolean wasSaid(LongTermEntry entry, Optional<LongTermEntry> winner) {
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
