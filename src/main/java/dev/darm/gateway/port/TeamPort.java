package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The teams and models of a fleet, as a node offers them. Requests are the bodies that {@code openapi.yaml} describes, and results are what {@link Json} writes. Each
 * method throws, or fails with, a {@link Refusal}.
 */
public interface TeamPort {

    /** Stores a team as somebody wrote it; one that was written so last stays as training has made it. */
    CompletionStage<?> save(ObjectNode team);

    /** The team as {@link #save} would store it. */
    CompletionStage<?> validate(ObjectNode team);

    CompletionStage<?> teams();

    CompletionStage<?> history(String team);

    CompletionStage<?> rollBack(ObjectNode request);

    /**
     * Begins a run; done when it has ended, or after the seconds that the request waits.
     *
     * @param agent that asks, in whose name the team remembers; empty for who has the node's own token
     */
    CompletionStage<JobView> run(ObjectNode request, Optional<String> agent);

    /** Begins a training; of no rounds, the comparison with one agent alone. */
    CompletionStage<JobView> train(ObjectNode request);

    /** @param seconds to wait for its end */
    CompletionStage<JobView> job(String id, int from, int seconds);

    /** Has a job end with what it has; done when it has, or after some seconds. */
    CompletionStage<JobView> cancel(ObjectNode request);

    CompletionStage<?> models();

    CompletionStage<?> addModel(ObjectNode model);

    CompletionStage<?> removeModel(ObjectNode request);

    /** Has each model, or the one that is named, write a few words. */
    CompletionStage<?> probe(ObjectNode request);

    CompletionStage<?> route(ObjectNode request);

    /** Begins a job in which every model does the same tasks, from which the router learns. */
    CompletionStage<JobView> teach(ObjectNode request);

    /** Begins a job in which this node fetches the file or folder of a model from the others, by its hash. */
    CompletionStage<JobView> pull(ObjectNode request);
}
