package dev.darm.neural;

/**
 * One differentiable step of a network, from a whole matrix to another. A row is one sample, or one token of a sample whose tokens
 * follow each other. No layer lets one sample act on another, and none changes the matrix that it is given.
 */
sealed interface Layer
        permits Abreast,
                Adapted,
                RmsNorm,
                Rotary,
                SwiGlu,
                Attention,
                Dense,
                LayerNorm,
                MeanPool,
                Positions,
                Rectifier,
                Reshape,
                Residual,
                Series,
                TiedScores,
                TokenTable {

    Output forward(Matrix input, Weights weights);

    /** The result of a layer, and the way back through it. */
    record Output(Matrix value, Backward backward) {}

    /** The backward pass that belongs to one forward pass. */
    interface Backward {

        /**
         * Adds the derivatives of the loss by the layer's weights to {@code gradient}, and returns those by its input.
         *
         * @param slope the derivatives of the loss by the layer's output
         */
        Matrix apply(Matrix slope, float[] gradient);
    }

    /** The weights of one pass. */
    interface Weights {

        float[] flat();

        /** The output of a dense layer: the one place where agents that share a base differ. */
        default Matrix through(Dense layer, Matrix input) {
            return layer.apply(input, flat());
        }
    }
}
