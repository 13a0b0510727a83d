package dev.darm.memory.shortterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Vectors;
import java.util.List;

/**
 * An entry was said again, replayed, or judged by a user; the values are those that it has from now on.
 *
 * @param heading above the one of {@code sources} that is new; empty where none is
 */
public record StmReinforced(
        Hash id,
        double confidence,
        double salience,
        List<SourceRef> sources,
        List<SourceRef> echoes,
        long expiresMillis,
        int replays,
        List<Hash> contestedWith,
        String heading)
        implements StmEvent {

    static final String MANIFEST = "stm.reinforced/1";

    private static final int KIND = 0x24;
    private static final int PLAIN = 1;
    private static final int HEADED = 2;

    public StmReinforced {
        sources = List.copyOf(sources);
        echoes = List.copyOf(echoes);
        contestedWith = List.copyOf(contestedWith);
    }

    public static StmReinforced read(ByteReader from) {
        int version = from.expectUpTo("reinforced claim", KIND, HEADED);
        return new StmReinforced(
                from.hash(),
                Vectors.readFraction(from),
                Vectors.readFraction(from),
                from.list(SourceRef::read),
                from.list(SourceRef::read),
                from.i64(),
                from.i32(),
                from.list(ByteReader::hash),
                version == HEADED ? from.text() : "");
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(heading.isEmpty() ? PLAIN : HEADED).hash(id);
        Vectors.writeFraction(to, confidence);
        Vectors.writeFraction(to, salience);
        to.list(sources).list(echoes).i64(expiresMillis).i32(replays).list(contestedWith, ByteWriter::hash);
        if (!heading.isEmpty()) to.text(heading);
    }

    @Override
    public String manifest() {
        return MANIFEST;
    }
}
