package dev.darm.model;

import dev.darm.codec.SplitMix64;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.Base64;
import java.util.List;

/**
 * The probability that one model answers a question well: a logistic regression over the question's form, its hashed words and their {@link WordVectors}, learned outcome by outcome with AdaGrad
 * (Duchi et al. 2011). It goes by a mean of its weights over time (Shamir and Zhang 2013): the latest ones are off by as much as two models differ. Not safe for threads.
 */
final class Classifier {

    private static final int FORM = 5;

    /** The features of form and words; those of meaning follow. */
    private static final int HASHED = 1_024;

    private static final int DIMENSIONS = HASHED + WordVectors.DIMENSIONS;
    private static final int MOST_CHARS = 1_500;

    /** Chosen. */
    private static final double RATE = 0.3;

    /** A model of which nothing is known is given its chance, the less the harder the question is said to be. */
    private static final float FIRST_BIAS = 1;

    private static final float FIRST_DIFFICULTY = -4;

    /** A gate is taken to see every failure until so many have been counted that it did not. Chosen. */
    private static final int FIRST_REFUSED = 4;

    /** The mean rests on about the latest one in so many outcomes. */
    private static final double RECENT = 4;

    /** Where its text ends as the first builds wrote it, as later ones did, and now: each has only added to it. */
    private static final int FIRST_BYTES = Long.BYTES + 2 * HASHED * Float.BYTES;

    private static final int LATER_BYTES = FIRST_BYTES + 2 * Long.BYTES + HASHED * Float.BYTES;
    private static final int BYTES = LATER_BYTES + 3 * WordVectors.DIMENSIONS * Float.BYTES;

    private final float[] weights = new float[DIMENSIONS];
    private final float[] squares = new float[DIMENSIONS];
    private final float[] means = new float[DIMENSIONS];
    private long outcomes;
    private long refused;
    private long wrong;

    Classifier() {
        means[0] = weights[0] = FIRST_BIAS;
        means[1] = weights[1] = FIRST_DIFFICULTY;
    }

    /** φ(x), in time that the length of the question does not raise beyond {@value #MOST_CHARS} characters. */
    static float[] features(String question, double difficulty) {
        float[] features = new float[DIMENSIONS];
        int end = Math.min(MOST_CHARS, question.length());
        int words = 0;
        int digits = 0;
        int signs = 0;
        int hash = 0;
        for (int at = 0; at <= end; at++) {
            char c = at < end ? question.charAt(at) : ' ';
            if (Character.isLetterOrDigit(c)) {
                boolean digit = Character.isDigit(c);
                if (digit) digits++;
                hash = 31 * hash + (digit ? '0' : Character.toLowerCase(c));
                continue;
            }
            if (!Character.isWhitespace(c)) signs++;
            if (hash != 0) {
                int place = FORM + Math.floorMod(SplitMix64.at(hash, 1), HASHED - FORM);
                if (features[place] == 0) words++;
                features[place] = 1;
            }
            hash = 0;
        }
        float length = (float) Math.sqrt(Math.max(1, words));
        for (int at = FORM; at < HASHED; at++) features[at] /= length;
        System.arraycopy(WordVectors.of(question, end), 0, features, HASHED, WordVectors.DIMENSIONS);
        features[0] = 1;
        features[1] = (float) (difficulty - ModelRequest.USUAL);
        features[2] = (float) (StrictMath.log1p(question.length()) / 5 - 1);
        features[3] = (float) (StrictMath.log1p(digits) / 4);
        features[4] = (float) (StrictMath.log1p(signs) / 4);
        return features;
    }

    /** 0 to 1. */
    double likely(float[] features) {
        return likely(means, features);
    }

    private static double likely(float[] weights, float[] features) {
        double sum = 0;
        for (int at = 0; at < DIMENSIONS; at++) sum += weights[at] * features[at];
        return 1 / (1 + StrictMath.exp(-sum));
    }

    /** The share of all its answers that were good, whatever the question; one half while it has given none. */
    double usually() {
        return (1.0 + outcomes - refused - wrong) / (2 + outcomes);
    }

    /** The share of its failures that the gate sees, above 0 and up to 1. */
    double caught() {
        return (double) (FIRST_REFUSED + refused) / (FIRST_REFUSED + refused + wrong);
    }

    void learn(float[] features, Outcome outcome) {
        if (outcome == Outcome.REFUSED) refused++;
        if (outcome == Outcome.WRONG) wrong++;
        step(features, (outcome == Outcome.GOOD ? 1 : 0) - likely(weights, features));
        outcomes++;
    }

    /** An answer that was learned as good was wrong: the two errors differ by one, whatever was expected. */
    void overturn(float[] features) {
        if (refused + wrong == outcomes) {
            learn(features, Outcome.WRONG);
            return;
        }
        wrong++;
        step(features, -1);
    }

    private void step(float[] features, double error) {
        for (int at = 0; at < DIMENSIONS; at++) {
            if (features[at] == 0) continue;
            double gradient = error * features[at];
            squares[at] += (float) (gradient * gradient);
            weights[at] += (float) (RATE * gradient / Math.sqrt(0.1 + squares[at]));
        }
        double share = RECENT / (RECENT + outcomes);
        for (int at = 0; at < DIMENSIONS; at++) means[at] += (float) (share * (weights[at] - means[at]));
    }

    long outcomes() {
        return outcomes;
    }

    /** All that it has learned, in some 17 kB. */
    String text() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(outcomes);
        bytes.asFloatBuffer().put(weights, 0, HASHED).put(squares, 0, HASHED);
        FloatBuffer rest = bytes.position(FIRST_BYTES)
                .putLong(refused)
                .putLong(wrong)
                .asFloatBuffer()
                .put(means, 0, HASHED);
        for (float[] values : List.of(weights, squares, means)) rest.put(values, HASHED, WordVectors.DIMENSIONS);
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    /** Throws {@link IllegalArgumentException} for what {@link #text} has not written. */
    static Classifier of(String text) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        if (!List.of(FIRST_BYTES, LATER_BYTES, BYTES).contains(bytes.remaining()))
            throw new IllegalArgumentException("no weights of a router");
        Classifier read = new Classifier();
        read.outcomes = bytes.getLong();
        bytes.asFloatBuffer().get(read.weights, 0, HASHED).get(read.squares, 0, HASHED);
        System.arraycopy(read.weights, 0, read.means, 0, DIMENSIONS);
        if (bytes.position(FIRST_BYTES).hasRemaining()) {
            read.refused = bytes.getLong();
            read.wrong = bytes.getLong();
            bytes.asFloatBuffer().get(read.means, 0, HASHED);
        }
        if (bytes.limit() == BYTES) {
            FloatBuffer rest = bytes.position(LATER_BYTES).asFloatBuffer();
            for (float[] values : List.of(read.weights, read.squares, read.means))
                rest.get(values, HASHED, WordVectors.DIMENSIONS);
        }
        if (read.refused < 0 || read.wrong < 0 || read.refused > read.outcomes - read.wrong)
            throw new IllegalArgumentException("the router has more failures than outcomes, or fewer than none");
        for (int at = 0; at < DIMENSIONS; at++)
            if (!Float.isFinite(read.weights[at]) || !Float.isFinite(read.means[at]) || !(read.squares[at] >= 0))
                throw new IllegalArgumentException("a weight of the router is no number");
        return read;
    }
}
