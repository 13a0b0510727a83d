package dev.darm.memory.knowledge;

import dev.darm.memory.claim.Claim;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * The latest readings of claims, each in the place that its claim's hash code names. On its way into long-term memory a claim is
 * looked at some ten times within seconds, and reading it is most of what a look costs.
 */
final class LatestReadings<T> {

    private record Kept<T>(Claim claim, T read) {}

    private final AtomicReferenceArray<Kept<T>> latest = new AtomicReferenceArray<>(8_192);
    private final Function<Claim, T> reader;

    /** @param reader gives the same for the same claim, each time */
    LatestReadings(Function<Claim, T> reader) {
        this.reader = reader;
    }

    T of(Claim claim) {
        int place = Math.floorMod(claim.hashCode(), latest.length());
        Kept<T> kept = latest.get(place);
        if (kept != null && kept.claim.equals(claim)) return kept.read;
        T read = reader.apply(claim);
        latest.set(place, new Kept<>(claim, read));
        return read;
    }
}
