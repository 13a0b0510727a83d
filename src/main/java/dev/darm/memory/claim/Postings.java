package dev.darm.memory.claim;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An inverted index: for each key the sorted set of values that were posted under it. Most keys of a memory, such as names and numbers, have one value, which
 * takes a fifth of the room of a set here. Not safe for threads.
 */
public final class Postings<K, V extends Comparable<? super V>> {
    private final Map<K, V> single = new HashMap<>();
    private final Map<K, TreeSet<V>> several = new HashMap<>();

    /** Posts {@code value} under {@code key}; an equal one that is there stays. */
    public void add(K key, V value) {
        TreeSet<V> known = several.get(key);
        if (known == null) {
            V only = single.putIfAbsent(key, value);
            if (only == null || only.equals(value)) return;
            single.remove(key);
            known = new TreeSet<>();
            known.add(only);
            several.put(key, known);
        }
        known.add(value);
    }

    /** Takes {@code value} from {@code key}, if it is there. */
    public void remove(K key, V value) {
        TreeSet<V> known = several.get(key);
        if (known == null) single.remove(key, value);
        else if (known.remove(value) && known.size() == 1) {
            several.remove(key);
            single.put(key, known.first());
        }
    }

    /** The values of {@code key}, the least first; good until the next change. */
    public Set<V> of(K key) {
        V only = single.get(key);
        if (only != null) return Collections.singleton(only);
        TreeSet<V> known = several.get(key);
        return known == null ? Collections.emptySet() : Collections.unmodifiableSet(known);
    }

    /** The keys that have a value, in an order that depends on their hash codes. */
    public Stream<K> keys() {
        return Stream.concat(single.keySet().stream(), several.keySet().stream());
    }

    /** The number of keys that have a value. */
    public int size() {
        return single.size() + several.size();
    }
}
