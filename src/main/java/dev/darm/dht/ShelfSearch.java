package dev.darm.dht;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The search of some shelves of one node: all entries are rated by their largest components, and the best of them measured in full. */
final class ShelfSearch {

    /** So many more than are wanted are measured in full. */
    private static final int SPARE = 16;

    /** Lets a vector find itself at a reach of 1. */
    private static final double ROUNDING = 1e-5;

    /** More than any two cosines are apart. */
    private static final float BEHIND_ALL = 4;

    private final SoughtVector sought = new SoughtVector();
    private long searches;

    /** Up to {@code k} entries of wide reach and as many of narrow reach. */
    List<Neighbour> nearest(List<Shelf> shelves, PackedVector vector, int k) {
        if (shelves.isEmpty()) return List.of();
        sought.set(vector);
        searches++;
        List<Neighbour> found = new ArrayList<>();
        measure(candidates(shelves, false, k), k, found);
        measure(candidates(shelves, true, k), k, found);
        return found;
    }

    /** No entry is touched but those of a common shelf and the best: of a large table few are in the processor's cache. */
    private List<Shelved> candidates(List<Shelf> shelves, boolean narrow, int k) {
        List<Shelved> candidates = new ArrayList<>();
        for (Shelf shelf : shelves) if (!narrow && shelf.key == KeySpace.COMMON) addAll(shelf, candidates);
        boolean anyCommon = !candidates.isEmpty();
        Shortlist best = new Shortlist(k + SPARE);
        for (int number = 0; number < shelves.size(); number++) {
            Shelf shelf = shelves.get(number);
            if (narrow ? shelf.key <= KeySpace.COMMON : shelf.key >= KeySpace.COMMON) continue;
            for (int i = 0, end = Math.min(shelf.size(), Shelf.DEPTH); i < end; i++) {
                if (narrow && shelf.isFar(i, sought)) continue;
                float estimate = shelf.estimate(i, sought);
                if (!best.wants(estimate)) continue;
                Shelved shelved = shelf.rated(i);
                if (shelved == null || anyCommon && shelved.seenBy == searches) continue;
                if (narrow) estimate = rank(shelved.entry, estimate);
                // on another shelf it had the same estimate
                if (!best.has(estimate, place -> at(shelves, place) == shelved))
                    best.offer(number * Shelf.DEPTH + i, estimate);
            }
        }
        for (int place : best.numbers()) candidates.add(at(shelves, place));
        return candidates;
    }

    /** Narrow entries that are {@linkplain DhtEntry#isUnfit unfit} get the places that the others leave. */
    private static float rank(DhtEntry entry, float nearness) {
        return entry.narrow() && entry.isUnfit() ? nearness - BEHIND_ALL : nearness;
    }

    private static Shelved at(List<Shelf> shelves, int place) {
        return Objects.requireNonNull(shelves.get(place / Shelf.DEPTH).rated(place % Shelf.DEPTH));
    }

    /** Each entry once a search. */
    private void addAll(Shelf shelf, List<Shelved> candidates) {
        for (int i = 0, end = Math.min(shelf.size(), Shelf.DEPTH); i < end; i++) {
            Shelved shelved = shelf.rated(i);
            if (shelved == null || shelved.seenBy == searches) continue;
            shelved.seenBy = searches;
            candidates.add(shelved);
        }
    }

    private void measure(List<Shelved> candidates, int k, List<Neighbour> found) {
        if (candidates.isEmpty()) return;
        // in short loops the waits for memory overlap
        DhtEntry[] entries = new DhtEntry[candidates.size()];
        for (int i = 0; i < entries.length; i++) entries[i] = candidates.get(i).entry;
        int[] sizes = new int[entries.length];
        for (int i = 0; i < entries.length; i++) sizes[i] = entries[i].vector().size();
        Shortlist best = new Shortlist(k);
        float[] cosines = new float[entries.length];
        for (int i = 0; i < entries.length; i++) {
            cosines[i] = sizes[i] == 0 ? 0 : sought.cosine(entries[i].vector());
            if (cosines[i] + ROUNDING >= entries[i].reach()) best.offer(i, rank(entries[i], cosines[i]));
        }
        for (int i : best.numbers()) found.add(Neighbour.of(entries[i], cosines[i]));
    }
}
