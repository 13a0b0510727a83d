package dev.darm.neural;

import dev.darm.codec.SplitMix64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.SingularValueDecomposition;

/**
 * A low-rank adapter (Hu and others 2021; DARM-ANN 3.0 §7.1): it changes each matrix W that it names into W + (α / r) · B · A. Immutable.
 *
 * @param alpha α, above 0
 * @param factors by the name of the matrix, such as {@code blk.0.attn_q}; one at least, all of one rank
 */
public record Lora(float alpha, SortedMap<String, Factors> factors) {

    /**
     * The two factors for one matrix.
     *
     * @param a rank × inputs
     * @param b outputs × rank
     */
    public record Factors(WeightMatrix a, WeightMatrix b) {}

    /** @throws IllegalArgumentException if α is out of range, or the ranks differ */
    public Lora {
        if (!(alpha > 0 && Float.isFinite(alpha)))
            throw new IllegalArgumentException("alpha: expected a number above 0, found " + alpha);
        if (factors.isEmpty())
            throw new IllegalArgumentException("expected the factors of one matrix at least, found none");
        int rank = factors.firstEntry().getValue().a.rows();
        factors.forEach((name, pair) -> {
            if (pair.a.rows() != rank || pair.b.columns() != rank)
                throw new IllegalArgumentException("%s: expected factors of rank %d, found A of %s and B of %s"
                        .formatted(name, rank, pair.a, pair.b));
        });
        factors = Collections.unmodifiableSortedMap(new TreeMap<>(factors));
    }

    /** An adapter that changes nothing yet, with α = 2r: B is zero, and A follows from {@code seed}. */
    public static Lora untrained(List<Llama.Projection> projections, int rank, long seed) {
        SortedMap<String, Factors> factors = new TreeMap<>();
        for (Llama.Projection one : projections) {
            Layout layout = new Layout();
            layout.random(rank, one.inputs(), 1 / Math.sqrt(one.inputs()));
            factors.put(
                    one.name(),
                    new Factors(
                            new WeightMatrix(rank, one.inputs(), layout.initial(SplitMix64.at(seed, factors.size()))),
                            new WeightMatrix(one.outputs(), rank, new float[one.outputs() * rank])));
        }
        return new Lora(2 * rank, factors);
    }

    /**
     * The adapter of a rank, with α = 2r, whose products are nearest to these: their singular value decompositions, cut off (Eckart and Young 1936). Rows of A
     * have length 1, as in an untrained one, so that training can go on from it.
     *
     * @param rank from 1 to the least number of rows or columns
     */
    public static Lora nearest(SortedMap<String, WeightMatrix> products, int rank) {
        SortedMap<String, Factors> factors = new TreeMap<>();
        products.forEach((name, product) -> {
            int rows = product.rows();
            int columns = product.columns();
            if (rank < 1 || rank > Math.min(rows, columns))
                throw new IllegalArgumentException(
                        "rank: expected 1 to " + Math.min(rows, columns) + " for " + name + ", found " + rank);
            float[] values = product.matrix().values();
            double[][] wide = new double[rows][columns];
            for (int i = 0; i < values.length; i++) wide[i / columns][i % columns] = values[i];
            SingularValueDecomposition parts = new SingularValueDecomposition(new Array2DRowRealMatrix(wide, false));
            RealMatrix left = parts.getU();
            RealMatrix right = parts.getV();
            double[] weights = parts.getSingularValues();
            float[] a = new float[rank * columns];
            float[] b = new float[rows * rank];
            for (int i = 0; i < a.length; i++) a[i] = (float) right.getEntry(i % columns, i / columns);
            for (int i = 0; i < b.length; i++)
                b[i] = (float) (left.getEntry(i / rank, i % rank) * weights[i % rank] / 2);
            factors.put(name, new Factors(new WeightMatrix(rank, columns, a), new WeightMatrix(rows, rank, b)));
        });
        return new Lora(2 * rank, factors);
    }

    /**
     * One adapter that does what all these do together, θ + Σ (α / r) · B · A (DARM-ANN 3.0 §4). Their factors are put side by side, so its rank is the sum of
     * theirs, and it has α = r.
     *
     * @param all one at least
     * @throws IllegalArgumentException if two of them give one matrix different sizes
     */
    public static Lora sum(List<Lora> all) {
        int rank = all.stream().mapToInt(Lora::rank).sum();
        SortedMap<String, Llama.Projection> changed = new TreeMap<>();
        for (Lora one : all)
            for (Llama.Projection projection : one.projections())
                if (!changed.computeIfAbsent(projection.name(), _ -> projection).equals(projection))
                    throw new IllegalArgumentException(
                            projection.name() + ": expected the same size in all adapters, found two");
        SortedMap<String, Factors> factors = new TreeMap<>();
        changed.forEach((name, size) -> {
            Matrix a = Matrix.zeros(rank, size.inputs());
            Matrix b = Matrix.zeros(size.outputs(), rank);
            int at = 0;
            for (Lora one : all) {
                Factors pair = one.factors.get(name);
                if (pair != null) {
                    a.band(at, one.rank()).add(1, pair.a.matrix());
                    b.part(0, size.outputs(), at, one.rank()).add(one.scale(), pair.b.matrix());
                }
                at += one.rank();
            }
            factors.put(name, new Factors(WeightMatrix.of(a), WeightMatrix.of(b)));
        });
        return new Lora(rank, factors);
    }

    /** With its factors rounded to half precision, by 2⁻¹¹ of each at most; its file is then half as large. */
    public Lora inSixteenBits() {
        SortedMap<String, Factors> rounded = new TreeMap<>(factors);
        rounded.replaceAll((_, pair) -> new Factors(pair.a.inSixteenBits(), pair.b.inSixteenBits()));
        return new Lora(alpha, rounded);
    }

    public int rank() {
        return factors.firstEntry().getValue().a.rows();
    }

    /** The matrices that it changes, in the order of their names. */
    public List<Llama.Projection> projections() {
        return factors.entrySet().stream()
                .map(one -> new Llama.Projection(
                        one.getKey(), one.getValue().b.rows(), one.getValue().a.columns()))
                .toList();
    }

    /** α / r. */
    public float scale() {
        return alpha / rank();
    }

    /** The numbers in all its factors. */
    public long parameters() {
        return rank() * parametersOfARank(projections());
    }

    /** The numbers that an adapter of these matrices has for each of its ranks. */
    public static long parametersOfARank(List<Llama.Projection> changed) {
        return changed.stream().mapToLong(one -> one.inputs() + one.outputs()).sum();
    }

    /**
     * (α / r) · B · A for each matrix.
     *
     * @throws IllegalArgumentException if a product is too large for a float
     */
    public SortedMap<String, WeightMatrix> products() {
        SortedMap<String, WeightMatrix> products = new TreeMap<>();
        factors.keySet().forEach(name -> products.put(name, product(name)));
        return products;
    }

    /** One of {@link #products}, by its name. */
    public WeightMatrix product(String name) {
        Factors pair = Objects.requireNonNull(factors.get(name), name);
        Matrix product = Matrix.zeros(pair.b.rows(), pair.a.columns());
        product.add(scale(), pair.b.matrix().times(pair.a.matrix()));
        return WeightMatrix.of(product);
    }
}
