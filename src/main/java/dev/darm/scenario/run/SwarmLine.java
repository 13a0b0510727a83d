package dev.darm.scenario.run;

import akka.actor.typed.ActorRef;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.node.DarmNode;
import dev.darm.node.swarm.SwarmDoor;
import dev.darm.sim.engine.Engine;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.world.Stages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The way from a run to the swarm's hosts: each request is a step of a machine, and its reply an event of the run. */
record SwarmLine(Engine engine) {

    private static final long PATIENCE = 60_000_000_000L;

    /** Nothing happens where the node does not run. */
    void step(SimulatedNode node, Consumer<SwarmDoor> what) {
        node.machine().submit(node.machine().incarnation(), () -> {
            DarmNode running = node.node();
            if (running != null
                    && node.port() != null
                    && GatewayDoor.of(running.system()).swarm().orElse(null) instanceof SwarmDoor door)
                what.accept(door);
        });
    }

    /** {@code then} is not called when no reply comes. */
    void ask(SimulatedNode node, Function<ActorRef<SwarmReply>, SwarmCommand> request, Consumer<SwarmReply> then) {
        step(
                node,
                door -> door.request(request)
                        .thenAccept(reply -> engine.at(engine.localNow(), () -> then.accept(reply))));
    }

    /** Takes the reply of a door, or why there is none. */
    interface Replied<T> {
        void with(@Nullable T reply, @Nullable Throwable failure);
    }

    /** {@code then} is not called when the node does not run. */
    <T> void call(
            SimulatedNode node, Function<SwarmDoor, ? extends CompletionStage<? extends T>> request, Replied<T> then) {
        step(
                node,
                door -> CompletableFuture.completedStage(door)
                        .thenCompose(open -> request.apply(open).<T>thenApply(reply -> reply))
                        .whenComplete((reply, failure) -> engine.at(
                                engine.localNow(),
                                () -> then.with(reply, failure == null ? null : Stages.cause(failure)))));
    }

    /**
     * Lets the run go on until the door has replied, for a minute at most. Not from within an event.
     *
     * @throws UncheckedIOException that says why it has not
     */
    <T> T await(SimulatedNode node, Function<SwarmDoor, ? extends CompletionStage<? extends T>> request) {
        List<Supplier<T>> replies = new ArrayList<>();
        this.<T>call(
                node,
                request,
                (reply, failure) -> replies.add(() -> {
                    if (reply == null)
                        throw unanswered(failure == null ? "no reply" : String.valueOf(failure.getMessage()));
                    return reply;
                }));
        engine.runUntil(() -> !replies.isEmpty(), engine.now() + PATIENCE);
        if (replies.isEmpty()) throw unanswered(node.name() + " does not answer");
        return replies.getFirst().get();
    }

    static UncheckedIOException unanswered(String why) {
        return new UncheckedIOException(new IOException(why));
    }

    /** Lets the run go on until the reply is there, for a minute at most. Not from within an event. */
    <T extends SwarmReply> Optional<T> await(
            SimulatedNode node, Class<T> expected, Function<ActorRef<SwarmReply>, SwarmCommand> request) {
        if (node.port() == null) return Optional.empty();
        List<SwarmReply> replies = new ArrayList<>();
        ask(node, request, replies::add);
        engine.runUntil(() -> !replies.isEmpty(), engine.now() + PATIENCE);
        return replies.stream().filter(expected::isInstance).map(expected::cast).findFirst();
    }
}
