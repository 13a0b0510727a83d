package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.Nomination;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The record by which a proposer ends a nomination of which nothing has passed, so that the heads who said YES are free to agree to the opposite (decision
 * 0048). Only the first record of a nomination has an effect, so their ballots can never count afterwards.
 *
 * <p>It has one ballot, the proposer's, with a mark in the place of a lineage. So nobody else can make one from the ballots that it has seen.
 */
final class Closing {
    private static final Hash MARK =
            Hash.ofBytes("darm-closing-of-a-nomination-001".getBytes(StandardCharsets.US_ASCII));

    private Closing() {}

    /** @param at to the millisecond, and not before the nomination */
    static ConsolidationRecord of(Nomination nomination, HeadIdentity proposer, Instant at) {
        List<ItemVote> none =
                Collections.nCopies(nomination.items().size(), ItemVote.abstain(ItemVote.Reason.UNAVAILABLE));
        return new ConsolidationRecord(
                nomination,
                List.of(Ballot.sign(proposer.chainId(), nomination.id(), MARK, none, proposer.key())),
                List.of(),
                at);
    }

    /** Whether {@code record} has that form; its signature is checked as any ballot's is. */
    static boolean is(ConsolidationRecord record) {
        return record.ballots().size() == 1
                && record.ballots()
                        .getFirst()
                        .voter()
                        .equals(record.nomination().key())
                && record.ballots().getFirst().lineage().equals(MARK);
    }

    /**
     * Whether some heads, and too few, are bound to a claim. One that lacks only further origins is nominated again and again, and not worth a block each
     * time.
     */
    static boolean isWanted(Nomination nomination, Collection<Ballot> cast, Quorum quorum) {
        return binding(nomination).anyMatch(item -> {
            int yes = Quorum.Tally.of(item, cast).yes();
            return yes > 0 && yes < quorum.neededFor(nomination.items().get(item));
        });
    }

    /** Whether one is not wanted by these ballots, and may be by those that are missing: refusals come first, for they store nothing. */
    static boolean awaitsBallots(Nomination nomination, Collection<Ballot> cast, Quorum quorum) {
        return cast.size() < quorum.electorate().size()
                && binding(nomination).findAny().isPresent()
                && !isWanted(nomination, cast, quorum);
    }

    /** The items on which a YES binds its head. */
    private static IntStream binding(Nomination nomination) {
        return IntStream.range(0, nomination.items().size())
                .filter(item -> nomination.items().get(item).kind().entersMemory());
    }
}
