package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Sketch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The use of a {@link Sketch} in the place of a question's sentence vector, for a quick list of memories. It stands in where it agrees with what the words
 * found, and where the encoder does not answer. What shares no telling word with memory still waits for the encoder, which is better at that.
 */
final class Sketches {

    /** Among more entries a rare name tells what is asked about. Chosen: to go by it at any size cost two answers in a thousand. */
    static final int MANY = 1_000;

    private final boolean compares;
    private final Holdings holdings;
    private final RecallSettings settings;

    /** @param sentences the version of the sentence encoder, where there is one */
    Sketches(Optional<String> sentences, Holdings holdings, RecallSettings settings) {
        this.compares = sentences.filter(Sketch.ENCODER::equals).isPresent();
        this.holdings = holdings;
        this.settings = settings;
    }

    private boolean serve(Lookup lookup) {
        return compares
                && lookup.isOnlyListed()
                && lookup.question().language() == Language.ENGLISH
                && lookup.question().text().length() <= settings.maxQuestionChars();
    }

    /** Whether the encoder is asked only once the words are found, for they may make it needless. */
    boolean wordsGoFirst(Lookup lookup) {
        return serve(lookup) || lookup.triesWordsFirst();
    }

    /** {@code lookup} with its sketch and what lies near that, found while the words are still searched. A name may make that needless, and a filter dear. */
    Lookup ahead(Lookup lookup) {
        if (!serve(lookup)
                || lookup.vectors().isPresent()
                || lookup.hasNames()
                || !lookup.filter().looksEverywhere()) return lookup;
        Probe sketch = sketch(lookup);
        return lookup.with(Optional.of(sketch.near(holdings.byMeaning(lookup, sketch))));
    }

    private static Probe sketch(Lookup lookup) {
        return Probe.of(List.of(Sketch.of(lookup.question().text())));
    }

    /**
     * {@code lookup}, ready with a sketch where that lies near the best of the {@code words} that have just come. In a large memory one on a rare name is
     * compared with those alone: what else lies near is said of other things.
     */
    Lookup tried(Lookup lookup, RecallMessage.Searched words) {
        if (lookup.ready() || !serve(lookup)) return lookup;
        Optional<Hash> best = admitted(words, lookup).findFirst();
        if (best.isEmpty()) return lookup;
        Probe sketch = lookup.vectors().orElseGet(() -> sketch(lookup));
        if (holdings.meanings().cosines(sketch).applyAsDouble(best.get()) < settings.candidateCosine()) return lookup;
        boolean narrow = holdings.longTermSize() > MANY && lookup.hasRareName(words);
        return lookup.with(Optional.of(
                        narrow ? sketch.among(admitted(words, lookup).toList()) : sketch))
                .readied();
    }

    private Stream<Hash> admitted(RecallMessage.Searched words, Lookup lookup) {
        return words.ranked().stream()
                .map(LexicalIndex.Ranked::key)
                .filter(key -> holdings.admits(key, lookup.filter()))
                .map(holdings::claimId);
    }

    /** {@code lookup} with the {@code vectors} that encoders made, and a sketch where the sentence encoder made none. */
    Lookup encoded(Lookup lookup, Optional<Probe> vectors) {
        if (!serve(lookup) || vectors.flatMap(made -> made.of(Sketch.ENCODER)).isPresent()) return lookup.with(vectors);
        List<Embedding> all = new ArrayList<>(vectors.map(Probe::embeddings).orElse(List.of()));
        all.add(Sketch.of(lookup.question().text()));
        return lookup.with(Optional.of(Probe.of(all)));
    }
}
