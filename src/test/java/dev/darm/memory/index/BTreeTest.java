package dev.darm.memory.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class BTreeTest {

    @Property(tries = 60)
    void itIsASortedMapWhoseHeightKeepsItsBound(@ForAll @IntRange(min = 2, max = 6) int degree, @ForAll long seed) {
        BTree<Integer, Integer> tree = new BTree<>(degree);
        TreeMap<Integer, Integer> map = new TreeMap<>();
        Random random = new Random(seed);

        for (int step = 0; step < 3_000; step++) {
            int key = random.nextInt(400);
            // it grows, then shrinks to nothing
            boolean adds = step < 1_000 ? random.nextInt(4) > 0 : step < 1_500 && random.nextBoolean();
            assertThat(adds ? tree.put(key, step) : tree.remove(key))
                    .isEqualTo(adds ? map.put(key, step) : map.remove(key));
            assertThat(tree.get(key ^ 1)).isEqualTo(map.get(key ^ 1));
            if (!map.isEmpty())
                assertThat(2 * Math.pow(degree, tree.height() - 1) - 1).as("P7").isLessThanOrEqualTo(map.size());
            if (step % 500 != 0) continue;
            List<Map.Entry<Integer, Integer>> entries = new ArrayList<>();
            tree.forEach((one, value) -> entries.add(Map.entry(one, value)));
            assertThat(entries).hasSize(tree.size()).containsExactlyElementsOf(map.entrySet());
        }
    }

    @Test
    void aMillionKeysAreFourNodesDeep() {
        BTree<Integer, Boolean> tree = new BTree<>(32);
        for (int key = 0; key < 1_000_000; key++) tree.put(key, true);

        assertThat(tree.height()).isEqualTo(4);
    }
}
