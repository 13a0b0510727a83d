package dev.darm.learning.file;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.neural.Lora;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * A base as its adapters name it.
 *
 * @param file SHA-256 of its GGUF file, which is also what Ollama calls the file
 * @param name for people, at most 100 characters
 * @param architecture in GGUF's words, such as {@code llama}
 * @param heads of attention, for queries; 1 or more
 * @param keyHeads for keys and values; 1 or more
 */
public record BaseModel(Hash file, String name, String architecture, int heads, int keyHeads) implements Canonical {

    /**
     * Words for people in a block: at most 100 characters, and no controls, halves of pairs or changes of direction. By numbers, for Unicode's classes change with the JDK, and heads must judge a block alike.
     */
    public static final Pattern LABEL = Pattern.compile(
            "[^\\x00-\\x1F\\x7F-\\x9F\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}\\x{D800}-\\x{DFFF}]{0,100}");

    public BaseModel {
        if (name.isEmpty()
                || !LABEL.matcher(name).matches()
                || !architecture.matches("[\\w.-]{1,40}")
                || heads < 1
                || keyHeads < 1)
            throw new IllegalArgumentException(
                    "expected a base with a name of 1 to 100 printable characters, an architecture and heads");
    }

    /**
     * @param header the file, or its beginning up to the first tensor
     * @param hash of the whole file
     */
    public static BaseModel of(ByteBuffer header, Hash hash) {
        Gguf file = new Gguf(header);
        if (file.text("general.type").equals("adapter"))
            throw new IllegalArgumentException("expected a model, found an adapter");
        String architecture = file.text("general.architecture");
        String count = architecture + ".attention.head_count";
        int heads = file.whole(count);
        String name = file.text("general.name").replaceAll("\\p{C}", " ").strip();
        return new BaseModel(
                hash,
                name.isEmpty() ? architecture : name.substring(0, Math.min(100, name.length())),
                architecture,
                heads,
                file.has(count + "_kv") ? file.whole(count + "_kv") : heads);
    }

    /** The number of weights of the model of this {@code header}. */
    public static double parameters(ByteBuffer header) {
        return new Gguf(header)
                .entries().values().stream()
                        .mapToDouble(one -> (double) one.rows() * one.columns())
                        .sum();
    }

    /** Refuses an adapter for matrices that the model of this {@code header} has not. */
    public static void requireFits(ByteBuffer header, Lora adapter) {
        SortedMap<String, Gguf.Entry> entries = new Gguf(header).entries();
        adapter.factors().forEach((name, pair) -> {
            Gguf.Entry own = entries.get(name + ".weight");
            if (own == null
                    || own.rows() != pair.b().rows()
                    || own.columns() != pair.a().columns())
                throw new IllegalArgumentException(
                        "the adapter is of another base: it changes %s of %d × %d, and this base has %s"
                                .formatted(
                                        name,
                                        pair.b().rows(),
                                        pair.a().columns(),
                                        own == null ? "no such matrix" : own.rows() + " × " + own.columns()));
        });
    }

    public static BaseModel read(ByteReader from) {
        return from.valid(() -> new BaseModel(from.hash(), from.text(), from.text(), from.i32(), from.i32()));
    }

    @Override
    public void write(ByteWriter to) {
        to.hash(file).text(name).text(architecture).i32(heads).i32(keyHeads);
    }
}
