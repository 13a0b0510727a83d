package dev.darm.agent.team;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.encoding.Encoder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sentence vectors of the texts that one training or study compares, each made once. One caller at a time. */
final class TextMeanings {

    private static final Logger LOG = LoggerFactory.getLogger(TextMeanings.class);

    /** Few enough for one request, and for the time that it may take on a small machine. */
    private static final int AT_ONCE = 8;

    private final Optional<Encoder> encoder;
    private final Map<String, Embedding> known = new HashMap<>();

    TextMeanings(Optional<Encoder> encoder) {
        this.encoder = encoder;
    }

    /** A function that has the vector of each of {@code texts}; nothing where there is no encoder or it does not answer, so that words must do. */
    CompletionStage<Optional<Function<String, Embedding>>> of(Collection<String> texts) {
        if (encoder.isEmpty()) return CompletableFuture.completedStage(Optional.empty());
        List<List<String>> due = texts.stream()
                .distinct()
                .filter(text -> !known.containsKey(text))
                .gather(Gatherers.windowFixed(AT_ONCE))
                .toList();
        return Examination.inTurn(
                        due,
                        some -> encoder.get().embedLater(some).thenAccept(made -> {
                            for (int at = 0; at < some.size(); at++) known.put(some.get(at), made.get(at));
                        }))
                .handle((done, failure) -> {
                    if (failure == null) return Optional.of(text -> Objects.requireNonNull(known.get(text)));
                    LOG.debug(
                            "texts of a team are compared by their words, for the sentence encoder does not answer",
                            failure);
                    return Optional.empty();
                });
    }
}
