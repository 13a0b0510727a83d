package dev.darm.memory.encoding;

import dev.darm.memory.claim.Embedding;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Text to a vector of {@link #dimensions} floats and length 1 (the zero vector for text without a letter or digit).
 * Seed 002 calls it {@code TinyLM.embed}.
 */
public interface Encoder {

    /** Names the encoder and the version of its statistics, such as {@code ngram-512/0}; vectors of different versions do not compare. */
    String version();

    /** This encoder with other corpus statistics; itself when it has no use for them, as a model server's has not. */
    default Encoder with(CorpusStatistics statistics) {
        return this;
    }

    /** The vector of {@code text} under this version's name. */
    default CompletionStage<Embedding> embed(String text) {
        return encode(text).thenApply(vector -> new Embedding(version(), vector));
    }

    /** As {@link #embed}, and fails with an {@link IllegalStateException} where the vector has other {@link #dimensions}. */
    default CompletableFuture<Embedding> checked(String text) {
        return embed(text).toCompletableFuture().thenApply(made -> {
            if (made.dimensions() != dimensions())
                throw new IllegalStateException(
                        "%s gave %d dimensions, not %d".formatted(version(), made.dimensions(), dimensions()));
            return made;
        });
    }

    /** As {@link #embed} for texts that nobody waits for, in their order: where texts have to queue, others go first. Fails when one of them does. */
    default CompletionStage<List<Embedding>> embedLater(List<String> texts) {
        CompletionStage<List<Embedding>> all = CompletableFuture.completedStage(new ArrayList<>());
        for (String text : texts)
            all = all.thenCombine(embed(text), (made, next) -> {
                made.add(next);
                return made;
            });
        return all;
    }

    /** 256 to 4096. */
    int dimensions();

    /** The vector of {@code text}; fails when a model server is needed and does not answer. */
    CompletionStage<float[]> encode(String text);
}
