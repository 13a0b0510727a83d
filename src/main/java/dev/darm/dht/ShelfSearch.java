package dev.darm.dht;

import java.util.ArrayList;
import java.util.List;

/** The search of some shelves of one node: all entries are rated by their largest components, and the best of them measured in full. */
final class ShelfSearch {

    /** So many more than are wanted are measured in full. */
    private static final int SPARE = 16;

    /** Lets a vector find itself at a reach of 1. */
    private static final double ROUNDING = 1e-5;

    private final float[] along = new float[PackedVector.DIRECTIONS];
    private long searches;

    /** Up to {@code k} entries of wide reach and as many of narrow reach. */
    List<Neighbour> nearest(List<Shelf> shelves, PackedVector vector, int k) {
        if (shelves.isEmpty()) return List.of();
        vector.spread(along);
        searches++;
        List<Neighbour> found = new ArrayList<>();
        measure(candidates(shelves, false, k), k, found);
        measure(candidates(shelves, true, k), k, found);
        return found;
    }

    private List<DhtEntry> candidates(List<Shelf> shelves, boolean narrow, int k) {
        Shortlist best = new Shortlist(k + SPARE);
        List<DhtEntry> candidates = new ArrayList<>();
        for (int number = 0; number < shelves.size(); number++) {
            Shelf shelf = shelves.get(number);
            if (narrow != shelf.key > KeySpace.COMMON) continue;
            for (int i = 0, end = Math.min(shelf.size(), Shelf.DEPTH); i < end; i++) {
                if (shelf.key == KeySpace.COMMON) {
                    if (isCandidate(shelf, i)) candidates.add(shelf.rated(i).entry);
                } else if (!narrow || !shelf.isFar(i, along)) {
                    float estimate = shelf.estimate(i, along);
                    if (best.wants(estimate) && isCandidate(shelf, i)) best.offer(number * Shelf.DEPTH + i, estimate);
                }
            }
        }
        for (int place : best.numbers())
            candidates.add(shelves.get(place / Shelf.DEPTH).rated(place % Shelf.DEPTH).entry);
        return candidates;
    }

    /** Each entry once a search, and none that was emptied. */
    private boolean isCandidate(Shelf shelf, int index) {
        Shelved shelved = shelf.rated(index);
        if (shelved.seenBy == searches) return false;
        shelved.seenBy = searches;
        return !shelved.entry.isEmpty();
    }

    private void measure(List<DhtEntry> candidates, int k, List<Neighbour> found) {
        Shortlist best = new Shortlist(k);
        float[] cosines = new float[candidates.size()];
        // in a short loop the waits for memory overlap
        int[] sizes = new int[cosines.length];
        for (int i = 0; i < sizes.length; i++)
            sizes[i] = candidates.get(i).vector().size();
        for (int i = 0; i < cosines.length; i++) {
            cosines[i] = sizes[i] == 0 ? 0 : candidates.get(i).vector().cosine(along);
            if (cosines[i] + ROUNDING >= candidates.get(i).reach()) best.offer(i, cosines[i]);
        }
        for (int i : best.numbers()) found.add(Neighbour.of(candidates.get(i), cosines[i]));
    }
}
