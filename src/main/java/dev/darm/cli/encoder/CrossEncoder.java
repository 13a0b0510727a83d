package dev.darm.cli.encoder;

import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.encoding.WordPieces;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The judge of whether a passage answers a question: a cross-encoder (Nogueira and Cho 2019), which reads both together and so sees what a
 * vector of each alone does not tell. It is e5-small-v2 with an {@link Adapter}, which {@code bench/train-cross-encoder.sh} makes.
 *
 * <p>It judges mostly by how well each word piece of the question is matched by one of the passage (late interaction, Khattab and Zaharia 2020).
 *
 * <p>With the adapter of {@code bench/train-second-reading.sh} it gives a second opinion, and with that of {@code bench/train-glosses.sh} it reads what was put into English word by word. With that of {@code bench/train-update-judge.sh}, it judges whether the passage updates a statement that stands in the place of the question.
 *
 * <p>The last line of a passage is what may answer; lines before it say where it stands, such as its headings.
 */
final class CrossEncoder implements AutoCloseable {

    /** Word pieces at most: of the question, of where the passage stands, and of the passage. */
    static final int MOST_QUESTION = 40;

    static final int MOST_PLACE = 48;
    static final int MOST_PASSAGE = 80;

    /** The same of a question with its earlier answer. */
    private static final int MOST_ANSWERED = 64;

    /** The logit of a cosine of 1. */
    private static final double SCALE = 40;

    private final Bert model;
    private final WordPieces wordPieces;
    private final int mostAsked;

    /** Of the mean of all pieces. */
    private final float[] weights;

    private final float bias;

    /** Gives the logit of the share that a piece has in the question. */
    private final float[] importance;

    private CrossEncoder(Adapter adapter, WordPieces wordPieces, int mostAsked) throws IOException {
        this.mostAsked = mostAsked;
        this.wordPieces = wordPieces;
        this.weights = adapter.own("head.weight");
        this.bias = adapter.own("head.bias")[0];
        this.importance = adapter.own("head.importance");
        this.model = Bert.load(Bert.Published.E5, Optional.of(adapter));
    }

    static CrossEncoder load(Reranker.Task task, WordPieces wordPieces) throws IOException {
        String name = switch (task) {
            case ANSWER -> "cross-encoder.safetensors";
            case GLOSS -> "glosses.safetensors";
            case SECOND_READING -> "second-reading.safetensors";
            case UPDATE -> "updates.safetensors";
            case NEWER_ANSWER -> "newer-answers.safetensors";
        };
        try (InputStream file = CrossEncoder.class.getResourceAsStream(name)) {
            if (file == null) throw new FileNotFoundException(name + " is not on the class path");
            return new CrossEncoder(
                    Adapter.read(file), wordPieces, task == Reranker.Task.NEWER_ANSWER ? MOST_ANSWERED : MOST_QUESTION);
        }
    }

    /** How likely {@code passage} answers {@code question}, 0 to 1; 0 where either has no word. */
    double judge(String question, String passage) throws IOException {
        int line = passage.lastIndexOf('\n');
        int[] asked = pieces(question, mostAsked);
        int[] place = pieces(passage.substring(0, line + 1), MOST_PLACE);
        int[] said = pieces(passage.substring(line + 1), MOST_PASSAGE);
        if (asked.length == 0 || place.length + said.length == 0) return 0;
        long[] all = new long[asked.length + place.length + said.length + 4];
        int at = 0;
        all[at++] = wordPieces.id("[CLS]");
        for (int[] part : List.of(asked, place, said)) {
            for (int piece : part) all[at++] = piece;
            all[at++] = wordPieces.id("[SEP]");
        }
        List<float[]> rows = List.of(model.read(all));
        List<float[]> told = new ArrayList<>(rows.subList(asked.length + 2, all.length - 1));
        // the mark between place and passage
        told.remove(place.length);
        double logit = bias + SCALE * (matched(rows.subList(1, 1 + asked.length), told) - 1);
        for (float[] row : rows) logit += dot(weights, row) / rows.size();
        return 1 / (1 + Math.exp(-logit));
    }

    /** The cosine of each piece of the question with the nearest of the passage, in the mean by their importance. */
    private double matched(List<float[]> asked, List<float[]> told) {
        double[] lengths =
                told.stream().mapToDouble(one -> Math.sqrt(dot(one, one))).toArray();
        double sum = 0;
        double shares = 0;
        for (float[] piece : asked) {
            double nearest = Double.NEGATIVE_INFINITY;
            for (int i = 0; i < lengths.length; i++) nearest = Math.max(nearest, dot(piece, told.get(i)) / lengths[i]);
            double share = Math.exp(dot(importance, piece));
            sum += share * nearest / Math.sqrt(dot(piece, piece));
            shares += share;
        }
        return sum / shares;
    }

    private static float dot(float[] one, float[] other) {
        float sum = 0;
        for (int i = 0; i < one.length; i++) sum += one[i] * other[i];
        return sum;
    }

    private int[] pieces(String text, int most) {
        List<Integer> pieces = new ArrayList<>();
        for (WordPieces.Word word : wordPieces.of(text)) {
            for (int piece : word.pieces()) pieces.add(piece);
            if (pieces.size() >= most) break;
        }
        return pieces.stream().limit(most).mapToInt(Integer::intValue).toArray();
    }

    @Override
    public void close() throws IOException {
        model.close();
    }
}
