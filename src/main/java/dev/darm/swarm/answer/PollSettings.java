package dev.darm.swarm.answer;

import java.time.Duration;

/**
 * The way in which a node has questions answered; {@code reference/swarm.conf} explains each.
 *
 * @param nodes that are polled
 * @param agents that answer, on all of them together
 * @param candidates that are drawn for each of their seats
 * @param responses that are read from the DHT
 * @param networkWeight of an agent's own response in its choice, where the similarity of the words has 1
 * @param deadline for the whole answer
 * @param awaitingFeedback answers that are kept for it
 * @param remember whether questions and their answers go into the DHT
 */
public record PollSettings(
        int nodes,
        int agents,
        int candidates,
        int responses,
        double networkWeight,
        Duration deadline,
        int awaitingFeedback,
        boolean remember) {

    /** On one panel. */
    public static final int MOST_AGENTS = 256;
}
