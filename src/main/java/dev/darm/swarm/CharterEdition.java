package dev.darm.swarm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A version of the charter. Nodes tell each other which they have, and all take the latest.
 *
 * @param epoch names the swarm; another epoch has other agents and another DHT
 * @param revision rises with each change of one swarm's charter
 * @param charter empty when there is no swarm
 */
public record CharterEdition(long epoch, long revision, Optional<Charter> charter) implements Canonical {

    static final CharterEdition NONE = new CharterEdition(0, 0, Optional.empty());

    private static final int KIND = 0xB2;
    private static final int TIE_BITS = 44;
    private static final int DRAWN_BITS = 10;
    private static final long MOST_MISSED = 50_000;

    public static CharterEdition read(ByteReader from) {
        from.expect("the charter of a swarm", KIND, 1);
        return new CharterEdition(
                from.i64(), from.i64(), from.bool() ? Optional.of(Charter.read(from)) : Optional.empty());
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(1).i64(epoch).i64(revision).bool(charter.isPresent());
        charter.ifPresent(one -> one.write(to));
    }

    /** Whether it may follow this one: it is later, but not by so much that no later one could be numbered. */
    boolean admits(CharterEdition other) {
        return admits(other.epoch, other.revision);
    }

    /** The same for an edition that is only advertised: one that would be refused is not asked for. */
    boolean admits(long otherEpoch, long otherRevision) {
        long most = MOST_MISSED << TIE_BITS;
        return isBefore(otherEpoch, otherRevision)
                && otherEpoch - epoch <= most
                && otherRevision - (otherEpoch == epoch ? revision : 0) <= most;
    }

    boolean isBefore(long otherEpoch, long otherRevision) {
        return epoch < otherEpoch || epoch == otherEpoch && revision < otherRevision;
    }

    /**
     * The epoch or revision that follows {@code last}. Of two that nodes made without knowing of each other the earlier is the higher, so that a
     * swarm which has lived is not replaced by one that somebody started in ignorance of it.
     */
    static long after(long last, Instant now, RandomGenerator random) {
        long tie = now.getEpochSecond() << DRAWN_BITS | random.nextInt(1 << DRAWN_BITS);
        return ((last >> TIE_BITS) + 1) << TIE_BITS | ~tie & (1L << TIE_BITS) - 1;
    }

    /** A revision that follows {@code last} and gives way to any made by {@link #after}: a minority must not undo what a majority has acknowledged. */
    static long justAfter(long last, RandomGenerator random) {
        return last + 1 + random.nextInt(1 << DRAWN_BITS);
    }
}
