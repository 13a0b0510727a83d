package dev.darm.journal;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * A persistent actor that handles one command after the other, however many wait for a slow disk.
 *
 * <p>Akka's own {@link EventSourcedBehavior} puts what arrives during a write or a recovery into a stash. It drops what is
 * beyond 4,096 commands, and then handles each command that stores nothing inside the call that handled the one before:
 * some thousand of them overflow the stack of a node's threads, which ends the process. So nothing gets that far here.
 * Commands wait in front of the behaviour, without a limit as in a mailbox, and each has a step of its own.
 *
 * <p>A write that fails stops the actor, and with it its node. Akka's restart would be worse: it ends timers and children that
 * were made outside the behaviour, and replays onto a state that has seen the lost event.
 */
public abstract class PersistentActor<Command, Event, State> extends EventSourcedBehavior<Command, Event, State> {

    /** Tells the actor to take the next command that waits. */
    private enum Turn {
        NEXT
    }

    private final Class<Command> commands;
    private final Queue<Command> waiting = new ArrayDeque<>();

    /** Recovered, and nothing is being written. */
    private boolean free;

    private boolean called;

    protected PersistentActor(Class<Command> commands, PersistenceId id) {
        super(id);
        this.commands = commands;
    }

    /** Handles a command and returns its effect, made by {@link #Effect}. */
    protected abstract Effect<Event, State> on(State state, Command command);

    /** Stores the events among a core's {@code effects}, and runs {@code then} when they are durable. */
    protected final <M, S> Effect<Event, State> store(List<dev.darm.world.Effect<Event, M, S>> effects, Runnable then) {
        List<Event> events = new ArrayList<>();
        for (var effect : effects)
            if (effect instanceof dev.darm.world.Effect.Persist<Event, M, S>(Event event)) events.add(event);
        if (!events.isEmpty()) return Effect().persist(events).thenRun(after -> then.run());
        then.run();
        return Effect().none();
    }

    /** Where events and snapshots are kept. */
    protected Keeping keeping() {
        return Keeping.JOURNAL;
    }

    @Override
    public final String journalPluginId() {
        return keeping().journalPlugin;
    }

    @Override
    public final String snapshotPluginId() {
        return keeping().snapshotPlugin;
    }

    /** All stored events were applied; the first command comes next. */
    protected void recovered(State state) {}

    /** The behavior to start: this actor behind its queue. */
    protected final Behavior<Command> inTurn() {
        return Behaviors.intercept(Turns::new, this).narrow();
    }

    @Override
    public final CommandHandler<Command, Event, State> commandHandler() {
        return (state, command) -> {
            free = false;
            // every effect that Akka makes is a builder; what it runs last, it runs when the events are stored
            return ((EffectBuilder<Event, State>) on(state, command)).thenRun(() -> free = true);
        };
    }

    @Override
    public final SignalHandler<State> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), state -> {
                    recovered(state);
                    free = true;
                })
                .build();
    }

    /** Sees all that reaches the actor, the journal's answers too. */
    private final class Turns extends BehaviorInterceptor<Object, Command> {

        Turns() {
            super(Object.class);
        }

        @Override
        public Behavior<Command> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<Command> actor) {
            Behavior<Command> after = receive(context, message, actor);
            if (free && !called && !waiting.isEmpty()) {
                called = true;
                context.asJava().getSelf().tell(Turn.NEXT);
            }
            return after;
        }

        @SuppressWarnings("unchecked") // what is no command is for Akka's part of the behaviour, which takes anything
        private Behavior<Command> receive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<Command> actor) {
            if (message == Turn.NEXT) {
                called = false;
                return free ? actor.apply(context, waiting.remove()) : Behaviors.same();
            }
            if (!commands.isInstance(message) || free && waiting.isEmpty())
                return actor.apply(context, (Command) message);
            waiting.add(commands.cast(message));
            return Behaviors.same();
        }
    }
}
