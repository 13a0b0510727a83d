package dev.darm.learning.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.learning.file.LlamaFile;
import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.neural.Samples;
import dev.darm.neural.WeightMatrix;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** The laws of federated averaging, of replay and of the choice of a rank. */
class AveragingTest {

    private static final Llama.Shape SHAPE = new Llama.Shape(8, 1, 2, 8, 48);

    private static List<Averaging.Trained> trainers(int count, long seed, double deviation) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Averaging.Trained(Samples.adapter(SHAPE, 2, seed + i, deviation), 1 + i))
                .toList();
    }

    @Property(tries = 30)
    void theOrderOfTheTrainersChangesNoBit(@ForAll Averaging.Rule rule, @ForAll int seed) {
        Lora parent = Samples.adapter(SHAPE, 2, seed - 1L, 0.1);
        List<Averaging.Trained> all = trainers(5, seed, 0.3);
        List<Averaging.Trained> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));

        assertThat(new Averaging(rule, 3).of(parent, shuffled, 1).adapter())
                .isEqualTo(new Averaging(rule, 3).of(parent, all, 1).adapter());
    }

    @Property(tries = 30)
    void nobodyMovesAnAdapterByMoreThanTwiceTheClip(
            @ForAll Averaging.Rule rule, @ForAll int seed, @ForAll @IntRange(min = -1, max = 30) int power) {
        Lora parent = Samples.adapter(SHAPE, 2, seed - 1L, 0.1);

        Lora moved = new Averaging(rule, 0.5)
                .of(parent, trainers(4, seed, Math.pow(10, power)), 1)
                .adapter();

        assertThat(Averaging.length(Averaging.update(parent, moved))).isBetween(1e-3, 1.0);
    }

    @Property(tries = 100)
    void withLiarsEachNumberLiesBetweenHonestOnes(
            @ForAll boolean median,
            @ForAll @IntRange(min = 1, max = 4) int liars,
            @ForAll boolean allThere,
            @ForAll long seed) {
        Random random = new Random(seed);
        int honest = allThere ? 2 * liars + 1 : liars + 1;
        List<double[]> updates = IntStream.range(0, honest + liars)
                .mapToObj(k -> random.doubles(20)
                        .map(x -> k < honest ? x : 1e9 * (x - 0.3))
                        .toArray())
                .toList();

        double[] combined = new Averaging(median ? Averaging.Rule.MEDIAN : Averaging.Rule.TRIMMED_MEAN, 1)
                .combined(updates, new int[updates.size()], liars);

        for (int i = 0; i < combined.length; i++) {
            int at = i;
            double[] range = updates.stream()
                    .limit(honest)
                    .mapToDouble(update -> update[at])
                    .sorted()
                    .toArray();
            assertThat(combined[i]).isBetween(range[0], range[honest - 1]);
        }
    }

    @Test
    void productsAreAveragedAndNotFactors() {
        Lora one = Samples.adapter(SHAPE, 2, 1, 0.3);
        // the same product, whose factors would average to nothing
        SortedMap<String, Lora.Factors> negated = new TreeMap<>();
        one.factors()
                .forEach((name, pair) -> negated.put(name, new Lora.Factors(negated(pair.a()), negated(pair.b()))));
        List<Averaging.Trained> both =
                List.of(new Averaging.Trained(one, 1), new Averaging.Trained(new Lora(one.alpha(), negated), 1));

        Lora average = new Averaging(Averaging.Rule.MEAN, 1000)
                .of(Lora.untrained(SHAPE.projections(), 2, 1), both, 0)
                .adapter();

        assertThat(Averaging.length(Averaging.update(one, average))).isLessThan(1e-4);
    }

    private static WeightMatrix negated(WeightMatrix matrix) {
        float[] values = matrix.values();
        for (int i = 0; i < values.length; i++) values[i] = -values[i];
        return new WeightMatrix(matrix.rows(), matrix.columns(), values);
    }

    @Test
    void updatesThatDoNotFitAreRefused() {
        Lora parent = Samples.adapter(SHAPE, 2, 1, 0.1);

        assertThatThrownBy(() -> Averaging.update(parent, Samples.adapter(SHAPE, 3, 1, 0.1)))
                .hasMessageContaining("rank 2, found one of rank 3");
        assertThatThrownBy(() -> Averaging.update(parent, Samples.adapter(new Llama.Shape(8, 1, 2, 12, 48), 2, 1, 0.1)))
                .hasMessageContaining("for others");
        assertThatThrownBy(() -> Averaging.update(
                        parent,
                        new Lora(3e38f, Samples.adapter(SHAPE, 2, 1, 1e3).factors())))
                .hasMessageContaining("expected finite numbers");
        assertThatThrownBy(() -> new Averaging.Trained(parent, 0)).hasMessageContaining("1 example or more");
    }

    @Test
    void replayKeepsWhatWasLearnedBefore() {
        Llama base = LlamaFile.read(ByteBuffer.wrap(LlamaFile.builtIn()));
        LocalTraining.Hyperparameters hyperparameters = new LocalTraining.Hyperparameters(12, 0.01, false);
        List<String> old = List.of("Mira sowed leeks.", "Noor dug up beets.");
        List<String> fresh = List.of("PUMP 17: 440 KPA", "VALVE 3: 12 AMP");
        Lora learned = new LocalTraining(
                        base, Lora.untrained(base.shape().projections(), 4, 1), old, List.of(), hyperparameters, 1)
                .finish();
        LocalTraining replaying = new LocalTraining(base, learned, fresh, old, hyperparameters, 2);

        assertThat(new LocalTraining(
                                base,
                                learned,
                                fresh,
                                old,
                                hyperparameters.withMoreReplay().orElseThrow(),
                                2)
                        .batch())
                .filteredOn(old::contains)
                .hasSize(5);
        assertThat(replaying.batch()).hasSize(7).filteredOn(old::contains).hasSize(2);
        assertThat(base.with(replaying.finish()).loss(old))
                .isLessThan(base.with(new LocalTraining(base, learned, fresh, List.of(), hyperparameters, 2).finish())
                                .loss(old)
                        / 2);
    }

    @Test
    void theKneeIsTheLeastRankWithNineTenthsOfTheGain() {
        assertThat(new RankCurve(new TreeMap<>(Map.of(0, 3.0, 1, 2.5, 2, 2.2, 4, 2.05, 8, 2.0))).knee())
                .isEqualTo(4);
        assertThat(new RankCurve(new TreeMap<>(Map.of(0, 3.0, 1, 3.1, 2, 3.2))).knee())
                .isEqualTo(1);
    }
}
