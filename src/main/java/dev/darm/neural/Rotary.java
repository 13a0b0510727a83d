package dev.darm.neural;

import com.esotericsoftware.kryo.io.Output;

/**
 * Rotary positions (Su and others 2021) for the input of {@link Attention}, which is one sample: in each head of the queries and keys, neighbouring
 * columns are turned by an angle that grows with the token's place.
 *
 * @param turns a row for each place, with the cosine and the sine for each pair of a head
 */
record Rotary(Matrix turns) implements Layer {

    /** The longest wavelength over the shortest, about. */
    static final float BASE = 10_000;

    static Rotary of(int places, int headWidth) {
        float[] turns = new float[places * headWidth];
        for (int i = 0; i < turns.length; i += 2) {
            int place = i / headWidth;
            double angle = place * StrictMath.pow(BASE, -(double) (i % headWidth) / headWidth);
            turns[i] = (float) StrictMath.cos(angle);
            turns[i + 1] = (float) StrictMath.sin(angle);
        }
        return new Rotary(Matrix.of(turns, headWidth));
    }

    @Override
    public Output forward(Matrix input, Weights weights) {
        return new Output(turned(input, 1), (slope, _) -> turned(slope, -1));
    }

    private Matrix turned(Matrix matrix, int direction) {
        Matrix turned = matrix.repeated(1);
        float[] values = turned.values();
        int queriesAndKeys = matrix.columns() / 3 * 2;
        for (int row = 0; row < matrix.rows(); row++) {
            for (int column = 0; column < queriesAndKeys; column += 2) {
                int at = turned.start(row) + column;
                int turn = turns.start(row) + column % turns.columns();
                float cosine = turns.values()[turn];
                float sine = direction * turns.values()[turn + 1];
                float first = values[at];
                values[at] = first * cosine - values[at + 1] * sine;
                values[at + 1] = first * sine + values[at + 1] * cosine;
            }
        }
        return turned;
    }
}
