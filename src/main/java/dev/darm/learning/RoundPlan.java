package dev.darm.learning;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Averaging;
import dev.darm.learning.train.LocalTraining;
import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The plan of one round, from which each trainer knows its share and each head can make the result again.
 *
 * @param parent the adapter to go on from; {@link Hash#ZERO} for none
 * @param trainers sorted, one at least, and no more than there are fresh examples
 * @param old replayed among the fresh ones
 */
public record RoundPlan(
        BaseModel base,
        Hash parent,
        int rank,
        LocalTraining.Hyperparameters hyperparameters,
        Averaging averaging,
        long seed,
        List<String> trainers,
        List<Example> fresh,
        List<Example> old)
        implements Canonical {

    /** Of each kind. */
    static final int MOST_EXAMPLES = 2_048;

    public static final int HIGHEST_RANK = 64;

    private static final int MOST_PARAMETERS = 600_000;

    public RoundPlan {
        trainers = List.copyOf(new TreeSet<>(trainers));
        fresh = List.copyOf(fresh);
        old = List.copyOf(old);
        if (rank < 1
                || rank > HIGHEST_RANK
                || trainers.isEmpty()
                || fresh.size() < trainers.size()
                || Math.max(fresh.size(), old.size()) > MOST_EXAMPLES)
            throw new IllegalArgumentException(
                    "expected a rank of 1 to %d, and from one example for each trainer to %d in all; found rank %d, and %d examples for %d trainers"
                            .formatted(HIGHEST_RANK, MOST_EXAMPLES, rank, fresh.size(), trainers.size()));
    }

    /** The fresh examples of a trainer; none for who is none. All replay the same old ones. */
    List<Example> share(String trainer) {
        int place = trainers.indexOf(trainer);
        return IntStream.range(0, fresh.size())
                .filter(i -> i % trainers.size() == place)
                .mapToObj(fresh::get)
                .toList();
    }

    /** The adapter that all trainers begin with: the parent, brought to the plan's rank and to every projection where it is not so. */
    Lora start(Llama model, Optional<AdapterFile> parent) {
        Lora untrained = Lora.untrained(model.shape().projections(), rank, seed);
        int highest = highestRank(model, HIGHEST_RANK);
        Declined.unless(
                rank <= highest, "rank " + rank + " is too high for this base; expected " + highest + " at most");
        if (parent.isEmpty()) return untrained;
        Lora before = parent.get().lora();
        // it comes from another node, and the product of two thin matrices may be of any size
        model.requireFits(before);
        Declined.unless(
                rank >= before.rank(),
                "expected rank " + before.rank() + " of the deployed adapter or a higher one, found " + rank + "; "
                        + beginAnew(base));
        if (rank == before.rank() && before.projections().equals(untrained.projections())) return before;
        SortedMap<String, WeightMatrix> products = untrained.products();
        products.putAll(before.products());
        return Lora.nearest(products, rank);
    }

    /** The highest rank up to {@code most} that fits the matrices of {@code model}, and whose update travels in one message. */
    static int highestRank(Llama model, int most) {
        long eachRank = Lora.parametersOfARank(model.shape().projections());
        return (int) Math.min(
                Math.min(most, MOST_PARAMETERS / eachRank),
                Math.min(model.shape().width(), model.shape().hidden()));
    }

    /** Empty where more cannot be replayed. */
    Optional<RoundPlan> withMoreReplay() {
        return hyperparameters
                .withMoreReplay()
                .filter(_ -> !old.isEmpty())
                .map(more -> new RoundPlan(base, parent, rank, more, averaging, seed, trainers, fresh, old));
    }

    static String beginAnew(BaseModel base) {
        return "`./darm adapter rollback base --base " + base.file().brief() + "` lets you begin anew";
    }

    public static RoundPlan read(ByteReader from) {
        return from.valid(() -> new RoundPlan(
                BaseModel.read(from),
                from.hash(),
                from.i32(),
                new LocalTraining.Hyperparameters(from.i32(), from.f64(), from.bool(), from.i32()),
                new Averaging(Averaging.Rule.valueOf(from.text()), from.f64()),
                from.i64(),
                from.list(ByteReader::text),
                from.list(Example::read),
                from.list(Example::read)));
    }

    @Override
    public void write(ByteWriter to) {
        base.write(to);
        to.hash(parent)
                .i32(rank)
                .i32(hyperparameters.steps())
                .f64(hyperparameters.learningRate())
                .bool(hyperparameters.fourBits())
                .i32(hyperparameters.replayed());
        to.text(averaging.rule().name()).f64(averaging.clip()).i64(seed);
        to.list(trainers, ByteWriter::text).list(fresh).list(old);
    }
}
