package dev.darm.memory.shortterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.SourceRef;
import java.util.List;

/**
 * A claim that left short-term memory without reaching long-term memory, though a source still says it. The archive keeps it so that somebody can see that;
 * it answers nothing.
 *
 * @param sources where it was read, sorted, at least one
 */
public record StmLapsed(Claim claim, String heading, List<SourceRef> sources, Why why) implements Canonical {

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
        return new StmLapsed(entry.claim(), entry.heading(), entry.sources(), why);
    }

    static StmLapsed read(ByteReader from) {
        Claim claim = Claim.read(from);
        String heading = from.text();
        List<SourceRef> sources = from.list(SourceRef::read);
        int why = from.u8();
        if (why >= Why.values().length) throw from.malformed("no reason to leave short-term memory has number " + why);
        return from.valid(() -> new StmLapsed(claim, heading, sources, Why.values()[why]));
    }

    @Override
    public void write(ByteWriter to) {
        claim.write(to);
        to.text(heading).list(sources).u8(why.ordinal());
    }
}
