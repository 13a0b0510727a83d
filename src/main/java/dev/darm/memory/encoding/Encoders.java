package dev.darm.memory.encoding;

import dev.darm.metrics.Meter;
import dev.darm.world.World;
import java.util.Optional;

/** The encoder that the settings ask for. */
public final class Encoders {

    private Encoders() {}

    /** The encoder of {@code settings} with the built-in corpus statistics. */
    public static Encoder of(EncodingSettings settings, World world) {
        return of(settings, world, CorpusStatistics.PRIOR);
    }

    /** The sentence encoder beside it, where the settings ask for one. */
    public static Optional<Encoder> sentences(EncodingSettings settings, World world) {
        return settings.sentences().map(server -> served(server, world));
    }

    /** The judge of what answers, where the settings ask for a sentence encoder: the same process is both. */
    public static Optional<Reranker> reranker(EncodingSettings settings, World world) {
        return settings.sentences().map(server -> new HttpReranker(server, world.http()));
    }

    /** The encoder of {@code settings}; a model server has no use for {@code statistics}. */
    public static Encoder of(EncodingSettings settings, World world, CorpusStatistics statistics) {
        return switch (settings.kind()) {
            case NGRAM, AUTO -> new NgramEncoder(settings.dimensions(), statistics);
            case OLLAMA -> served(settings.ollama(), world);
        };
    }

    private static Encoder served(EncodingSettings.Ollama server, World world) {
        return new OllamaEncoder(server, world.http(), () -> world.meters().count(Meter.VECTORS_REFUSED, 1));
    }
}
