package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.CompletionStage;

/**
 * The adapters of a fleet, as a node offers them. Requests are the bodies that {@code openapi.yaml} describes, and results are what {@link Json} writes. Each
 * method fails with a {@link Refusal}. Those that return a job are for heads; any other node says 503.
 */
public interface LearningPort {

    CompletionStage<?> status();

    CompletionStage<?> adapters();

    CompletionStage<?> adapter(String name);

    /** A piece of the file of an adapter or base, from a byte on. */
    CompletionStage<?> download(String hash, int offset);

    CompletionStage<?> upload(ObjectNode piece);

    /** Hashes every file that the chain names. */
    CompletionStage<?> verify();

    /** Runs the deployed model on a text. */
    CompletionStage<?> trial(ObjectNode request);

    CompletionStage<JobView> train(ObjectNode request);

    /** Has the fleet keep an adapter that was uploaded to this node. */
    CompletionStage<JobView> adopt(ObjectNode request);

    CompletionStage<JobView> deploy(ObjectNode request);

    CompletionStage<JobView> rollBack(ObjectNode request);

    /** @param seconds to wait for its end */
    CompletionStage<JobView> job(String id, int from, int seconds);

    /** Has a job end with what is agreed on so far. */
    CompletionStage<JobView> cancel(ObjectNode request);
}
