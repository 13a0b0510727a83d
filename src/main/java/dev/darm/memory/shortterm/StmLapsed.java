package dev.darm.memory.shortterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import java.util.List;

/**
 * A claim that left short-term memory without reaching long-term memory, though a source still says it. The archive keeps where it stands, so that somebody can
 * see that, and not its text: a node that was away while a claim was agreed on and forgotten never hears that it must drop it.
 *
 * @param sources where it was read, sorted, at least one
 */
public record StmLapsed(Hash id, List<SourceRef> sources, Why why) implements Canonical {

    /** Why it left; stored by its place here. */
    public enum Why {
        /** Its lifetime ended, or it faded, before the heads agreed on it. */
        EXPIRED,
        /** The heads voted against it. */
        REJECTED,
        /** Short-term memory was full, and it was worth the least. */
        EVICTED
    }

    public StmLapsed {
        if (sources.isEmpty()) throw new IllegalArgumentException("a claim of the archive has a source");
        sources = List.copyOf(sources);
    }

    static StmLapsed of(StmEntry entry, boolean evicted) {
        Why why = entry.retries() > 0 ? Why.REJECTED : evicted ? Why.EVICTED : Why.EXPIRED;
        return new StmLapsed(entry.id(), entry.sources(), why);
    }

    static StmLapsed read(ByteReader from) {
        Hash id = from.hash();
        List<SourceRef> sources = from.list(SourceRef::read);
        int why = from.u8();
        if (why >= Why.values().length) throw from.malformed("no reason to leave short-term memory has number " + why);
        return from.valid(() -> new StmLapsed(id, sources, Why.values()[why]));
    }

    @Override
    public void write(ByteWriter to) {
        to.hash(id).list(sources).u8(why.ordinal());
    }
}
