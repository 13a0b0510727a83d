package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.knowledge.Skepticism;
import java.time.Instant;
import java.util.List;

/**
 * The trace of one question in an agent's episodic buffer, also of one that got no answer (DARM-ANN 6.0 §3.2, §9.4). It goes no further: what an answer says stands in memory
 * already, and would only be a second voice for its source.
 *
 * @param id of its answer
 * @param course the reasoning
 * @param output the claims that the answer rests on, or the hash of what a team has written; none for an abstention
 * @param reward of the answer, as far as it is known
 * @param salience 0 to 1; the higher the more often the buffer has that question
 */
public record Episode(
        String id,
        Course course,
        List<Hash> output,
        double reward,
        Skepticism.Belief belief,
        Instant at,
        double salience) {

    Episode with(Course after, double earned) {
        return new Episode(id, after, output, earned, belief, at, salience);
    }
}
