package dev.darm.memory.encoding;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * A table of how likely an English question has a term when its answer has another: "louder" for "amplitude", "foreground" for "detach" (retrieval as statistical translation,
 * Berger and Lafferty 1999). {@code bench/train-translations.sh} makes the one that DARM ships, which is read when it is first asked for. It gives the same on every machine.
 */
public final class TranslationModel {

    private static final String FILE = "translations.bin";

    /** How likely a term of an answer is in the question as it is, at least. Chosen on manuals, as are the next two. */
    private static final double ITSELF = 0.3;

    /** The share of a question's terms that owe nothing to the answer. */
    private static final double BY_CHANCE = 0.1;

    /** Each answer counts so many terms longer, or a few words would seem to answer all that they touch. */
    private static final int PADDING = 5;

    /** A probability is kept in a byte: so many steps for each factor of e below 1. */
    private static final double STEPS = 16;

    private static final double[] PROBABILITY = IntStream.range(0, 256)
            .mapToDouble(step -> StrictMath.exp(-step / STEPS))
            .toArray();

    /**
     * The entry of a term of questions.
     *
     * @param times in how many questions it stood
     * @param from by each term of answers, how likely that brings it about, above 0 and up to 1
     */
    public record Entry(int times, SortedMap<String, Double> from) {}

    /** The same as it is kept: the numbers of the terms, rising, and the steps of their probabilities. */
    private record Row(int times, char[] from, byte[] steps) {

        static final Row UNKNOWN = new Row(0, new char[0], new byte[0]);

        double probability(int said) {
            int at = said < 0 ? -1 : Arrays.binarySearch(from, (char) said);
            return at < 0 ? 0 : PROBABILITY[Byte.toUnsignedInt(steps[at])];
        }
    }

    private static final class Shipped {
        static final TranslationModel MODEL = beside();
    }

    /** The terms of answers, sorted; the place of each is its number. */
    private final String[] said;

    private final Map<String, Row> rows;
    private final double allTimes;

    private TranslationModel(String[] said, Map<String, Row> rows) {
        this.said = said;
        this.rows = rows;
        this.allTimes = Math.max(1, rows.values().stream().mapToLong(Row::times).sum());
    }

    /** @throws IllegalStateException where the jar lacks it, or it is damaged */
    public static TranslationModel shipped() {
        return Shipped.MODEL;
    }

    /** Each two neighbouring terms of {@code question}, with a blank between them. The table knows some of these, such as "dri run". */
    public static List<String> pairsIn(String question) {
        List<String> terms = Terms.of(question);
        return IntStream.range(1, terms.size())
                .mapToObj(at -> terms.get(at - 1) + " " + terms.get(at))
                .distinct()
                .toList();
    }

    /** Whether it has an entry for this term or pair of a question. */
    public boolean knows(String asked) {
        return rows.containsKey(asked);
    }

    /**
     * For each of the terms that are {@code asked}, the logarithm of how much likelier it is in a question that {@code answer} answers than in any: from −2.3, where nothing brings it
     * about, to about 10 for a name that both have.
     *
     * @param answer its terms, each once
     */
    public double[] logOdds(List<String> asked, List<String> answer) {
        int[] numbers = answer.stream()
                .mapToInt(term -> Arrays.binarySearch(said, term))
                .toArray();
        double[] odds = new double[asked.size()];
        for (int i = 0; i < odds.length; i++) {
            Row row = rows.getOrDefault(asked.get(i), Row.UNKNOWN);
            double sum = 0;
            for (int at = 0; at < numbers.length; at++)
                sum += Math.max(row.probability(numbers[at]), answer.get(at).equals(asked.get(i)) ? ITSELF : 0);
            double usual = (row.times + 0.5) / allTimes;
            odds[i] = StrictMath.log(BY_CHANCE + (1 - BY_CHANCE) * sum / (numbers.length + PADDING) / usual);
        }
        return odds;
    }

    /**
     * Writes a table that has these {@code entries}, by the term or pair of a question.
     *
     * @throws IllegalArgumentException with more than 65,535 terms of answers
     */
    public static void write(SortedMap<String, Entry> entries, OutputStream file) throws IOException {
        String[] said = entries.values().stream()
                .flatMap(entry -> entry.from.keySet().stream())
                .distinct()
                .sorted()
                .toArray(String[]::new);
        if (said.length > Character.MAX_VALUE)
            throw new IllegalArgumentException(said.length + " terms of answers, where a table has 65,535 at most");
        DataOutputStream to = new DataOutputStream(file);
        to.writeChar(said.length);
        for (String term : said) to.writeUTF(term);
        to.writeInt(entries.size());
        for (Map.Entry<String, Entry> one : entries.entrySet()) {
            to.writeUTF(one.getKey());
            to.writeInt(one.getValue().times);
            to.writeChar(one.getValue().from.size());
            for (String term : one.getValue().from.keySet()) to.writeChar(Arrays.binarySearch(said, term));
            for (double probability : one.getValue().from.values())
                to.writeByte(Math.clamp(Math.round(-STEPS * StrictMath.log(probability)), 0, PROBABILITY.length - 1));
        }
        to.flush();
    }

    /** Reads what {@link #write} wrote; fails where that ends early. */
    public static TranslationModel read(InputStream file) throws IOException {
        DataInputStream from = new DataInputStream(new BufferedInputStream(file));
        String[] said = new String[from.readChar()];
        for (int i = 0; i < said.length; i++) said[i] = from.readUTF();
        Map<String, Row> rows = new HashMap<>();
        for (int left = from.readInt(); left > 0; left--) {
            String asked = from.readUTF();
            int times = from.readInt();
            char[] terms = new char[from.readChar()];
            for (int i = 0; i < terms.length; i++) terms[i] = from.readChar();
            byte[] steps = new byte[terms.length];
            from.readFully(steps);
            rows.put(asked, new Row(times, terms, steps));
        }
        return new TranslationModel(said, rows);
    }

    private static TranslationModel beside() {
        try (InputStream file = TranslationModel.class.getResourceAsStream(FILE)) {
            if (file == null) throw new IllegalStateException(FILE + " is missing from the jar");
            return read(file);
        } catch (IOException e) {
            throw new IllegalStateException(FILE + " cannot be read: " + e, e);
        }
    }
}
