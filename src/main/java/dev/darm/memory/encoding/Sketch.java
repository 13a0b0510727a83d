package dev.darm.memory.encoding;

import dev.darm.memory.claim.Embedding;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * A quick estimate of the sentence vector of an English question: the sum of a fixed vector for each of its word pieces (static embeddings, distilled from the
 * sentence encoder by {@code bench/train-sketches.sh}). It takes microseconds and no other process, knows nothing of the order of words, and is the same on
 * every machine. The table, some 6 MB, is read with the first question.
 */
public final class Sketch {

    /** The version of the sentence encoder with whose vectors a sketch compares. */
    public static final String ENCODER =
            OllamaEncoder.version(EncodingSettings.SENTENCE_MODEL, EncodingSettings.SENTENCE_DIMENSIONS);

    private static final int DIMENSIONS = EncodingSettings.SENTENCE_DIMENSIONS;
    private static final int ROW_BYTES = DIMENSIONS / 2;
    private static final long FNV_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    private Sketch() {}

    /** For each piece, in the order of their FNV-1a hashes: a scale, and four bits a coordinate. */
    private record Table(long[] keys, float[] scales, byte[] rows) {

        private static final Table SHIPPED = read();
        private static final WordPieces PIECES = new WordPieces(SHIPPED::row, WordPieces.NONE);

        private static Table read() {
            try (InputStream file = Objects.requireNonNull(Sketch.class.getResourceAsStream("word-pieces.bin"));
                    DataInputStream from = new DataInputStream(file)) {
                int pieces = from.readInt();
                if (from.readInt() != DIMENSIONS) throw new IOException("word-pieces.bin has other dimensions");
                Table table = new Table(new long[pieces], new float[pieces], new byte[pieces * ROW_BYTES]);
                ByteBuffer.wrap(from.readNBytes(pieces * Long.BYTES))
                        .asLongBuffer()
                        .get(table.keys);
                ByteBuffer.wrap(from.readNBytes(pieces * Float.BYTES))
                        .asFloatBuffer()
                        .get(table.scales);
                from.readFully(table.rows);
                return table;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private int row(String piece) {
            long key = FNV_BASIS;
            for (int at = 0; at < piece.length(); at++) key = (key ^ piece.charAt(at)) * FNV_PRIME;
            return Math.max(WordPieces.NONE, Arrays.binarySearch(keys, key));
        }

        private void add(int row, float[] sum) {
            float scale = scales[row];
            for (int at = 0; at < ROW_BYTES; at++) {
                int both = rows[row * ROW_BYTES + at];
                sum[2 * at] += (both << 28 >> 28) * scale;
                sum[2 * at + 1] += (both >> 4) * scale;
            }
        }
    }

    /** The sketch of {@code text}; zero where the table has none of its words, as with other scripts than the Latin one. */
    public static Embedding of(String text) {
        float[] sum = new float[DIMENSIONS];
        for (WordPieces.Word word : Table.PIECES.of(text))
            for (int row : word.pieces()) if (row != WordPieces.NONE) Table.SHIPPED.add(row, sum);
        return new Embedding(ENCODER, sum);
    }
}
