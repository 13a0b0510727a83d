package dev.darm.memory.longterm;

import dev.darm.memory.knowledge.CommitStages;
import dev.darm.memory.knowledge.Contradiction;
import java.time.Duration;

/**
 * The rules of the chain by which heads agree on memory, and long-term memory is folded from the blocks; equal on all nodes.
 *
 * @param tau τ_c in basis points, 5001 to 10000: the share of the heads that must agree
 * @param highStakes the claims that need a larger share
 * @param minIndependent least independent origins of the evidence for a claim
 * @param ballotWindow blocks above its nomination's height within which a record has an effect
 * @param contestVotes evidence-votes that decide a contest
 * @param contestPeriod after which a contest is decided without them
 * @param breaksTies whether a tie goes to a challenger whose document is newer, or is the only one
 * @param keepsTiesOfAgents whether a tie in which only agents say both sides stays contested
 * @param countsSources whether a source is one evidence-vote, however many heads have read it and however often it says so
 * @param closesSplitVotes whether a head may end its own nomination by a record in which nothing passes
 * @param stages the last two of the validity suite
 * @param growth after which corpus statistics are learned anew
 * @param contradiction when two claims cannot both be true
 */
public record MemoryRules(
        int tau,
        HighStakes highStakes,
        int minIndependent,
        long ballotWindow,
        int contestVotes,
        Duration contestPeriod,
        boolean breaksTies,
        boolean keepsTiesOfAgents,
        boolean countsSources,
        boolean closesSplitVotes,
        CommitStages stages,
        Growth growth,
        Contradiction contradiction) {}
