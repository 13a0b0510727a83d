package dev.darm.memory.index;

import dev.darm.memory.index.ExactScan.Match;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Vectors by key, of which a search compares only those that a {@link Finder} names; up to {@value #EXACT} of them all. So it may miss one, but every cosine that
 * it gives is exact.
 *
 * <p>A finder that is worn out is replaced in an <em>epoch</em>: each write takes {@value #MOVED} rows more into the next one, and searches use the old one until
 * that has all.
 *
 * <p>One writer, and no reader beside it: not safe for threads.
 */
final class ApproximateIndex<K extends Comparable<? super K>> implements VectorScan<K> {

    static final int EXACT = 500;
    private static final int MOVED = 8;

    /** A finder that has the rows before {@code upTo}. */
    private static final class Epoch {
        final Finder finder;
        final int fitted;
        int upTo;
        int changes;

        Epoch(Finder finder, int fitted) {
            this.finder = finder;
            this.fitted = fitted;
        }
    }

    private final Finder.Maker maker;
    private final Rows rows;
    private final Map<K, Integer> rowOf = new HashMap<>();
    private final List<@Nullable K> keys = new ArrayList<>();
    private @Nullable Epoch current;
    private @Nullable Epoch next;
    private int epochs;

    ApproximateIndex(int dimensions, Finder.Maker maker) {
        if (dimensions < 1) throw new IllegalArgumentException("an index has at least 1 dimension, not " + dimensions);
        this.maker = maker;
        this.rows = new Rows(dimensions);
    }

    @Override
    public int size() {
        return rows.size();
    }

    /** How many finders were begun. */
    int epochs() {
        return epochs;
    }

    @Override
    public void put(K key, byte[] direction) {
        Direction.require(direction.length, rows.dimensions);
        takeOut(key);
        int row = rows.add(direction.clone());
        rowOf.put(key, row);
        if (row == keys.size()) keys.add(key);
        else keys.set(row, key);
        for (Epoch epoch : having(row)) {
            epoch.finder.add(row);
            epoch.changes++;
        }
        goOn();
    }

    @Override
    public boolean remove(K key) {
        if (!takeOut(key)) return false;
        goOn();
        return true;
    }

    private boolean takeOut(K key) {
        Integer row = rowOf.remove(key);
        if (row == null) return false;
        for (Epoch epoch : having(row)) {
            epoch.finder.remove(row);
            epoch.changes++;
        }
        rows.remove(row);
        keys.set(row, null);
        return true;
    }

    private List<Epoch> having(int row) {
        List<Epoch> having = new ArrayList<>(2);
        if (current != null) having.add(current);
        if (next != null && row < next.upTo) having.add(next);
        return having;
    }

    private void goOn() {
        if (next == null
                && (current == null
                        ? size() > EXACT
                        : current.finder.isWorn(Math.max(EXACT, current.fitted), current.changes)))
            next = new Epoch(maker.make(rows, epochs++), size());
        Epoch building = next;
        if (building == null || !building.finder.prepare()) return;
        for (int moved = 0; moved < MOVED; moved++) {
            int row = rows.next(building.upTo);
            if (row < 0) {
                current = building;
                next = null;
                return;
            }
            building.finder.add(row);
            building.upTo = row + 1;
        }
    }

    @Override
    public Optional<byte[]> direction(K key) {
        return Optional.ofNullable(rowOf.get(key))
                .map(row -> rows.direction(row).clone());
    }

    @Override
    public double cosine(K key, byte[] direction, double inverseLength) {
        Integer row = rowOf.get(key);
        return row == null ? 0 : rows.cosine(row, direction, inverseLength);
    }

    @Override
    public List<Match<K>> top(float[] query, int k, double threshold, Predicate<K> admitted) {
        List<Match<K>> found = search(query, k, threshold, admitted, Integer.MAX_VALUE);
        found.sort(Match.nearestFirst());
        return List.copyOf(found.subList(0, Math.clamp(k, 0, found.size())));
    }

    @Override
    public Optional<Match<K>> hit(float[] query, double threshold) {
        List<Match<K>> found = search(query, 1, threshold, any -> true, 1);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    /** Ends when {@code enough} are found. */
    private List<Match<K>> search(float[] query, int k, double threshold, Predicate<K> admitted, int enough) {
        byte[] asked = Direction.asked(query, rows.dimensions);
        double inverse = Direction.inverseLength(asked);
        List<Match<K>> found = new ArrayList<>();
        if (k < 1) return found;
        IntPredicate rowAdmitted = row -> admitted.test(key(row));
        BitSet seen = new BitSet(0);
        IntPredicate compare = row -> {
            // one that ends with its first find loses little by a second look, and spares the set
            if (enough > 1) {
                if (seen.get(row)) return false;
                seen.set(row);
            }
            float cosine = (float) rows.cosine(row, asked, inverse);
            if (cosine >= threshold) found.add(new Match<>(key(row), cosine));
            return found.size() >= enough;
        };
        if (current != null && size() > EXACT) current.finder.find(asked, k, rowAdmitted, compare);
        else
            for (int row = rows.next(0); row >= 0; row = rows.next(row + 1))
                if (rowAdmitted.test(row) && compare.test(row)) break;
        return found;
    }

    private K key(int row) {
        return Objects.requireNonNull(keys.get(row));
    }
}
