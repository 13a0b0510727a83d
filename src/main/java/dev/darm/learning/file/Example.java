package dev.darm.learning.file;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;

/**
 * A claim of long-term memory that is learned from or tested on.
 *
 * @param height of the block that promoted it
 * @param commitment under which it stands there; it tells nothing of the text
 */
public record Example(long height, Hash commitment) implements Canonical {

    static Example parse(String text) {
        if (!text.matches("\\d{1,18}:[0-9a-f]{64}"))
            throw new IllegalArgumentException("expected an example as height:commitment, found something else");
        int colon = text.indexOf(':');
        return new Example(Long.parseLong(text.substring(0, colon)), Hash.ofHex(text.substring(colon + 1)));
    }

    public static Example read(ByteReader from) {
        return new Example(from.i64(), from.hash());
    }

    @Override
    public void write(ByteWriter to) {
        to.i64(height).hash(commitment);
    }

    @Override
    public String toString() {
        return height + ":" + commitment.hex();
    }
}
