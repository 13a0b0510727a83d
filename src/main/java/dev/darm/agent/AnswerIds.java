package dev.darm.agent;

import dev.darm.codec.Hash;
import java.time.Instant;

/**
 * The ids of one agent's answers: its name and a number in base 36, such as {@code node-1-a0-k3f9xq}. The numbers begin elsewhere with each start, so that a
 * thumb for an answer of before does not fall on a new one.
 */
final class AnswerIds {

    private static final int BASE = 36;
    private static final long SIX_DIGITS = 60_466_176;

    private final String agent;
    private long next;

    AnswerIds(String agent, Instant start) {
        this.agent = agent;
        this.next = SIX_DIGITS + Math.floorMod(Hash.of(agent + start).prefix(), (BASE - 2) * SIX_DIGITS);
    }

    String next() {
        return agent + "-" + Long.toString(next++, BASE);
    }
}
