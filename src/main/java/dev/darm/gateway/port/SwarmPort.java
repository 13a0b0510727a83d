package dev.darm.gateway.port;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The swarm of dividing agents, as a node offers it. Results are records or maps that {@link Json} writes; {@code openapi.yaml} gives their
 * fields. Each method throws, or fails with, a {@link Refusal}.
 */
public interface SwarmPort {

    /** A text to learn from; without a format the ending of its name tells it. */
    record Source(String name, String text, Optional<GatewayPort.Format> format) {}

    /**
     * The result of forgetting.
     *
     * @param sentences that the swarm had, and gives no more
     * @param away the nodes that were out of reach: they forget these too when they are back, but a sentence that only they hold was not found
     */
    record Forgotten(int sentences, List<String> away) {}

    /** Its state, figures, niches, fittest agents and past. */
    CompletionStage<?> status();

    /**
     * Trains a founder and starts a swarm; done when the training begins.
     *
     * @param settings keys of {@code darm.swarm.start} that are to differ from this node's
     */
    CompletionStage<?> found(List<Source> sources, Map<String, String> settings);

    /**
     * Makes an empty swarm of the charter of an export, which {@link #add} fills.
     *
     * @param ancestor the lineage whose children the first agents are; empty when those of the export come
     */
    CompletionStage<?> restore(String charter, Optional<String> ancestor, Map<String, String> settings);

    /** Takes in a piece of an export, before which stood {@code first} agents. */
    CompletionStage<?> add(String piece, int first);

    /** Lets that swarm run, after its last piece. */
    CompletionStage<?> filled();

    /** The page of an export at a cursor; the first is at the empty one. */
    CompletionStage<?> export(String cursor);

    CompletionStage<?> run(boolean running);

    CompletionStage<?> wipe();

    CompletionStage<?> keep(String lineage, boolean keep);

    CompletionStage<?> ask(String question);

    /** The last rung of the recall ladder: the swarm's answer if one runs and has any. Never fails. */
    CompletionStage<Optional<Object>> guess(String question);

    CompletionStage<?> feedback(String answer, boolean good);

    /** Takes back the votes against the answers to a question. */
    CompletionStage<?> pardon(String question);

    /** Has it forget a sentence and the votes on it, for as long as this swarm lives. Reads all entries of the DHT. */
    CompletionStage<Forgotten> forgetSentence(String sentence);

    /** The same for all sentences of a document or folder, named as at its start. */
    CompletionStage<Forgotten> forgetSource(String source);

    /** The tree of the living agents. */
    CompletionStage<?> lineage();
}
