package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A passed item in its place in the chain.
 *
 * @param place counted from 0 over the whole chain
 * @param confidence consolidated, in basis points
 * @param spread how far the YES scores lie apart, in basis points: the heads' disagreement
 * @param votes how many heads said YES
 * @param yes their votes on it, in the order of the voters' keys; of a contest's facts only, for they take much room
 * @param time of its block
 * @param nominatedAt by the proposer's clock
 * @param opening the body with its salt, once it is here
 * @param burial the tombstone that named it
 */
record Fact(
        long place,
        NominationItem item,
        int confidence,
        int spread,
        int votes,
        List<ItemVote> yes,
        long height,
        Instant time,
        Instant nominatedAt,
        Optional<Disclosure> opening,
        Optional<Burial> burial) {

    /** The block of a tombstone. */
    record Burial(long height, Instant time) {}

    static Fact of(
            long place, ConsolidationRecord record, ConsolidationRecord.Passed passed, long height, Instant time) {
        List<ItemVote> yes = record.ballots().stream()
                .map(ballot -> ballot.votes().get(passed.item()))
                .filter(vote -> vote.choice() == ItemVote.Choice.YES)
                .toList();
        NominationItem item = record.nomination().items().get(passed.item());
        boolean inContest = item.kind() == NominationItem.Kind.CHALLENGE || item.kind() == NominationItem.Kind.EVIDENCE;
        return new Fact(
                place,
                item,
                passed.confidence(),
                spread(yes),
                yes.size(),
                inContest ? yes : List.of(),
                height,
                time,
                record.nomination().time(),
                Optional.empty(),
                Optional.empty());
    }

    /** The same with its votes as {@link VoterWeights} has them. */
    Fact weighed(VoterWeights.Weighed scores) {
        return new Fact(
                place,
                item,
                scores.confidence(),
                scores.spread(),
                votes,
                yes,
                height,
                time,
                nominatedAt,
                opening,
                burial);
    }

    Fact with(Disclosure found) {
        return new Fact(
                place, item, confidence, spread, votes, yes, height, time, nominatedAt, Optional.of(found), burial);
    }

    /** Without its body, for good. */
    Fact buried(Burial tombstone) {
        return new Fact(
                place,
                item,
                confidence,
                spread,
                votes,
                yes,
                height,
                time,
                nominatedAt,
                Optional.empty(),
                Optional.of(tombstone));
    }

    /** When it was agreed on. The time of a block is that of the decision before it, which on a quiet chain is days earlier. */
    Instant recordedAt() {
        return nominatedAt.isAfter(time) ? nominatedAt : time;
    }

    Optional<ClaimBody> body() {
        return opening.map(Disclosure::body);
    }

    Optional<Hash> claimId() {
        return body().map(ClaimBody::claim).map(Claim::id);
    }

    private static int spread(List<ItemVote> yes) {
        int most = yes.stream().mapToInt(ItemVote::score).max().orElse(0);
        return most - yes.stream().mapToInt(ItemVote::score).min().orElse(0);
    }
}
