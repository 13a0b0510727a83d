package dev.darm.memory.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SignScanTest {

    private static final int DIMENSIONS = 100;

    private static float[] vector(Random random) {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) vector[i] = (float) random.nextGaussian();
        return vector;
    }

    @Property(tries = 40)
    void aSmallOneFindsWhatAnExactScanFinds(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 40) int k, @ForAll boolean some) {
        Random random = new Random(seed);
        SignScan<Integer> signs = new SignScan<>(DIMENSIONS);
        ExactScan<Integer> exact = new ExactScan<>(DIMENSIONS);
        for (int step = 0; step < 900; step++) {
            int key = random.nextInt(500);
            if (random.nextInt(3) == 0) {
                assertThat(signs.remove(key)).isEqualTo(exact.remove(key));
            } else {
                byte[] direction = Direction.of(vector(random));
                signs.put(key, direction);
                exact.put(key, direction);
            }
        }
        float[] query = Direction.unit(Direction.of(vector(random)));
        Predicate<Integer> admitted = some ? key -> key % 3 == 0 : any -> true;

        List<Integer> found = signs.top(query, k, 0.05, admitted).stream()
                .map(ExactScan.Match::key)
                .toList();

        assertThat(signs.size()).isEqualTo(exact.size());
        assertThat(found)
                .containsExactlyElementsOf(exact.top(query, k, 0.05, admitted).stream()
                        .map(ExactScan.Match::key)
                        .toList());
    }

    @Test
    void onlyTheNearestAreAskedWhetherTheyAreAdmittedUnlessFewAre() {
        Random random = new Random(3);
        SignScan<Integer> signs = new SignScan<>(DIMENSIONS);
        for (int key = 0; key < 12_000; key++) signs.put(key, Direction.of(vector(random)));
        float[] query = vector(random);
        Set<Integer> asked = new HashSet<>();

        assertThat(signs.top(query, 30, -1, key -> asked.add(key) && key % 2 == 0))
                .hasSize(30)
                .allMatch(one -> one.key() % 2 == 0);
        assertThat(asked).hasSizeLessThan(6 * SignScan.EXACT);
        assertThat(signs.top(query, 30, -1, key -> key % 1000 == 0)).hasSize(12);
    }

    /** Sentences lie in clouds around what they speak of, and so do these vectors. */
    @Test
    void inALargeOneHardlyAnyOfTheNearestIsMissed() {
        Random random = new Random(7);
        SignScan<Integer> signs = new SignScan<>(DIMENSIONS);
        ExactScan<Integer> exact = new ExactScan<>(DIMENSIONS);
        float[][] subjects = new float[400][];
        for (int i = 0; i < subjects.length; i++) subjects[i] = vector(random);
        for (int key = 0; key < 12_000; key++) {
            byte[] direction = Direction.of(around(subjects[key % subjects.length], random));
            signs.put(key, direction);
            exact.put(key, direction);
        }
        int wanted = 0;
        int found = 0;
        for (int i = 0; i < 40; i++) {
            float[] query = around(subjects[i], random);
            Set<Integer> near = new HashSet<>(signs.top(query, 30, 0, any -> true).stream()
                    .map(ExactScan.Match::key)
                    .toList());
            for (ExactScan.Match<Integer> one : exact.top(query, 30, 0)) {
                wanted++;
                if (near.contains(one.key())) found++;
            }
        }

        assertThat((double) found / wanted).isGreaterThan(0.98);
    }

    private static float[] around(float[] subject, Random random) {
        float[] vector = subject.clone();
        for (int i = 0; i < DIMENSIONS; i++) vector[i] += (float) random.nextGaussian();
        return vector;
    }
}
