package dev.darm.memory.index;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The three-dimensional LSH array of DARM-ANN 6.0 §7.1: three tables of 256³ buckets, of which only those that hold something take room. With the one bucket of a
 * query a vector at a cosine of 0.95 is found far less often than in the paper's 99.9 % of cases; so the neighbouring buckets are probed too, the likeliest first (Lv
 * et al. 2007). It finds what is very near, as a cache needs it, and is no good for what is merely related.
 */
final class LshArray implements Finder {

    private static final int TABLES = CrossPolytopes.TABLES;
    private static final int AXES = CrossPolytopes.AXES;
    private static final int NONE = -1;

    /** The cells of an axis that are probed at first, and at most. */
    private static final int FEW = 3;

    private static final int MANY = 32;

    /** The rows that are looked at, however many share the buckets. */
    private static final int MOST_ROWS = 2_000;

    /** Ranks on the three axes, a byte each, by their product; first those of {@value #FEW} cells. */
    private static final int[] FIRST = probes(FEW, 0, FEW * FEW * FEW);

    private static final int[] FURTHER = probes(MANY, FEW, 1_000);

    private final Rows rows;
    private final CrossPolytopes hashes;
    private final int[][][] cells = new int[TABLES][AXES][MANY];

    /** Chains of entries by their buckets' hashes; an entry is a row in a table, numbered row × {@value #TABLES} + table. */
    private final int[] heads;

    private int[] buckets = {};
    private int[] after = {};
    private int[] before = {};

    LshArray(Rows rows, int epoch) {
        this.rows = rows;
        this.hashes = new CrossPolytopes(rows.mean(), epoch);
        // the next epoch is there before it holds 2.5 times as many
        this.heads =
                new int[Integer.highestOneBit(Math.min(1 << 26, 16 * Math.max(rows.size(), ApproximateIndex.EXACT)))];
        Arrays.fill(heads, NONE);
    }

    private static int[] probes(int ranks, int without, int most) {
        return IntStream.range(0, ranks * ranks * ranks)
                .mapToObj(at -> new int[] {at % ranks, at / ranks % ranks, at / ranks / ranks})
                .filter(rank -> Math.max(rank[0], Math.max(rank[1], rank[2])) >= without)
                .sorted(Comparator.comparingInt(rank -> (rank[0] + 1) * (rank[1] + 1) * (rank[2] + 1)))
                .limit(most)
                .mapToInt(rank -> rank[0] | rank[1] << 8 | rank[2] << 16)
                .toArray();
    }

    @Override
    public void add(int row) {
        if (buckets.length < TABLES * (row + 1)) {
            int room = 2 * TABLES * (row + 1);
            buckets = Arrays.copyOf(buckets, room);
            after = Arrays.copyOf(after, room);
            before = Arrays.copyOf(before, room);
        }
        hashes.turn(rows.direction(row), rows.inverseLength(row));
        for (int table = 0; table < TABLES; table++) {
            rank(table, 1);
            int entry = TABLES * row + table;
            buckets[entry] = bucket(table, 0);
            int chain = chain(buckets[entry]);
            before[entry] = NONE;
            after[entry] = heads[chain];
            if (heads[chain] != NONE) before[heads[chain]] = entry;
            heads[chain] = entry;
        }
    }

    @Override
    public void remove(int row) {
        for (int entry = TABLES * row; entry < TABLES * (row + 1); entry++) {
            if (before[entry] == NONE) heads[chain(buckets[entry])] = after[entry];
            else after[before[entry]] = after[entry];
            if (after[entry] != NONE) before[after[entry]] = before[entry];
        }
    }

    @Override
    public void find(byte[] asked, int k, IntPredicate admitted, IntPredicate enough) {
        hashes.turn(asked, Direction.inverseLength(asked));
        int left = MOST_ROWS;
        for (int table = 0; table < TABLES && left > 0; table++)
            left = probe(table, FEW, FIRST, left, admitted, enough);
        for (int table = 0; table < TABLES && left > 0; table++)
            left = probe(table, MANY, FURTHER, left, admitted, enough);
    }

    /** Returns how many of {@code most} rows may still be looked at; 0 when it is enough. */
    private int probe(int table, int ranked, int[] probes, int most, IntPredicate admitted, IntPredicate enough) {
        rank(table, ranked);
        int left = most;
        for (int ranks : probes) {
            int bucket = bucket(table, ranks);
            for (int entry = heads[chain(bucket)]; entry != NONE; entry = after[entry]) {
                if (buckets[entry] != bucket) continue;
                if (admitted.test(entry / TABLES) && enough.test(entry / TABLES) || --left == 0) return 0;
            }
        }
        return left;
    }

    private void rank(int table, int most) {
        for (int axis = 0; axis < AXES; axis++) hashes.nearest(table, axis, most, cells[table][axis]);
    }

    private int bucket(int table, int ranks) {
        int[][] own = cells[table];
        return table << 24 | own[0][ranks & 0xFF] << 16 | own[1][ranks >> 8 & 0xFF] << 8 | own[2][ranks >> 16];
    }

    private int chain(int bucket) {
        return bucket * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(heads.length) + 1;
    }
}
