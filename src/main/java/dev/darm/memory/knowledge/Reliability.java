package dev.darm.memory.knowledge;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A reliability diagram: how often answers were right, by tenths of the confidence that they were given. Beyond {@value #REMEMBERED} outcomes the older ones count
 * half, so that it follows a memory that changes.
 */
public record Reliability(List<Bin> bins) implements Canonical {

    private static final int BINS = 10;
    private static final int REMEMBERED = 2_000;

    /** With fewer outcomes nothing is concluded. Chosen. */
    public static final int ENOUGH = 30;

    /** As how many outcomes it counts in each tenth that the confidence is right as it is. Chosen. */
    private static final double PRIOR = 3;

    public static final Reliability NONE = new Reliability(Collections.nCopies(BINS, new Bin(0, 0, 0)));

    /** Sums over the answers of one tenth: of one for each, of their confidence, and of one for each that was right. */
    public record Bin(double answers, double said, double right) {

        Bin plus(Bin other) {
            return new Bin(answers + other.answers, said + other.said, right + other.right);
        }

        Bin half() {
            return new Bin(answers / 2, said / 2, right / 2);
        }
    }

    public Reliability {
        if (bins.size() != BINS) throw new IllegalArgumentException("expected " + BINS + " bins, found " + bins.size());
        bins = List.copyOf(bins);
    }

    /** The same with one more answer of {@code confidence}, 0 to 1. */
    public Reliability with(double confidence, boolean right) {
        if (!(confidence >= 0 && confidence <= 1))
            throw new IllegalArgumentException("a confidence is 0 to 1, not " + confidence);
        List<Bin> next = new ArrayList<>(bins);
        if (outcomes() >= REMEMBERED) next.replaceAll(Bin::half);
        int at = Math.min(BINS - 1, (int) (confidence * BINS));
        next.set(at, next.get(at).plus(new Bin(1, confidence, right ? 1 : 0)));
        return new Reliability(next);
    }

    public double outcomes() {
        return bins.stream().mapToDouble(Bin::answers).sum();
    }

    /** The expected calibration error, 0 to 1: how far confidence and share of right answers lie apart, on average (Naeini et al. 2015). */
    public double error() {
        return outcomes() == 0
                ? 0
                : bins.stream()
                                .mapToDouble(bin -> Math.abs(bin.said - bin.right))
                                .sum()
                        / outcomes();
    }

    /** How likely an answer of {@code confidence} is right, by isotonic regression: 0 to 1, and never less for a higher confidence. */
    public double calibrated(double confidence) {
        if (outcomes() < ENOUGH) return confidence;
        List<Bin> pools = pools();
        Bin below = pools.getFirst();
        for (Bin above : pools) {
            double from = below.said / below.answers;
            double to = above.said / above.answers;
            if (confidence <= to) {
                double share = to > from ? (confidence - from) / (to - from) : 0;
                return (1 - share) * below.right / below.answers + share * above.right / above.answers;
            }
            below = above;
        }
        return below.right / below.answers;
    }

    /** The bins, with neighbours pooled wherever the higher one was right less often. */
    private List<Bin> pools() {
        List<Bin> pools = new ArrayList<>();
        for (int at = 0; at < BINS; at++) {
            double middle = PRIOR * (at + 0.5) / BINS;
            Bin pool = bins.get(at).plus(new Bin(PRIOR, middle, middle));
            while (!pools.isEmpty() && pools.getLast().right / pools.getLast().answers > pool.right / pool.answers)
                pool = pool.plus(pools.removeLast());
            pools.add(pool);
        }
        return pools;
    }

    public static Reliability read(ByteReader from) {
        List<Bin> bins = from.list(one -> new Bin(number(one), number(one), number(one)));
        return from.valid(() -> new Reliability(bins));
    }

    private static double number(ByteReader from) {
        double sum = from.f64();
        if (!(sum >= 0 && sum <= 2 * REMEMBERED)) throw from.malformed("no sum of outcomes: " + sum);
        return sum;
    }

    @Override
    public void write(ByteWriter to) {
        to.list(bins, (one, bin) -> one.f64(bin.answers).f64(bin.said).f64(bin.right));
    }
}
