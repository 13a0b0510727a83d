package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.learning.file.BaseModel;

/**
 * The use that an adapter is meant for, on the word of who brings it (DARM-ANN 3.0 §7.4).
 *
 * @param tier of its base: tiny, small, medium or large; empty where nobody has said it
 * @param task at most 100 printable characters; empty for none
 */
public record Purpose(String tier, String task) implements Canonical {

    public static final Purpose NONE = new Purpose("", "");

    public Purpose {
        if (!tier.matches("|tiny|small|medium|large"))
            throw new IllegalArgumentException("expected the tier tiny, small, medium or large");
        if (!BaseModel.LABEL.matcher(task).matches())
            throw new IllegalArgumentException("expected a task of at most 100 printable characters");
    }

    /** Of an adapter for a base that nodes can run. */
    public static Purpose tiny(String task) {
        return new Purpose("tiny", task);
    }

    static Purpose read(ByteReader from) {
        Purpose read = from.valid(() -> new Purpose(from.text(), from.text()));
        if (read.equals(NONE)) throw from.malformed("a purpose without tier and task");
        return read;
    }

    @Override
    public void write(ByteWriter to) {
        to.text(tier).text(task);
    }
}
