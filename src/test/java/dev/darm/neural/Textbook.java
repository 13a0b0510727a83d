package dev.darm.neural;

import java.util.List;

/** The layers once more, from their formulas and in double precision. It shares no arithmetic with what it is held against. */
record Textbook(double[] weights) {

    private interface Element {
        double at(int row, int column);
    }

    private interface Term {
        double at(int index);
    }

    static double[][] widened(Matrix matrix) {
        return table(matrix.rows(), matrix.columns(), (r, c) -> matrix.values()[matrix.start(r) + c]);
    }

    static double squared(double[][] outputs, double[][] targets) {
        return sum(outputs.length, r -> sum(outputs[r].length, c -> Math.pow(outputs[r][c] - targets[r][c], 2)))
                / outputs.length;
    }

    static double crossEntropy(double[][] scores, int[] expected) {
        Term surprise = r -> Math.log(sum(scores[r].length, c -> Math.exp(scores[r][c]))) - scores[r][expected[r]];
        return sum(scores.length, surprise) / scores.length;
    }

    double[][] forward(Layer layer, double[][] x) {
        int rows = x.length;
        int width = x[0].length;
        Term flat = i -> x[i / width][i % width];
        return switch (layer) {
            case Dense dense -> table(rows, dense.matrix().columns(), (r, c) -> dense(dense, x[r], c));
            case LayerNorm(Tensor gain, Tensor bias) ->
                table(rows, width, (r, c) -> standard(x[r], c) * weight(gain, 0, c) + weight(bias, 0, c));
            case Attention attention -> table(rows, width / 3, (r, c) -> attended(attention, x, r, c));
            case Rectifier _ -> table(rows, width, (r, c) -> Math.max(0, x[r][c]));
            case Reshape(int columns) -> table(rows * width / columns, columns, (r, c) -> flat.at(r * columns + c));
            case MeanPool(int n) -> table(rows / n, width, (r, c) -> sum(n, i -> x[r * n + i][c]) / n);
            case Positions(Tensor t) -> table(rows, width, (r, c) -> x[r][c] + weight(t, r % t.rows(), c));
            case TokenTable(Tensor t) -> table(rows * width, t.columns(), (r, c) -> weight(t, (int) flat.at(r), c));
            case TiedScores(Tensor t) -> table(rows, t.rows(), (r, c) -> sum(width, i -> x[r][i] * weight(t, c, i)));
            case RmsNorm(Tensor gain) ->
                table(
                        rows,
                        width,
                        (r, c) -> x[r][c]
                                / Math.sqrt(sum(width, i -> x[r][i] * x[r][i]) / width + LayerNorm.EPSILON)
                                * weight(gain, 0, c));
            case SwiGlu _ -> table(rows, width / 2, (r, c) -> x[r][c] / (1 + Math.exp(-x[r][c])) * x[r][width / 2 + c]);
            case Rotary(Matrix turns) ->
                table(rows, width, (r, c) -> c < width / 3 * 2 ? turned(x[r], r, c, turns.columns()) : x[r][c]);
            case Adapted adapted -> {
                double[][] frozen = widened(adapted.frozen().get());
                Element change = (i, c) ->
                        sum(adapted.up().rows(), k -> weight(adapted.down(), i, k) * weight(adapted.up(), k, c));
                yield table(
                        rows,
                        frozen[0].length,
                        (r, c) -> sum(width, i -> x[r][i] * (frozen[i][c] + adapted.scale() * change.at(i, c))));
            }
            case Abreast(List<Layer> layers) -> {
                List<double[][]> all =
                        layers.stream().map(one -> forward(one, x)).toList();
                int each = all.getFirst()[0].length;
                yield table(rows, each * all.size(), (r, c) -> all.get(c / each)[r][c % each]);
            }
            case Residual(Layer inner) -> {
                double[][] y = forward(inner, x);
                yield table(rows, width, (r, c) -> x[r][c] + y[r][c]);
            }
            case Series series -> {
                double[][] y = x;
                for (Layer next : series.layers()) y = forward(next, y);
                yield y;
            }
        };
    }

    private double dense(Dense layer, double[] x, int column) {
        double bias = layer.bias() == null ? 0 : weight(layer.bias(), 0, column);
        return bias + sum(x.length, i -> x[i] * weight(layer.matrix(), i, column));
    }

    private static double turned(double[] x, int place, int column, int headWidth) {
        int first = column - column % 2;
        double angle = place * Math.pow(10_000, -(double) (first % headWidth) / headWidth);
        return column == first
                ? x[first] * Math.cos(angle) - x[first + 1] * Math.sin(angle)
                : x[first] * Math.sin(angle) + x[first + 1] * Math.cos(angle);
    }

    private static double standard(double[] x, int column) {
        double mean = sum(x.length, i -> x[i]) / x.length;
        double variance = sum(x.length, i -> Math.pow(x[i] - mean, 2)) / x.length;
        return (x[column] - mean) / Math.sqrt(variance + LayerNorm.EPSILON);
    }

    private static double attended(Attention layer, double[][] x, int row, int column) {
        int first = row - row % layer.tokens();
        int seen = layer.causal() ? row - first + 1 : layer.tokens();
        int size = layer.headWidth();
        int query = column - column % size;
        int key = layer.width() + query;
        Term share = t -> Math.exp(sum(size, i -> x[row][query + i] * x[first + t][key + i]) / Math.sqrt(size));
        return sum(seen, t -> share.at(t) * x[first + t][2 * layer.width() + column]) / sum(seen, share);
    }

    private double weight(Tensor tensor, int row, int column) {
        return weights[tensor.at() + row * tensor.columns() + column];
    }

    private static double sum(int count, Term term) {
        double sum = 0;
        for (int i = 0; i < count; i++) sum += term.at(i);
        return sum;
    }

    private static double[][] table(int rows, int columns, Element element) {
        double[][] table = new double[rows][columns];
        for (int r = 0; r < rows; r++) for (int c = 0; c < columns; c++) table[r][c] = element.at(r, c);
        return table;
    }
}
