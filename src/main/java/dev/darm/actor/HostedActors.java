package dev.darm.actor;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A population of small actors within one actor of Akka, their host. Each has a mailbox and takes one message at a time, in the order in which they were told; those
 * with mail take turns. They have no path and no children, and only their host and each other can tell them anything. For that an idle one takes some 24 bytes
 * instead of 600, and a burst of their messages is one step of the simulator.
 *
 * <p>The host calls {@link #run} at the end of each of its own messages, and when the time is over that the last call gave. Not for other threads.
 *
 * @param <M> their messages
 */
public final class HostedActors<M> {

    /** Timers ring at the end of so many nanoseconds, and so never early. Those of Akka's own scheduler have ten times as many. */
    static final long TICK = 1_000_000;

    /** After so many messages the host gets to its own. */
    static final int BURST = 4096;

    /** One of them. It lives from its making for as long as somebody knows it, or it has mail. */
    public abstract static class Actor<M> {

        /** Most mailboxes never hold more than this one. */
        private @Nullable M first;

        private @Nullable ArrayDeque<M> further;

        /** May tell itself and others; what it throws costs this message, and neither its next one nor the host anything. */
        protected abstract void receive(M message);
    }

    private record Timer<M>(Actor<M> to, M message) {}

    private final LongSupplier clock;
    private final Consumer<RuntimeException> failed;

    /** Those with mail, each once. */
    private final ArrayDeque<Actor<M>> turns = new ArrayDeque<>();

    private final Map<Long, List<Timer<M>>> timers = new HashMap<>();
    private final PriorityQueue<Long> ticks = new PriorityQueue<>();

    /**
     * @param clock monotonic nanoseconds
     * @param failed is told what an actor has thrown
     */
    public HostedActors(LongSupplier clock, Consumer<RuntimeException> failed) {
        this.clock = clock;
        this.failed = failed;
    }

    /** Puts {@code message} into the mailbox; {@link #run} has it received. */
    public void tell(Actor<M> to, M message) {
        if (to.first == null) {
            to.first = requireNonNull(message);
            turns.add(to);
        } else {
            if (to.further == null) to.further = new ArrayDeque<>(2);
            to.further.add(message);
        }
    }

    /** The same after {@code delay}, or up to a millisecond later. Timers of one millisecond ring in the order in which they were set. */
    public void tellLater(Duration delay, Actor<M> to, M message) {
        long tick = Math.ceilDiv(Math.addExact(clock.getAsLong(), delay.toNanos()), TICK);
        List<Timer<M>> due = timers.get(tick);
        if (due == null) {
            due = new ArrayList<>();
            timers.put(tick, due);
            ticks.add(tick);
        }
        due.add(new Timer<>(to, message));
    }

    /**
     * Lets the timers ring that are due, and has a burst of messages received.
     *
     * @return after how long there is more to do; empty when there is neither mail nor a timer
     */
    public Optional<Duration> run() {
        while (!ticks.isEmpty() && ticks.element() * TICK <= clock.getAsLong())
            for (Timer<M> timer : requireNonNull(timers.remove(ticks.remove()))) tell(timer.to(), timer.message());
        for (int received = 0; received < BURST && !turns.isEmpty(); received++) turn(turns.remove());
        if (!turns.isEmpty()) return Optional.of(Duration.ZERO);
        return ticks.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, ticks.element() * TICK - clock.getAsLong())));
    }

    private void turn(Actor<M> actor) {
        M message = requireNonNull(actor.first);
        actor.first = actor.further == null ? null : actor.further.poll();
        if (actor.first == null) actor.further = null;
        else turns.add(actor);
        try {
            actor.receive(message);
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }
}
