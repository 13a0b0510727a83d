package dev.darm.swarm.life;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.time.Duration;

/**
 * The rules by which the agents of a swarm divide and end.
 *
 * @param threshold R: after so many questions an agent of mean fitness divides; 1 or more
 * @param fitnessDecay τ_f: a reward counts 1/e as much after so many further ones; 1 or more
 * @param selection s, 0 to 1: each percentage point of fitness above its colony's mean lets an agent divide 1 + s times as often. With 0 fitness
 *     decides neither who divides nor who gives way
 * @param unusedAfter an agent ends when its colony has run so long without asking it; a minute or more
 * @param quota the most agents in the swarm; 1 to 2^31 − 1
 */
public record LifeRules(long threshold, int fitnessDecay, double selection, Duration unusedAfter, long quota)
        implements Canonical {

    /** Bounds of the pace, so that a run of luck does not fill a colony. */
    private static final double FASTEST = 4;

    private static final double SLOWEST = 1.0 / 16;

    public LifeRules {
        if (threshold < 1
                || fitnessDecay < 1
                || !(selection >= 0 && selection <= 1)
                || unusedAfter.toMinutes() < 1
                || quota < 1
                || quota > Integer.MAX_VALUE)
            throw new IllegalArgumentException(
                    "rules out of range: threshold %d, fitness decay %d, selection %s, unused after %s, quota %d"
                            .formatted(threshold, fitnessDecay, selection, unusedAfter, quota));
    }

    public static LifeRules read(ByteReader from) {
        return from.valid(
                () -> new LifeRules(from.i64(), from.i32(), from.f64(), Duration.ofSeconds(from.i64()), from.i64()));
    }

    @Override
    public void write(ByteWriter to) {
        to.i64(threshold)
                .i32(fitnessDecay)
                .f64(selection)
                .i64(unusedAfter.toSeconds())
                .i64(quota);
    }

    /** The times as often as one of mean fitness that an agent divides: (1 + s)^(100 · (fitness − mean)), from 1/16 to 4. */
    double pace(double fitness, double mean) {
        return Math.clamp(StrictMath.pow(1 + selection, 100 * (fitness - mean)), SLOWEST, FASTEST);
    }

    /** Whether an agent that has answered {@code counter} questions is to divide. */
    boolean isDue(long counter, double fitness, double mean) {
        return counter * FASTEST >= threshold && counter * pace(fitness, mean) >= threshold;
    }
}
