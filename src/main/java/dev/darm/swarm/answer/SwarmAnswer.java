package dev.darm.swarm.answer;

import java.util.Locale;

/**
 * An answer of the swarm. No quorum has validated it.
 *
 * @param id for feedback
 * @param text empty when no stored response comes near the question, or users rejected all that do
 * @param heading above the sentence in its document; empty where there is none
 * @param similarity of its words to those of the question, 0 to 1
 * @param agreement the share of the agents' weight that chose it, 0 to 1; they are near relatives, so it tells little of whether it is right
 * @param agents how many answered in time
 * @param nodes on which these live
 * @param partial whether too few devices of the DHT answered, so that a better sentence or a vote against this one may be missing
 */
public record SwarmAnswer(
        String id,
        String text,
        String topic,
        String heading,
        double similarity,
        double agreement,
        int agents,
        int nodes,
        double latencyMs,
        boolean partial) {

    static String id(String node, long number) {
        return node + "-s" + Long.toString(number, Character.MAX_RADIX).toUpperCase(Locale.ROOT);
    }

    /** The node that gave the answer with that id; empty when it is no such id. */
    public static String nodeOf(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf("-s")));
    }
}
