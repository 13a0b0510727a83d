package dev.darm.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import dev.darm.node.Notary.Heard;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks other nodes for their {@link Whereabouts}, and takes no answer but one that the node itself signed. */
final class Inquiry {

    private static final Logger LOG = LoggerFactory.getLogger(Inquiry.class);

    /** Far above what thousands of members take. */
    private static final int MOST_BYTES = 1 << 20;

    private final ActorSystem<?> system;
    private final World world;
    private final Notary notary;
    private final Optional<Herald.Joiner> joiner;

    /** Nodes whose address somebody else holds, or whose key is not the one that this node knows. */
    private final Set<String> strangers = ConcurrentHashMap.newKeySet();

    private volatile boolean ended;

    /** @param joiner this node, where it asks in order to join */
    Inquiry(ActorSystem<?> system, Notary notary, Optional<Herald.Joiner> joiner) {
        this.joiner = joiner;
        this.system = system;
        this.world = WorldExtension.of(system);
        this.notary = notary;
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "end-inquiries", this::end);
    }

    /** A pool of connections that ends with its actor system may log a stack trace. One that was told to end does not, so nobody waits for that. */
    private CompletionStage<Done> end() {
        ended = true;
        var _ = Http.get(system).shutdownAllConnectionPools();
        return CompletableFuture.completedStage(Done.done());
    }

    /** Asks {@code node} where it is; empty when it does not answer, or somebody else does. Never fails. */
    CompletionStage<Optional<Heard>> ask(NodeAddress node) {
        if (ended) return CompletableFuture.completedStage(Optional.empty());
        byte[] nonce = world.secret(Notary.NONCE);
        return Http.get(system)
                .singleRequest(HttpRequest.GET(WhereaboutsRoute.address(node, nonce, joiner)))
                .thenCompose(reply -> reply.entity()
                        .withSizeLimit(MOST_BYTES)
                        .toStrict(Founding.FRESH.toMillis(), system)
                        .thenApply(body -> reply.status().equals(StatusCodes.OK)
                                ? judge(node, nonce, body.getData().toArray())
                                : Optional.<Heard>empty()))
                .exceptionally(silent -> Optional.empty());
    }

    private Optional<Heard> judge(NodeAddress node, byte[] nonce, byte[] answer) {
        Optional<Heard> heard = notary.check(node.name(), nonce, answer);
        if (heard.isPresent()) strangers.remove(node.name());
        else if (strangers.add(node.name()))
            LOG.warn(
                    "who answers at {} is not {}, or has a key that this node does not know; the answer counts for"
                            + " nothing",
                    node.httpAddress(),
                    node.name());
        return heard;
    }
}
