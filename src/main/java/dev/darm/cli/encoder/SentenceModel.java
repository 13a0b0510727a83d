package dev.darm.cli.encoder;

import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.encoding.WordPieces;
import java.io.IOException;

/**
 * The sentence encoder, on all-MiniLM-L6-v2: sentences that mean the same
 * get vectors that point the same way, whatever their words. It reads {@value #MOST_PIECES} word pieces at once; the vector
 * of a longer text is the mean of its stretches, each weighing as much as it is long.
 */
final class SentenceModel implements AutoCloseable {

    static final String NAME = EncodingSettings.SENTENCE_MODEL;
    static final int DIMENSIONS = Bert.DIMENSIONS;

    /** Beside the two marks that begin and end a stretch: longer ones the model never saw when it learned. */
    static final int MOST_PIECES = 126;

    private final Bert model;
    private final WordPieces wordPieces;
    private final long begin;
    private final long end;

    SentenceModel(Bert model, WordPieces wordPieces) {
        this.model = model;
        this.wordPieces = wordPieces;
        this.begin = wordPieces.id("[CLS]");
        this.end = wordPieces.id("[SEP]");
    }

    /** The vector of {@code text}, of length 1; zero for a text without a word. */
    float[] encode(String text) throws IOException {
        double[] sum = new double[DIMENSIONS];
        for (int[] stretch : Stretches.of(wordPieces.of(text), MOST_PIECES)) {
            float[] vector = unit(read(stretch));
            for (int i = 0; i < DIMENSIONS; i++) sum[i] += (double) vector[i] * stretch.length;
        }
        return unit(sum);
    }

    /** The sum of what the model says of each piece. */
    private double[] read(int[] stretch) throws IOException {
        long[] pieces = new long[stretch.length + 2];
        pieces[0] = begin;
        for (int i = 0; i < stretch.length; i++) pieces[i + 1] = stretch[i];
        pieces[pieces.length - 1] = end;
        double[] sum = new double[DIMENSIONS];
        for (float[] piece : model.read(pieces)) for (int i = 0; i < DIMENSIONS; i++) sum[i] += piece[i];
        return sum;
    }

    private static float[] unit(double[] sum) {
        double square = 0;
        for (double value : sum) square += value * value;
        float[] vector = new float[sum.length];
        if (square > 0) for (int i = 0; i < sum.length; i++) vector[i] = (float) (sum[i] / Math.sqrt(square));
        return vector;
    }

    @Override
    public void close() throws IOException {
        model.close();
    }
}
