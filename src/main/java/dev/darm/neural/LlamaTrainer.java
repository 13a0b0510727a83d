package dev.darm.neural;

import java.util.List;

/** The training of a {@link Llama} on texts by AdamW: of all its weights, or of an adapter alone. For one thread at a time. */
public final class LlamaTrainer {

    /** The greatest length of a gradient. */
    private static final double CLIP = 1;

    private final LlamaLayers layers;
    private final float alpha;
    private final AdamW optimiser;

    private LlamaTrainer(LlamaLayers layers, float alpha, double learningRate) {
        this.layers = layers;
        this.alpha = alpha;
        optimiser = new AdamW(layers.trained(), learningRate);
    }

    /** @param learningRate above 0, at most 1 */
    public static LlamaTrainer ofAll(Llama model, double learningRate) {
        return new LlamaTrainer(LlamaLayers.whole(model), 0, learningRate);
    }

    /**
     * @param from an adapter with factors for every projection
     * @param fourBits whether the projections of the base are kept in NF4 (QLoRA)
     * @throws IllegalArgumentException if the adapter does not fit
     */
    public static LlamaTrainer ofAdapter(Llama base, Lora from, double learningRate, boolean fourBits) {
        base.requireFits(from);
        return new LlamaTrainer(new LlamaLayers(base, from, fourBits), from.alpha(), learningRate);
    }

    /** Learns from one batch, and returns its loss before the step in nats a token. */
    public double step(List<String> texts) {
        float[] gradient = new float[layers.weights().length];
        double loss = layers.loss(texts, gradient);
        double squares = 0;
        for (int i = 0; i < layers.trained(); i++) squares += (double) gradient[i] * gradient[i];
        float shortened = (float) Math.min(1, CLIP / Math.sqrt(squares));
        for (int i = 0; i < layers.trained(); i++) gradient[i] *= shortened;
        optimiser.step(layers.weights(), gradient);
        return loss;
    }

    /** The model as it is now; the base, where an adapter is trained. */
    public Llama model() {
        return layers.model();
    }

    /** @throws IllegalArgumentException if no adapter is trained, or the training has diverged */
    public Lora adapter() {
        return new Lora(alpha, layers.factors());
    }
}
