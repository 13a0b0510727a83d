package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class PostingsTest {
    @Property(tries = 200)
    void postingsAreAMapOfSortedSets(@ForAll List<@IntRange(max = 17) Integer> changes) {
        Postings<Integer, Integer> postings = new Postings<>();
        Map<Integer, TreeSet<Integer>> plain = new TreeMap<>();

        for (int change : changes) {
            int key = change % 3;
            int value = change / 3 % 3;
            TreeSet<Integer> values = plain.computeIfAbsent(key, any -> new TreeSet<>());
            if (change < 9) {
                postings.add(key, value);
                values.add(value);
            } else {
                postings.remove(key, value);
                values.remove(value);
            }
            if (values.isEmpty()) plain.remove(key);

            assertThat(postings.of(key)).containsExactlyElementsOf(values);
            assertThat(postings.keys()).hasSize(postings.size()).containsExactlyInAnyOrderElementsOf(plain.keySet());
        }
    }
}
