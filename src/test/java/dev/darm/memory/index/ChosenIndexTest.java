package dev.darm.memory.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChosenIndexTest {

    private final Random random = new Random(1);
    private final List<float[]> vectors = new ArrayList<>();
    private final ChosenIndex<Integer> index = new ChosenIndex<>(16, 600);

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            float[] vector = new float[16];
            for (int d = 0; d < vector.length; d++) vector[d] = (float) random.nextGaussian();
            index.put(vectors.size(), Direction.of(vector));
            vectors.add(vector);
        }
    }

    /** How many of so many searches for a vector that it has find it. */
    private long search(int count) {
        return random.ints(count, 1, vectors.size())
                .filter(key -> index.top(vectors.get(key), 1, 0.99, any -> true).stream()
                        .anyMatch(found -> found.key() == key))
                .count();
    }

    @Test
    void aGraphComesWithSizeAndSearchesAndGoesWithWrites() {
        write(500);
        search(2_500);
        assertThat(index.kind()).as("few").isEqualTo(IndexKind.SIGNS);
        write(1_000);
        assertThat(index.kind()).as("written only").isEqualTo(IndexKind.SIGNS);

        assertThat(search(1_100)).as("while the graph is built").isEqualTo(1_100);
        index.remove(0);
        assertThat(search(800)).isGreaterThan(780);
        assertThat(index.kind()).isEqualTo(IndexKind.HNSW);
        assertThat(index.top(vectors.getFirst(), 1, 0.999, any -> true)).isEmpty();

        write(1_100);
        assertThat(index.kind()).isEqualTo(IndexKind.SIGNS);
        assertThat(search(100)).isEqualTo(100);
    }
}
