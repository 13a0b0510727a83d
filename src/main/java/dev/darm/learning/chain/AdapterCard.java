package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.neural.Lora;
import java.util.List;
import java.util.Optional;

/**
 * The description of an adapter in the chain.
 *
 * @param file SHA-256 of its {@link AdapterFile}
 * @param training empty for one that was trained elsewhere
 */
public record AdapterCard(
        Hash file, int rank, double alpha, long parameters, Optional<Training> training, Purpose purpose)
        implements Canonical {

    /** Bits that say what follows; cards of before purposes have only the first. */
    private static final int TRAINED = 1;

    private static final int PURPOSE = 2;

    /**
     * The round in which a fleet made an adapter.
     *
     * @param plan the hash of the round's plan, which the trainers signed with their updates
     * @param parent the adapter that it went on from; {@link Hash#ZERO} for none
     * @param fresh examples that were to be learned
     * @param old examples that were replayed among them
     * @param firstBlock the least height of an example
     * @param lastBlock the greatest
     */
    public record Training(
            Hash plan, Hash parent, int fresh, int old, long firstBlock, long lastBlock, List<Part> parts)
            implements Canonical {

        public Training {
            parts = List.copyOf(parts);
        }

        static Training read(ByteReader from) {
            return new Training(
                    from.hash(), from.hash(), from.i32(), from.i32(), from.i64(), from.i64(), from.list(Part::read));
        }

        @Override
        public void write(ByteWriter to) {
            to.hash(plan)
                    .hash(parent)
                    .i32(fresh)
                    .i32(old)
                    .i64(firstBlock)
                    .i64(lastBlock)
                    .list(parts);
        }
    }

    /**
     * One trainer's part in a round.
     *
     * @param length of its update before that was shortened
     * @param distance of the shortened update from the average
     */
    public record Part(SignedUpdate update, double length, double distance) implements Canonical {

        static Part read(ByteReader from) {
            return new Part(SignedUpdate.read(from), from.f64(), from.f64());
        }

        @Override
        public void write(ByteWriter to) {
            update.write(to);
            to.f64(length).f64(distance);
        }
    }

    public AdapterCard {
        if (file.equals(Hash.ZERO))
            throw new IllegalArgumentException("expected the hash of a file, found the one that stands for none");
    }

    /** The card of the adapter in the file that has this hash. */
    public static AdapterCard of(Hash file, Lora adapter, Optional<Training> training, Purpose purpose) {
        return new AdapterCard(file, adapter.rank(), adapter.alpha(), adapter.parameters(), training, purpose);
    }

    /** The same for another purpose. */
    public AdapterCard serving(Purpose other) {
        return new AdapterCard(file, rank, alpha, parameters, training, other);
    }

    static AdapterCard read(ByteReader from) {
        Hash file = from.hash();
        int rank = from.i32();
        double alpha = from.f64();
        long parameters = from.i64();
        int has = from.u8();
        if (has > (TRAINED | PURPOSE)) throw from.malformed("the parts " + has + " of an adapter's card");
        return new AdapterCard(
                file,
                rank,
                alpha,
                parameters,
                (has & TRAINED) == 0 ? Optional.empty() : Optional.of(Training.read(from)),
                (has & PURPOSE) == 0 ? Purpose.NONE : Purpose.read(from));
    }

    @Override
    public void write(ByteWriter to) {
        boolean said = !purpose.equals(Purpose.NONE);
        to.hash(file)
                .i32(rank)
                .f64(alpha)
                .i64(parameters)
                .u8((training.isPresent() ? TRAINED : 0) | (said ? PURPOSE : 0));
        training.ifPresent(round -> round.write(to));
        if (said) purpose.write(to);
    }
}
