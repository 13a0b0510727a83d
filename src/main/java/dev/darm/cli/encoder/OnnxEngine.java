package dev.darm.cli.encoder;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A language model in ONNX, as Hugging Face's Optimum exports it. */
record OnnxEngine(ModelFolder model, int context, HuggingFaceTokenizer tokenizer, OnnxDecoder decoder)
        implements ChatEngine {

    /**
     * Loads the model, and has it read a word, so that one which cannot run fails now.
     *
     * @param network the file of the model in {@code folder}
     * @param context no more counts than the model can read
     */
    static OnnxEngine load(Path folder, Path network, int context, int threads) throws IOException {
        ModelFolder files = ModelFolder.read(folder);
        HuggingFaceTokenizer tokenizer = NativeLibraries.tokenizer(files.tokenizer());
        OnnxDecoder decoder;
        try {
            decoder = OnnxDecoder.load(network, files.config(), threads);
        } catch (IOException e) {
            tokenizer.close();
            throw e;
        }
        OnnxEngine loaded = new OnnxEngine(files, Math.min(context, files.context()), tokenizer, decoder);
        try (OnnxDecoder.Reading trial = decoder.reading()) {
            trial.on(loaded.tokens(List.of(new ChatFormat.Message("user", "Hello"))));
        } catch (IOException e) {
            loaded.close();
            throw e;
        }
        return loaded;
    }

    @Override
    public Prompt prompt(List<ChatFormat.Message> messages) {
        long[] prompt = tokens(messages);
        return new Prompt(prompt.length, (sampling, goesOn) -> write(prompt, sampling, goesOn));
    }

    private long[] tokens(List<ChatFormat.Message> messages) {
        return tokenizer.encode(model.prompt(messages)).getIds();
    }

    private Ending write(long[] prompt, Sampling sampling, Predicate<String> goesOn) throws IOException {
        RandomGenerator random = new SplittableRandom(sampling.seed());
        long[] written = {};
        try (OnnxDecoder.Reading reading = decoder.reading()) {
            for (long[] unread = prompt; written.length < sampling.tokens(); ) {
                long token = drawn(reading.on(unread), sampling.temperature(), random);
                if (model.ends().contains(token)) return new Ending(written.length + 1, true);
                unread = new long[] {token};
                written = Arrays.copyOf(written, written.length + 1);
                written[written.length - 1] = token;
                // a token has no text by itself: spaces and letters of several bytes depend on its neighbours
                if (!goesOn.test(tokenizer.decode(written, true))) break;
            }
        }
        return new Ending(written.length, false);
    }

    /** A token by the softmax of the logits, as the largest of them with Gumbel's noise; at no temperature the likeliest. */
    private static long drawn(float[] logits, double temperature, RandomGenerator random) {
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        for (int token = 0; token < logits.length; token++) {
            double score =
                    temperature == 0 ? logits[token] : logits[token] - temperature * Math.log(random.nextExponential());
            if (score > highest) {
                best = token;
                highest = score;
            }
        }
        return best;
    }

    @Override
    public void close() throws IOException {
        tokenizer.close();
        decoder.close();
    }
}
