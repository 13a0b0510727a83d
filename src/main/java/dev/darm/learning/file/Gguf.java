package dev.darm.learning.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.darm.neural.WeightMatrix;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A GGUF file of version 2 or 3 (ggml, docs/gguf.md): values by keys, and tensors by names. Of a large file the beginning will do, as long as no tensor is read. */
final class Gguf {

    static final int MAGIC = 0x46554747;
    static final int ALIGNMENT = 32;
    static final int U32 = 4;
    static final int I32 = 5;
    static final int F32 = 6;
    static final int BOOL = 7;
    static final int TEXT = 8;
    static final int LIST = 9;

    /** @param offset in bytes from the first tensor */
    record Entry(long rows, long columns, int type, long offset) {}

    /** A list, which stays in the file until it is asked for: as objects it would take fifty times the room. */
    private record Listed(int type, int length, int position) {}

    private static final int MOST_NAMES = 1 << 14;

    private final ByteBuffer file;
    private final Map<String, Object> values = new TreeMap<>();
    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final long firstTensor;

    Gguf(ByteBuffer bytes) {
        file = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        try {
            if (file.getInt() != MAGIC)
                throw new IllegalArgumentException("expected a GGUF file, found one that begins otherwise");
            int version = file.getInt();
            if (version != 2 && version != 3)
                throw new IllegalArgumentException(
                        "expected GGUF of version 2 or 3, little-endian, found version " + version);
            int tensors = count();
            int keys = count();
            if (Math.max(tensors, keys) > MOST_NAMES)
                throw new IllegalArgumentException("expected at most " + MOST_NAMES + " keys and tensors, found more");
            for (; keys > 0; keys--) values.put(text(), value(file.getInt()));
            for (; tensors > 0; tensors--) entry();
        } catch (BufferUnderflowException e) {
            throw cutShort();
        }
        int alignment = values.containsKey("general.alignment") ? whole("general.alignment") : ALIGNMENT;
        firstTensor = Math.ceilDiv((long) file.position(), alignment) * alignment;
    }

    private IllegalArgumentException cutShort() {
        return new IllegalArgumentException(
                "the file is cut short or damaged: its header goes on beyond its " + file.limit() + " bytes");
    }

    /** Of things that take a byte at least. */
    private int count() {
        long count = file.getLong();
        if (count < 0 || count > file.remaining()) throw cutShort();
        return (int) count;
    }

    private String text() {
        byte[] bytes = new byte[count()];
        file.get(bytes);
        return new String(bytes, UTF_8);
    }

    private Object value(int type) {
        return switch (type) {
            case 0, 1 -> (long) file.get();
            case 2, 3 -> (long) file.getShort();
            case U32 -> Integer.toUnsignedLong(file.getInt());
            case I32 -> (long) file.getInt();
            case F32 -> (double) file.getFloat();
            case BOOL -> file.get() != 0;
            case TEXT -> text();
            case LIST -> list();
            case 10, 11 -> file.getLong();
            case 12 -> file.getDouble();
            default ->
                throw new IllegalArgumentException(
                        "expected a type of value from 0 to 12 before byte " + file.position() + ", found " + type);
        };
    }

    private Listed list() {
        int type = file.getInt();
        if (type == LIST)
            throw new IllegalArgumentException("expected no list of lists, found one before byte " + file.position());
        Listed list = new Listed(type, count(), file.position());
        for (int left = list.length; left > 0; left--) value(type);
        return list;
    }

    private void entry() {
        String name = text();
        int dimensions = file.getInt();
        if (dimensions < 1 || dimensions > 4)
            throw new IllegalArgumentException(name + ": expected 1 to 4 dimensions, found " + dimensions);
        long columns = file.getLong();
        long rows = 1;
        for (int i = 1; i < dimensions; i++) rows *= file.getLong();
        if (entries.put(name, new Entry(rows, columns, file.getInt(), file.getLong())) != null)
            throw new IllegalArgumentException("expected each tensor once, found " + name + " twice");
    }

    /** In bytes. */
    int size() {
        return file.limit();
    }

    SortedMap<String, Entry> entries() {
        return entries;
    }

    WeightMatrix matrix(String name) {
        Entry entry = entries.get(name);
        if (entry == null) throw new IllegalArgumentException("expected the tensor " + name + ", found none");
        return Stream.of(FloatFormat.values())
                .filter(format -> format.code == entry.type)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        name + ": expected F32, F16 or BF16, found numbers of GGUF's type " + entry.type))
                .read(name, file, firstTensor + entry.offset, entry.rows, entry.columns);
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    <T> T value(String key, Class<T> type) {
        Object value = values.get(key);
        if (!type.isInstance(value))
            throw new IllegalArgumentException("%s: expected a value of the kind %s, found %s"
                    .formatted(
                            key,
                            type.getSimpleName(),
                            value == null ? "none" : value.getClass().getSimpleName()));
        return type.cast(value);
    }

    /** Empty where there is none. */
    String text(String key) {
        return has(key) ? value(key, String.class) : "";
    }

    /** Of a list; 0 where there is none. */
    int length(String key) {
        return has(key) ? value(key, Listed.class).length : 0;
    }

    /** Empty where there is none. */
    List<String> texts(String key, int most) {
        if (!has(key)) return List.of();
        Listed list = value(key, Listed.class);
        if (list.type != TEXT || list.length > most)
            throw new IllegalArgumentException("%s: expected at most %d texts, found %d values of type %d"
                    .formatted(key, most, list.length, list.type));
        file.position(list.position);
        return Stream.generate(this::text).limit(list.length).toList();
    }

    /** Above 0. */
    int whole(String key) {
        long value = value(key, Long.class);
        if (value < 1 || value > Integer.MAX_VALUE)
            throw new IllegalArgumentException(key + ": expected a number above 0, found " + value);
        return (int) value;
    }
}
