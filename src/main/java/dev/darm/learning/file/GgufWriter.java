package dev.darm.learning.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.darm.neural.WeightMatrix;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** The making of a {@link Gguf} file of version 3. The same calls give the same bytes. */
final class GgufWriter {

    private final ByteArrayOutputStream values = new ByteArrayOutputStream();
    private final ByteArrayOutputStream entries = new ByteArrayOutputStream();
    private final ByteArrayOutputStream numbers = new ByteArrayOutputStream();
    private int keys;
    private int tensors;

    GgufWriter text(String key, String value) {
        text(key(key, Gguf.TEXT), value);
        return this;
    }

    GgufWriter whole(String key, int value) {
        put(key(key, Gguf.U32), value, Integer.BYTES);
        return this;
    }

    GgufWriter number(String key, float value) {
        put(key(key, Gguf.F32), Float.floatToIntBits(value), Integer.BYTES);
        return this;
    }

    GgufWriter flag(String key, boolean value) {
        key(key, Gguf.BOOL).write(value ? 1 : 0);
        return this;
    }

    /** Nothing for an empty list, which some readers refuse. */
    GgufWriter texts(String key, List<String> texts) {
        if (texts.isEmpty()) return this;
        list(key, Gguf.TEXT, texts.size());
        texts.forEach(text -> text(values, text));
        return this;
    }

    /** A list of 32 bits each, of the type {@code I32} or {@code F32}. */
    GgufWriter words(String key, int type, int[] words) {
        list(key, type, words.length);
        for (int word : words) put(values, word, Integer.BYTES);
        return this;
    }

    GgufWriter tensor(String name, WeightMatrix matrix, FloatFormat format) {
        tensors++;
        text(entries, name);
        put(entries, 2, Integer.BYTES);
        put(entries, matrix.columns(), Long.BYTES);
        put(entries, matrix.rows(), Long.BYTES);
        put(entries, format.code, Integer.BYTES);
        put(entries, numbers.size(), Long.BYTES);
        numbers.writeBytes(format.write(matrix.values()));
        align(numbers);
        return this;
    }

    byte[] bytes() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        put(file, Gguf.MAGIC, Integer.BYTES);
        put(file, 3, Integer.BYTES);
        put(file, tensors, Long.BYTES);
        put(file, keys, Long.BYTES);
        file.writeBytes(values.toByteArray());
        file.writeBytes(entries.toByteArray());
        align(file);
        file.writeBytes(numbers.toByteArray());
        return file.toByteArray();
    }

    private ByteArrayOutputStream key(String key, int type) {
        keys++;
        text(values, key);
        put(values, type, Integer.BYTES);
        return values;
    }

    private void list(String key, int type, int length) {
        put(key(key, Gguf.LIST), type, Integer.BYTES);
        put(values, length, Long.BYTES);
    }

    private static void text(ByteArrayOutputStream to, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        put(to, bytes.length, Long.BYTES);
        to.writeBytes(bytes);
    }

    private static void put(ByteArrayOutputStream to, long value, int bytes) {
        for (int i = 0; i < bytes; i++) to.write((int) (value >> (8 * i)));
    }

    private static void align(ByteArrayOutputStream to) {
        to.writeBytes(new byte[Math.floorMod(-to.size(), Gguf.ALIGNMENT)]);
    }
}
