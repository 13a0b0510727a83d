package dev.darm.branch;

import dev.darm.branch.record.MergeRule;

/** The branch in which every node records what its agents learn and are told. Each record is a set of hashes, which say nothing of what is forgotten. */
public final class AgentsBranch {

    public static final String NAME = "agents";

    /** The claims that were taken in, and those on which a good answer rested, and a bad one. */
    public static final int TAKEN_IN = MergeRule.SET.kind(0);

    public static final int APPROVED = MergeRule.SET.kind(1);
    public static final int DISAPPROVED = MergeRule.SET.kind(2);

    /** The hashes of what changed agents of the swarm. */
    public static final int SWARM = MergeRule.SET.kind(3);

    /** The passages of a word that an agent told this node. The hash of one covers the agent's name, project and session. */
    public static final int TOLD = MergeRule.SET.kind(4);

    /** The SHA-256 of the name of a source that this node was asked to withdraw. */
    public static final int WITHDRAWN = MergeRule.SET.kind(5);

    private AgentsBranch() {}
}
