package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The life of a claim as the chain tells it.
 *
 * @param entry as it stands now; empty when long-term memory does not have it
 * @param events in the order of the chain
 */
public record ClaimHistory(Optional<LongTermEntry> entry, List<Event> events) {

    public ClaimHistory {
        events = List.copyOf(events);
    }

    /**
     * An item on which a quorum agreed, about the claim or against it.
     *
     * @param height of its block
     * @param time at which it was agreed on
     * @param commitment by which the block names it
     * @param claim that the item makes: the claim itself, or the one that challenges it
     * @param sources that were named for it
     * @param against the claims that a challenge contradicts, as far as they are not forgotten
     */
    public record Event(
            long height,
            Instant time,
            NominationItem.Kind kind,
            Hash commitment,
            Claim claim,
            List<SourceRef> sources,
            List<Claim> against) {

        static Optional<Event> of(Fact fact, List<Claim> against) {
            return fact.body()
                    .map(body -> new Event(
                            fact.height(),
                            fact.recordedAt(),
                            fact.item().kind(),
                            fact.item().commitment(),
                            body.claim(),
                            body.sources(),
                            against));
        }
    }
}
