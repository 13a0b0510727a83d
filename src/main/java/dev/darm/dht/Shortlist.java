package dev.darm.dht;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** The few numbers with the highest scores among those offered, the best first; of equal scores the earlier stays. */
final class Shortlist {

    private final int[] numbers;
    private final float[] scores;
    private int size;

    Shortlist(int most) {
        this.numbers = new int[most];
        this.scores = new float[most];
    }

    boolean wants(float score) {
        return size < scores.length || score > scores[size - 1];
    }

    /** Whether a number with just that score is {@code such}. */
    boolean has(float score, IntPredicate such) {
        for (int at = size - 1; at >= 0 && scores[at] <= score; at--)
            if (scores[at] == score && such.test(numbers[at])) return true;
        return false;
    }

    void offer(int number, float score) {
        if (!wants(score)) return;
        int at = size < scores.length ? size++ : size - 1;
        for (; at > 0 && scores[at - 1] < score; at--) {
            scores[at] = scores[at - 1];
            numbers[at] = numbers[at - 1];
        }
        scores[at] = score;
        numbers[at] = number;
    }

    int[] numbers() {
        return Arrays.copyOf(numbers, size);
    }
}
