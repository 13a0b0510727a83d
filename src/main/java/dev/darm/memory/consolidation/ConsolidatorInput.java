package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import java.util.List;
import java.util.Set;

/** An event for a {@link ConsolidatorCore}: from other heads, by this node's actors, by its own timers. */
public sealed interface ConsolidatorInput {

    /** It is time to look for claims to nominate. */
    record Tick() implements ConsolidatorInput {}

    /** Claims that may be nominated, and a fresh 32-byte salt for each. */
    record Eligible(List<Nominee> candidates, List<Hash> salts) implements ConsolidatorInput {
        public Eligible {
            candidates = List.copyOf(candidates);
            salts = List.copyOf(salts);
            if (salts.size() < candidates.size()) throw new IllegalArgumentException("a salt for each candidate");
        }
    }

    /** Documents no longer say these claims. */
    record Retract(List<ClaimBody> bodies) implements ConsolidatorInput {}

    /** Long-term memory has the claims of these retractions (hashes of their bodies), but not their sources. */
    record NothingToRetract(List<Hash> bodies) implements ConsolidatorInput {}

    /** A tombstone named this claim. */
    record Forgotten(Hash claimId) implements ConsolidatorInput {}

    /** Long-term memory does not have the claims of these retractions; they may still be on their way. */
    record NotPromotedYet(List<Hash> bodies) implements ConsolidatorInput {}

    /** A head nominates; the openings are in the order of the items. */
    record Nominated(Nomination nomination, List<Disclosure> disclosures) implements ConsolidatorInput {}

    /** This head has looked into a nomination, and the bodies of what it found grounded are durable here. */
    record Judged(Hash nomination, Hash lineage, List<Finding> findings) implements ConsolidatorInput {}

    /** This head could not look into a nomination; it will when the nomination is repeated. */
    record JudgingFailed(Hash nomination, String why) implements ConsolidatorInput {}

    record BallotArrived(Ballot ballot) implements ConsolidatorInput {}

    /** Long-term memory here has applied a record, from a block at {@code height}, with the items {@code inEffect}. */
    record RecordSeen(Hash nomination, long height, List<Integer> inEffect) implements ConsolidatorInput {}

    /** Long-term memory here has applied the chain to {@code applied}; {@code caughtUp} is all that the validator has. */
    record ChainAt(long applied, boolean caughtUp) implements ConsolidatorInput {}

    /** These heads decide from now on. */
    record HeadsAre(ValidatorSet heads) implements ConsolidatorInput {}

    /** The chain has these rules from the next block on. */
    record RulesAre(MemoryRules rules) implements ConsolidatorInput {}

    /** These nodes have come into reach, or have started anew. */
    record Met(Set<String> nodes) implements ConsolidatorInput {}

    /** @param doublings of the pause that follows */
    record Rebroadcast(Hash nomination, int doublings) implements ConsolidatorInput {}

    record VotingOver(Hash nomination) implements ConsolidatorInput {}

    record Resubmit(Hash nomination) implements ConsolidatorInput {}
}
