package dev.darm.agent.team;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The place where the runs of a node's teams begin. Safe for threads. */
public final class TeamRunner {

    private sealed interface Command {}

    private record Start(TeamRun.Order order) implements Command {}

    private record Ended(TeamRun.Order order) implements Command {}

    private final ActorRef<Command> parent;

    private final ActorSystem<?> system;

    private TeamRunner(ActorSystem<?> system, ActorRef<Command> parent) {
        this.system = system;
        this.parent = parent;
    }

    /** Starts the parent of all runs as a child of {@code context}. */
    public static TeamRunner spawn(ActorContext<?> context, Workshop workshop) {
        return new TeamRunner(
                context.getSystem(),
                context.spawn(
                        Behaviors.<Command>receive((own, command) -> {
                            switch (command) {
                                case Start(TeamRun.Order order) ->
                                    own.watchWith(
                                            own.spawnAnonymous(TeamRun.create(order, workshop)), new Ended(order));
                                // after a result this changes nothing
                                case Ended(TeamRun.Order order) ->
                                    order.result()
                                            .completeExceptionally(new IllegalStateException(
                                                    "the run failed; the node's log says why"));
                            }
                            return Behaviors.same();
                        }),
                        "teams"));
    }

    /**
     * Has {@code team} work.
     *
     * @param progress is told a line whenever something has happened, from any thread
     */
    public CompletionStage<TeamResult> run(
            Team team, Errand errand, Cancellation cancellation, Consumer<String> progress) {
        return start(
                new TeamRun.Order(team, errand, cancellation, progress, Optional.empty(), new CompletableFuture<>()));
    }

    /** The same, and {@code soFar} is given what works out, on any thread, the result that stands if this node is lost, whenever that changes. */
    public CompletionStage<TeamResult> run(
            Team team,
            Errand errand,
            Cancellation cancellation,
            Consumer<String> progress,
            Consumer<Supplier<TeamResult>> soFar) {
        return start(
                new TeamRun.Order(team, errand, cancellation, progress, Optional.of(soFar), new CompletableFuture<>()));
    }

    /** Has {@code action} done when {@code time} has passed. */
    void after(Duration time, Runnable action) {
        system.scheduler().scheduleOnce(time, action, system.executionContext());
    }

    private CompletionStage<TeamResult> start(TeamRun.Order order) {
        parent.tell(new Start(order));
        return order.result();
    }
}
