package dev.darm.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;

/**
 * A short vector of what an English text is about, φ of DARM-ANN 3.0 §5.5. A small language model (all-MiniLM-L6-v2) has read each word of its vocabulary beforehand,
 * so a text costs one sum for each of its words and no call (static embeddings; {@code bench/train-word-vectors.sh} makes the table). The sums are of whole numbers,
 * and the same on every machine.
 */
final class WordVectors {

    static final int DIMENSIONS = 32;

    /** Of a word that the table lacks, its longest beginning of at least so many letters counts: "cell" for "cellules". */
    private static final int SHORTEST_STEM = 3;

    private static final int LONGEST_WORD = 24;

    private static final long FNV_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** The FNV-1a hashes of the words, rising, and a row for each. */
    private record Table(long[] keys, byte[] rows) {}

    private static final Table TABLE = read();

    private WordVectors() {}

    private static Table read() {
        try (InputStream file = Objects.requireNonNull(WordVectors.class.getResourceAsStream("word-vectors.bin"))) {
            ByteBuffer bytes = ByteBuffer.wrap(file.readAllBytes());
            long[] keys = new long[bytes.getInt()];
            if (bytes.getInt() != DIMENSIONS) throw new IOException("word-vectors.bin has other dimensions");
            byte[] rows = new byte[keys.length * DIMENSIONS];
            bytes.asLongBuffer().get(keys);
            bytes.get(bytes.position() + keys.length * Long.BYTES, rows);
            return new Table(keys, rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of the first {@code end} characters of {@code text}, each word once: of length 1, or zero where the table has none of them. */
    static float[] of(String text, int end) {
        int[] sum = new int[DIMENSIONS];
        BitSet added = new BitSet(TABLE.keys.length);
        long[] beginnings = new long[LONGEST_WORD + 1];
        beginnings[0] = FNV_BASIS;
        int letters = 0;
        for (int at = 0; at <= end; at++) {
            char c = at < end ? text.charAt(at) : ' ';
            if (Character.isLetter(c)) {
                if (letters < LONGEST_WORD)
                    beginnings[letters + 1] = (beginnings[letters++] ^ Character.toLowerCase(c)) * FNV_PRIME;
                continue;
            }
            int row = row(beginnings, letters);
            letters = 0;
            if (row < 0 || added.get(row)) continue;
            added.set(row);
            for (int d = 0; d < DIMENSIONS; d++) sum[d] += TABLE.rows[row * DIMENSIONS + d];
        }
        return unit(sum);
    }

    /** Negative where the table has none. */
    private static int row(long[] beginnings, int letters) {
        int row = -1;
        for (int length = letters; row < 0 && length >= Math.clamp(letters, 2, SHORTEST_STEM); length--)
            row = Arrays.binarySearch(TABLE.keys, beginnings[length]);
        return row;
    }

    private static float[] unit(int[] sum) {
        long square = 0;
        for (int value : sum) square += (long) value * value;
        double length = Math.sqrt((double) Math.max(1, square));
        float[] vector = new float[DIMENSIONS];
        for (int d = 0; d < DIMENSIONS; d++) vector[d] = (float) (sum[d] / length);
        return vector;
    }
}
