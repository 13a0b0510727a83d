package dev.darm.memory.encoding;

import dev.darm.world.Effort;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/** The latest readings of texts or claims, each in the place that the hash code of what was read names. Safe for threads. */
public final class LatestReadings<K, T> {

    private record Kept<K, T>(K key, T read) {}

    private final AtomicReferenceArray<Kept<K, T>> latest;
    private final Function<K, T> reader;

    /**
     * @param places how many are kept at most, 1 or more
     * @param reader gives the same for the same key, each time; it takes no virtual time, whatever it declares
     */
    public LatestReadings(int places, Function<K, T> reader) {
        this.latest = new AtomicReferenceArray<>(places);
        this.reader = reader;
    }

    /** The reading of {@code key}: the one that was kept, or a new one. */
    public T of(K key) {
        int place = Math.floorMod(key.hashCode(), latest.length());
        Kept<K, T> kept = latest.get(place);
        if (kept != null && kept.key.equals(key)) return kept.read;
        T read = Effort.uncounted(() -> reader.apply(key));
        latest.set(place, new Kept<>(key, read));
        return read;
    }
}
