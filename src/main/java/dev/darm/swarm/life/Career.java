package dev.darm.swarm.life;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;

/**
 * The record of what an agent has done. Its colony keeps it, not the agent.
 *
 * @param fitness its mean reward, 0 to 1, in which old rewards fade
 * @param judged the rewards that it has had
 * @param counter the questions that it answered since its birth or its last division
 * @param children its divisions so far
 * @param usedAt the age of its colony, in seconds, when it was last asked
 * @param niche the topic of most of its good answers; empty before the first
 * @param lead by how many answers that topic leads (the majority vote of Boyer and Moore)
 */
public record Career(double fitness, long judged, long counter, int children, long usedAt, String niche, int lead)
        implements Canonical {

    /** The fitness of an agent of which nothing is known. */
    public static final double UNKNOWN_FITNESS = 0.5;

    /** The fitness with which an agent is born counts as so many rewards. */
    private static final int INHERITED_REWARDS = 20;

    /** So that a niche can change. */
    private static final int LONGEST_LEAD = 32;

    /** Counts stay here, so that one more is always a count too. */
    private static final long HIGHEST_COUNT = 1L << 60;

    /** In characters. */
    public static final int LONGEST_NICHE = 200;

    public Career {
        judged = Math.min(judged, HIGHEST_COUNT);
        counter = Math.min(counter, HIGHEST_COUNT);
        if (niche.length() > LONGEST_NICHE)
            throw new IllegalArgumentException(
                    "a niche of " + niche.length() + " characters; expected at most " + LONGEST_NICHE);
        if (!(fitness >= 0 && fitness <= 1))
            throw new IllegalArgumentException("a fitness of " + fitness + "; expected 0 to 1");
        if (judged < 0 || counter < 0 || children < 0 || usedAt < 0 || lead < 0)
            throw new IllegalArgumentException("a count in an agent's record is below 0");
    }

    /** That of an agent which has done nothing yet. */
    public static Career newborn(double fitness) {
        return new Career(fitness, 0, 0, 0, 0, "", 0);
    }

    public static Career read(ByteReader from) {
        return from.valid(() -> new Career(
                from.f64(),
                from.i64(),
                from.i64(),
                from.i32(),
                from.i64(),
                from.text().intern(),
                from.i32()));
    }

    @Override
    public void write(ByteWriter to) {
        to.f64(fitness)
                .i64(judged)
                .i64(counter)
                .i32(children)
                .i64(usedAt)
                .text(niche)
                .i32(lead);
    }

    Career arrived(long age) {
        return new Career(fitness, judged, counter, children, age, niche, lead);
    }

    Career divided() {
        return new Career(fitness, judged, 0, children + 1, usedAt, niche, lead);
    }

    /** After a reward of 0 to 1: a plain mean while the agent is young, then an exponential one. */
    Career rewarded(double reward, String topic, int decay) {
        double next = fitness + (reward - fitness) / Math.min(decay, judged + 1 + INHERITED_REWARDS);
        if (reward < 1) return new Career(next, judged + 1, counter, children, usedAt, niche, lead);
        String leading = lead == 0 ? topic : niche;
        int by = leading.equals(topic) ? Math.min(LONGEST_LEAD - 1, lead) + 1 : lead - 1;
        return new Career(next, judged + 1, counter, children, usedAt, leading, by);
    }
}
