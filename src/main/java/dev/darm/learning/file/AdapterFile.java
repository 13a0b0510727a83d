package dev.darm.learning.file;

import dev.darm.codec.Hash;
import dev.darm.neural.Lora;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An adapter as nodes keep and exchange it: a GGUF adapter of llama.cpp, with further keys that begin with {@code darm.}. Its name in the chain is the
 * SHA-256 of {@link #bytes}.
 *
 * @param examples all that it and its ancestors have learned from; none are known of one from elsewhere
 * @param heldOut the claims that it was tested on, and its children will be
 */
public record AdapterFile(BaseModel base, Lora lora, List<Example> examples, List<Example> heldOut) {

    /** The most examples of each kind that a file names. */
    public static final int MOST_EXAMPLES = 8_192;

    private static final String A = ".weight.lora_a";
    private static final String B = ".weight.lora_b";
    static final String BASE = "darm.base.sha256";
    static final String EXAMPLES = "darm.examples";
    static final String HELD_OUT = "darm.held_out";

    public AdapterFile {
        examples = List.copyOf(examples);
        heldOut = List.copyOf(heldOut);
    }

    /** One that names no examples. */
    public AdapterFile(BaseModel base, Lora lora) {
        this(base, lora, List.of(), List.of());
    }

    /**
     * The {@link Lora#sum} of adapters. It names the examples of all, so that forgetting reaches it, and some of what each was tested on.
     *
     * @param all one at least
     * @throws IllegalArgumentException if they are of different bases, or have learned more claims than one can name
     */
    public static AdapterFile sum(List<AdapterFile> all) {
        BaseModel base = all.getFirst().base;
        all.forEach(one -> requireOf(base, one.base.file().hex()));
        List<Example> examples =
                all.stream().flatMap(one -> one.examples.stream()).distinct().toList();
        if (examples.size() > MOST_EXAMPLES)
            throw new IllegalArgumentException("expected adapters that have learned %d claims at most, found %d"
                    .formatted(MOST_EXAMPLES, examples.size()));
        int mostHeldOut = all.stream().mapToInt(one -> one.heldOut.size()).max().orElseThrow();
        List<Example> heldOut = all.stream()
                .flatMap(one -> one.heldOut.stream())
                .distinct()
                .sorted(Comparator.comparing(Example::commitment))
                .limit(mostHeldOut)
                .toList();
        return new AdapterFile(
                base, Lora.sum(all.stream().map(AdapterFile::lora).toList()), examples, heldOut);
    }

    /** Of a file that {@link #bytes} made. */
    public static AdapterFile read(byte[] bytes) {
        Gguf file = new Gguf(ByteBuffer.wrap(bytes));
        if (!file.text(BASE).matches("[0-9a-f]{64}"))
            throw new IllegalArgumentException(
                    BASE + ": expected the hash of the base, as `./darm adapter import` writes it");
        return of(
                file,
                new BaseModel(
                        Hash.ofHex(file.text(BASE)),
                        file.text("darm.base.name"),
                        file.text("general.architecture"),
                        file.whole("darm.base.heads"),
                        file.whole("darm.base.key_heads")));
    }

    /** Of any GGUF adapter that is said to be for {@code base}. */
    public static AdapterFile read(byte[] bytes, BaseModel base) {
        Gguf file = new Gguf(ByteBuffer.wrap(bytes));
        requireOf(base, file.text(BASE));
        return of(file, base);
    }

    /** @param named the hash of the base that a file names; empty where it names none */
    static void requireOf(BaseModel base, String named) {
        if (!named.isEmpty() && !named.equals(base.file().hex()))
            throw new IllegalArgumentException("the adapter is of another base: expected one of %s, found one of %s"
                    .formatted(base.file().hex(), named));
    }

    private static AdapterFile of(Gguf file, BaseModel base) {
        if (!file.text("general.type").equals("adapter")
                || !file.text("adapter.type").equals("lora"))
            throw new IllegalArgumentException("expected a LoRA adapter, found a GGUF file of another type");
        if (!file.text("general.architecture").equals(base.architecture()))
            throw new IllegalArgumentException("the adapter is of another base: expected the architecture %s, found %s"
                    .formatted(base.architecture(), file.text("general.architecture")));
        if (file.has("adapter.alora.invocation_tokens"))
            throw new IllegalArgumentException(
                    "expected a plain LoRA adapter, found one that certain tokens switch on");
        SortedMap<String, Lora.Factors> factors = new TreeMap<>();
        long numbers = 0;
        for (String name : file.entries().keySet()) {
            if (!name.endsWith(A) && !name.endsWith(B) || name.startsWith("token_embd"))
                throw new IllegalArgumentException("expected only factors of projections, found " + name);
            String matrix = name.substring(0, name.length() - A.length());
            if (factors.containsKey(matrix)) continue;
            Lora.Factors pair = new Lora.Factors(file.matrix(matrix + A), file.matrix(matrix + B));
            numbers += (long) pair.a().rows() * pair.a().columns()
                    + (long) pair.b().rows() * pair.b().columns();
            FloatFormat.requireRoom(numbers, file.size());
            factors.put(matrix, pair);
        }
        float alpha = file.has("adapter.lora.alpha")
                ? file.value("adapter.lora.alpha", Double.class).floatValue()
                : 0;
        // to llama.cpp no alpha means a scale of 1
        if (alpha == 0 && !factors.isEmpty())
            alpha = factors.firstEntry().getValue().a().rows();
        return new AdapterFile(base, new Lora(alpha, factors), examples(file, EXAMPLES), examples(file, HELD_OUT));
    }

    private static List<Example> examples(Gguf file, String key) {
        return file.texts(key, MOST_EXAMPLES).stream().map(Example::parse).toList();
    }

    /** The same for equal adapters. No number is rounded. */
    public byte[] bytes() {
        GgufWriter file = new GgufWriter()
                .text("general.architecture", base.architecture())
                .text("general.type", "adapter")
                .text("adapter.type", "lora")
                .number("adapter.lora.alpha", lora.alpha())
                .text(BASE, base.file().hex())
                .text("darm.base.name", base.name())
                .whole("darm.base.heads", base.heads())
                .whole("darm.base.key_heads", base.keyHeads())
                .texts(EXAMPLES, examples.stream().map(Example::toString).toList())
                .texts(HELD_OUT, heldOut.stream().map(Example::toString).toList());
        lora.factors()
                .forEach((name, pair) -> file.tensor(
                                name + A,
                                pair.a(),
                                FloatFormat.exactFor(pair.a().values()))
                        .tensor(
                                name + B,
                                pair.b(),
                                FloatFormat.exactFor(pair.b().values())));
        return file.bytes();
    }
}
