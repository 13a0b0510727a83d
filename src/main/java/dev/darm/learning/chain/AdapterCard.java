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
public record AdapterCard(Hash file, int rank, double alpha, long parameters, Optional<Training> training)
        implements Canonical {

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
    public static AdapterCard of(Hash file, Lora adapter, Optional<Training> training) {
        return new AdapterCard(file, adapter.rank(), adapter.alpha(), adapter.parameters(), training);
    }

    static AdapterCard read(ByteReader from) {
        return new AdapterCard(
                from.hash(),
                from.i32(),
                from.f64(),
                from.i64(),
                from.bool() ? Optional.of(Training.read(from)) : Optional.empty());
    }

    @Override
    public void write(ByteWriter to) {
        to.hash(file).i32(rank).f64(alpha).i64(parameters).bool(training.isPresent());
        training.ifPresent(round -> round.write(to));
    }
}
