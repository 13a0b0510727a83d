package dev.darm.memory.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.memory.index.ExactScan.Match;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class IndexKindTest {

    private static final int DIMENSIONS = 96;
    private static final List<float[]> VECTORS = Neighbours.madeUp(3_000, DIMENSIONS);

    private static VectorScan<Integer> filled(IndexKind kind, List<float[]> vectors) {
        VectorScan<Integer> index = kind.make(vectors.getFirst().length);
        for (int key = 0; key < vectors.size(); key++) index.put(key, Direction.of(vectors.get(key)));
        return index;
    }

    private static List<Integer> nearest(VectorScan<Integer> index, float[] query, int k) {
        return index.top(query, k, -1, any -> true).stream().map(Match::key).toList();
    }

    /** Over several epochs, and with each search in the middle of one. */
    @ParameterizedTest
    @EnumSource
    void whatIsThereIsFoundAndWhatIsGoneIsNotWhileVectorsComeAndGo(IndexKind kind) {
        Random random = new Random(1);
        VectorScan<Integer> index = kind.make(DIMENSIONS);
        Map<Integer, float[]> there = new HashMap<>();
        int missed = 0;
        for (float[] vector : VECTORS) {
            int key = random.nextInt(900);
            float[] old = there.remove(key);
            if (random.nextInt(5) == 0) assertThat(index.remove(key)).isEqualTo(old != null);
            else {
                index.put(key, Direction.of(vector));
                there.put(key, vector);
            }
            if (old != null) assertThat(index.hit(old, 0.97)).isEmpty();
            int other = random.nextInt(900);
            float[] wanted = there.get(other);
            if (wanted != null && !index.hit(wanted, 0.97).map(Match::key).equals(Optional.of(other))) missed++;
        }

        assertThat(index.size()).isEqualTo(there.size());
        assertThat(missed).isLessThanOrEqualTo(kind == IndexKind.HNSW ? 5 : 0);
        if (index instanceof ApproximateIndex<Integer> approximate)
            assertThat(approximate.epochs()).isGreaterThan(1);
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"EXACT", "LSH"})
    void nineOfTheTenNearestAreFoundAndOnlyAdmittedOnes(IndexKind kind) {
        List<float[]> base = VECTORS.subList(0, 2_000);
        VectorScan<Integer> exact = filled(IndexKind.EXACT, base);
        VectorScan<Integer> index = filled(kind, base);
        long found = 0;
        for (float[] query : VECTORS.subList(2_000, 2_100))
            found += nearest(index, query, 10).stream()
                    .filter(nearest(exact, query, 10)::contains)
                    .count();

        assertThat(found).isGreaterThan(kind == IndexKind.FOUR_BITS ? 850 : 900);
        assertThat(index.top(base.getFirst(), 10, -1, key -> key % 7 == 3))
                .hasSize(10)
                .allMatch(one -> one.key() % 7 == 3);
    }

    /** P43. */
    @Test
    void threeTablesFind999Of1000ThatAreAsNearAsAQuestionAskedAgain() {
        List<float[]> base = Neighbours.madeUp(2_000, 384);
        VectorScan<Integer> index = filled(IndexKind.LSH, base);
        Neighbours near = new Neighbours(base, 1);

        assertThat(IntStream.range(0, 4_000)
                        .filter(at -> index.hit(near.near(base.get(at % 2_000), 0.95), 0.94)
                                .isEmpty())
                        .count())
                .isLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource
    void theSameWritesGiveTheSameFinds(IndexKind kind) {
        List<float[]> base = VECTORS.subList(0, 800);
        VectorScan<Integer> one = filled(kind, base);
        VectorScan<Integer> other = filled(kind, base);

        for (float[] query : VECTORS.subList(800, 850))
            assertThat(nearest(one, query, 50)).isEqualTo(nearest(other, query, 50));
    }

    @ParameterizedTest
    @EnumSource
    void whatIsNoVectorOfItsDimensionsIsRefusedAndZeroIsNearNothing(IndexKind kind) {
        VectorScan<Integer> index = filled(kind, VECTORS.subList(0, 700));
        float[] broken = VECTORS.getFirst().clone();
        broken[5] = Float.NaN;

        assertThatThrownBy(() -> index.hit(broken, 0)).hasMessageContaining("finite");
        assertThatThrownBy(() -> index.hit(new float[3], 0)).hasMessage("expected 96 dimensions, found 3");
        assertThatThrownBy(() -> index.put(0, new byte[3])).hasMessage("expected 96 dimensions, found 3");
        index.put(700, new byte[DIMENSIONS]);
        assertThat(index.size()).isEqualTo(701);
        assertThat(index.hit(new float[DIMENSIONS], 0.1)).isEmpty();
    }

    @Test
    void aHundredThousandNearDuplicatesHideNoOtherVectorAndCanBeTakenOut() {
        VectorScan<Integer> index = filled(IndexKind.LSH, VECTORS.subList(0, 1_000));
        Neighbours near = new Neighbours(VECTORS, 1);
        List<byte[]> alike = Stream.generate(() -> Direction.of(near.near(VECTORS.getFirst(), 0.9999)))
                .limit(100)
                .toList();
        for (int key = 1_000; key < 101_000; key++) index.put(key, alike.get(key % 100));

        for (int key = 1; key < 1_000; key++)
            assertThat(index.hit(VECTORS.get(key), 0.99)).map(Match::key).hasValue(key);
        for (int key = 1_000; key < 101_000; key++) index.remove(key);
        assertThat(nearest(index, VECTORS.getFirst(), 1)).containsExactly(0);
    }
}
