package dev.darm.fabric;

import java.util.Collection;
import java.util.TreeSet;

/**
 * The most agents of teams that a whole fleet has at one time, N_max of DARM-ANN 3.0 §5.1. Each node has a fixed share of it, so the sum holds without a message, whichever
 * nodes are cut off from each other; the price is that none can use the share of one that rests.
 *
 * @param agents 1 or more
 */
public record AgentQuota(int agents) {

    /** The share of {@code node} among the {@code listed} nodes of its deployment; what does not come out even goes to the first by their names. */
    public int share(String node, Collection<String> listed) {
        TreeSet<String> all = new TreeSet<>(listed);
        all.add(node);
        return agents / all.size() + (all.headSet(node).size() < agents % all.size() ? 1 : 0);
    }
}
