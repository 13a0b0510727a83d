package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.Nomination;
import java.util.List;
import java.util.Set;

/** A message of a {@link ConsolidatorCore} to other heads, or a task for this node's actors. */
public sealed interface ConsolidatorOutput {

    /** To a head: judge this. */
    record Nominate(Nomination nomination, List<Disclosure> disclosures) implements ConsolidatorOutput {}

    /** To a proposer: this head's votes. */
    record Cast(Ballot ballot) implements ConsolidatorOutput {}

    /** Find at most {@code max} claims to nominate beside those that are {@code resting}, and what long-term memory says of these retractions. */
    record FindEligible(int max, Set<Hash> resting, List<ClaimBody> retractions) implements ConsolidatorOutput {}

    /** Fetch the passages, re-read them, ask the knowledge graph, keep the bodies; answer {@link ConsolidatorInput.Judged}. */
    record Judge(Nomination nomination, List<Disclosure> disclosures) implements ConsolidatorOutput {}

    /** Give this record to the validator. */
    record Submit(ConsolidationRecord record) implements ConsolidatorOutput {}

    /** Tell short-term memory how these claims stand. */
    record Mark(Standing standing, List<Hash> claimIds) implements ConsolidatorOutput {}

    /** A nomination or ballot was refused; for the log. */
    record Refused(String from, String why) implements ConsolidatorOutput {}

    /** A ballot came a second time, or when its vote was over; honest heads cause that too. */
    record PassedOver() implements ConsolidatorOutput {}

    /** How a claim of short-term memory stands in consolidation (the seed's CDCP states). */
    enum Standing {
        /** Heads are voting on it. */
        VOTING,
        /** It may be nominated again. */
        PENDING,
        /** A quorum said NO. */
        REJECTED
    }
}
