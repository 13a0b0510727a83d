package dev.darm.sim.engine;

import dev.darm.sim.weave.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The steps that wait in a call, in the order in which they go on, and the monitors that they keep meanwhile. */
final class Waiters {

    private final ArrayList<Waiter> waiting = new ArrayList<>();

    /** Those of machines that crashed meanwhile: they never go on, and their threads stay where they are until the end. */
    private final ArrayList<Waiter> stuck = new ArrayList<>();

    /** How many of both keep a monitor: mostly none, and then nobody needs to be asked. */
    private int keepers;

    private final Engine.Order order;
    private final RandomGenerator places;

    Waiters(Engine.Order order, RandomGenerator places) {
        this.order = order;
        this.places = places;
    }

    /** At the end, as in the queue of a fair semaphore; but of those that are let go together any may be the first. */
    void add(Waiter waiter) {
        boolean anywhere = order == Engine.Order.RANDOM && waiter.done() instanceof Surroundings.Together;
        waiting.add(anywhere ? places.nextInt(waiting.size() + 1) : waiting.size(), waiter);
        if (waiter.keepsAny()) keepers++;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Takes out the first that goes on now, or null: one that can, or one that is gone and keeps it from that. */
    @Nullable
    Waiter next(long now) {
        for (int i = 0; i < waiting.size(); i++) {
            Waiter waiter = waiting.get(i);
            if (!waiter.machine().runs(waiter.incarnation())) {
                stuck.add(waiter);
                waiting.remove(i--);
                continue;
            }
            if (waiter.machine().frozen() || !waiter.done().getAsBoolean() && now < waiter.deadline()) continue;
            Waiter keeper = keeper(waiter.monitor());
            if (keeper == null) return take(waiter);
            if (isFree(keeper)) return unwind(keeper);
        }
        return null;
    }

    /** Takes out the step that keeps {@code monitor} if its machine is gone, and has it taken back when it goes on; or null. */
    @Nullable
    Waiter unwind(Object monitor) {
        Waiter keeper = keeper(monitor);
        return keeper == null || !isFree(keeper) ? null : unwind(keeper);
    }

    private Waiter unwind(Waiter gone) {
        gone.thread().unwinds = true;
        return take(gone);
    }

    /** Whether a step belongs to no machine any more, and nobody keeps from it what it needs to come to its end. */
    private boolean isFree(Waiter waiter) {
        return !waiter.machine().runs(waiter.incarnation()) && !(waiter.within() && keeper(waiter.monitor()) != null);
    }

    private Waiter take(Waiter waiter) {
        if (!waiting.remove(waiter)) stuck.remove(waiter);
        if (waiter.keepsAny()) keepers--;
        return waiter;
    }

    /** Whether a step that waits keeps {@code monitor}. */
    boolean keep(Object monitor) {
        return keepers > 0 && keeper(monitor) != null;
    }

    private @Nullable Waiter keeper(@Nullable Object monitor) {
        if (monitor == null || keepers == 0) return null;
        for (Waiter waiter : waiting) if (waiter.keeps(monitor)) return waiter;
        for (Waiter waiter : stuck) if (waiter.keeps(monitor)) return waiter;
        return null;
    }

    /** The steps of which each keeps what the one before needs, and {@code last} what the last of them needs; mostly none. */
    List<Waiter> circle(Waiter last) {
        if (keepers == 0) return List.of();
        ArrayList<Waiter> circle = new ArrayList<>();
        Waiter at = last;
        do {
            circle.add(at);
            at = keeper(at.monitor());
            // what is gone gives way
            if (at == null || !at.machine().runs(at.incarnation())) return List.of();
        } while (!circle.contains(at));
        return at == last ? circle : List.of();
    }

    /** Ends all threads, such as need a monitor after the one that keeps it. */
    void end() {
        stuck.addAll(waiting);
        waiting.clear();
        while (!stuck.isEmpty()) {
            Waiter next = stuck.getFirst();
            for (Waiter one : stuck)
                if (!one.within() || keeper(one.monitor()) == null) {
                    next = one;
                    break;
                }
            take(next).thread().end();
        }
    }
}
