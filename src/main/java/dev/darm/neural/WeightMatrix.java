package dev.darm.neural;

import java.util.Arrays;

/** A matrix of finite numbers, row after row, as the files of models have them: a row for each output. Immutable. */
public final class WeightMatrix {

    private final Matrix matrix;

    /** @throws IllegalArgumentException unless {@code values} are {@code rows} × {@code columns} finite numbers, one at least */
    public WeightMatrix(int rows, int columns, float[] values) {
        if (rows < 1 || columns < 1 || (long) rows * columns != values.length)
            throw new IllegalArgumentException(
                    "expected " + rows + " × " + columns + " numbers, one at least, found " + values.length);
        Floats.requireFinite("weights", values, values.length);
        matrix = Matrix.of(values.clone(), columns);
    }

    static WeightMatrix of(Matrix matrix) {
        return new WeightMatrix(
                matrix.rows(), matrix.columns(), matrix.repeated(1).values());
    }

    /** Not to be changed. */
    Matrix matrix() {
        return matrix;
    }

    public int rows() {
        return matrix.rows();
    }

    public int columns() {
        return matrix.columns();
    }

    /** With each number rounded to IEEE half precision, but for those that are too large for it. */
    WeightMatrix inSixteenBits() {
        float[] values = values();
        for (int i = 0; i < values.length; i++) {
            float rounded = Float.float16ToFloat(Float.floatToFloat16(values[i]));
            if (Float.isFinite(rounded)) values[i] = rounded;
        }
        return new WeightMatrix(rows(), columns(), values);
    }

    /** A copy of its numbers. */
    public float[] values() {
        return matrix.values().clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WeightMatrix that
                && columns() == that.columns()
                && Arrays.equals(matrix.values(), that.matrix.values());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(matrix.values());
    }

    @Override
    public String toString() {
        return rows() + " × " + columns();
    }
}
