package dev.darm.sim.engine;

import akka.actor.ActorCell;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.Create;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.weave.ClassNames;
import dev.darm.sim.weave.Counters;
import dev.darm.sim.weave.ShutdownHooks;
import dev.darm.sim.weave.Statics;
import dev.darm.sim.weave.Surroundings;
import dev.darm.sim.weave.WorldThread;
import dev.darm.world.Effort;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the machines of one run in virtual time.
 *
 * <p>The thread that makes an engine is its <em>controller</em>: it holds the baton whenever the run stands still, and
 * every public method but those of {@link Surroundings} is for it, or for a step or event of the run.
 */
public final class Engine implements Surroundings {

    /** How the next piece of work is chosen among those that are ready. */
    public enum Order {
        /** By the seed: another seed explores another interleaving. */
        RANDOM,
        /** The oldest of a machine, one machine after the other. */
        FIFO;

        /** As files and commands write it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param seed of everything
     * @param burst how many steps of one machine may run before another is chosen, at least 1; more is faster, for the
     *     machine's memory stays in the cache
     * @param longestStep of processor time that a step may take before the run fails; while a node starts and the JVM loads
     *     its classes, 24 times as much
     */
    public record Options(Seeds seed, Order order, int burst, Duration longestStep) {

        /** Longer than any step that only computes. */
        public static final Duration LONGEST_STEP = Duration.ofSeconds(5);

        public Options {
            if (burst < 1) throw new IllegalArgumentException("a burst of at least 1, not " + burst);
            if (longestStep.toMillis() < 1)
                throw new IllegalArgumentException("a longest step of at least 1 ms, not " + longestStep);
        }

        public Options(Seeds seed, Order order, int burst) {
            this(seed, order, burst, LONGEST_STEP);
        }

        public static Options of(long seed) {
            return new Options(new Seeds(seed), Order.RANDOM, 1);
        }
    }

    /** When the run's clock starts: 2026-01-01T00:00:00Z. */
    public static final long EPOCH_SECONDS = 1_767_225_600L;

    private final Options options;
    private final Observer observer;
    private final RandomGenerator picks;
    private final Agenda agenda = new Agenda();
    private final List<Machine> machines = new ArrayList<>();
    private final Turns turns;

    private final Loop.Baton baton = new Loop.Baton(Thread.currentThread());
    private final ArrayDeque<Loop> idle = new ArrayDeque<>();
    private final Waiters waiters;
    private final JvmDefaults defaults = JvmDefaults.now();
    private volatile boolean closed;
    private final ArrayDeque<Over> spareOvers = new ArrayDeque<>();
    private final PathTexts paths = new PathTexts(4_096, Object::toString);
    private final Watchdog watchdog;
    private Thread controller = Thread.currentThread();

    /** Who goes on as soon as a step is taken back whose lock was wanted outside of the steps. */
    private @Nullable Thread outside;

    private int threads;

    /** The machine whose timer hands its work to an executor just now, which is no step. */
    @Nullable
    Machine ringing;

    private long now;
    private long steps;
    private long until;
    private @Nullable BooleanSupplier enough;
    private volatile @Nullable Throwable failure;

    public Engine(Options options, Observer observer) {
        this.options = options;
        this.observer = observer;
        this.picks = options.seed().of("picks").generator();
        this.turns = new Turns(options.order(), options.burst(), picks);
        this.waiters = new Waiters(options.order(), options.seed().of("waiters").generator());
        this.watchdog = new Watchdog(this, options.longestStep());
        Counters.reset(options.seed().of("jvm").seed());
        WorldThread.drive(this);
    }

    // ---- for the controller

    /** A new machine, not yet started; the order in which machines are made is part of the run. */
    public Machine machine(String name, DeviceCosts costs) {
        Machine machine = new Machine(
                this, name, machines.size(), options.seed().of("machine").of(name), costs, Machine.Clock.TRUE);
        machines.add(machine);
        return machine;
    }

    public List<Machine> machines() {
        return machines;
    }

    /** The machine that {@code host} names, by its name or its address, or null. */
    public @Nullable Machine machine(String host) {
        for (Machine machine : machines)
            if (machine.name().equals(host)
                    || machine.address().getHostAddress().equals(host)) return machine;
        return null;
    }

    /** Runs until the moment {@code time}, in nanoseconds since the start, and everything that happens by then. */
    public void runUntil(long time) {
        runUntil(() -> false, time);
    }

    /** Runs until {@code enough} holds, looked at after each step, or the moment {@code time}; returns whether it holds. */
    public boolean runUntil(BooleanSupplier enough, long time) {
        requireBaton("running the engine");
        if (Thread.currentThread() instanceof Loop) throw new IllegalStateException("the engine runs already");
        controller = Thread.currentThread();
        this.until = Math.max(now, time);
        this.enough = enough;
        boolean held = enough.getAsBoolean();
        if (!held) {
            watchdog.start();
            baton.lend(nextLoop());
            held = enough.getAsBoolean();
        }
        if (failure instanceof SimulationFailed failed) throw failed;
        return held;
    }

    /** Does {@code work} as a step of {@code machine} now, and returns what it gave; fails when the machine ends, or after an hour of virtual time. */
    public <T> T on(Machine machine, Callable<T> work) {
        return AwaitedWork.on(machine, work);
    }

    /** Plans {@code happening} for the moment {@code time}, or now when that is past. */
    public void at(long time, Runnable happening) {
        agenda.add(Math.max(time, now), new Event() {
            @Override
            void happen() {
                happening.run();
            }
        });
    }

    /** Nanoseconds since the start. */
    public long now() {
        return now;
    }

    public long steps() {
        return steps;
    }

    /** Ends the run with {@code cause}: the controller gets it. */
    public void fail(Throwable cause) {
        if (failure != null || closed) return;
        failure = cause instanceof SimulationFailed
                ? cause
                : failed("a step failed: " + Causes.told(cause)).initCause(cause);
    }

    public Options options() {
        return options;
    }

    /** Ends what the engine holds of the real machine. Steps that wait in a call are unwound and waited for: a thread keeps what is on its stack, and so the run. */
    public void close() {
        if (Thread.currentThread() instanceof Loop) throw new IllegalStateException("closed by a step of its own");
        if (!closed) {
            WorldThread.release(this);
            defaults.restore();
        }
        closed = true;
        watchdog.close();
        baton.close();
        for (Loop loop : idle) loop.wake();
        idle.clear();
        // what they write while they are unwound is nobody's
        Statics.enter(new Object());
        waiters.end();
        Statics.enter(null);
    }

    /** Ends the run although a step goes on: its thread does not matter any more. */
    void abandon(Throwable cause) {
        fail(cause);
        baton.pass(controller);
    }

    // ---- for steps

    /** The virtual time of the running step: the run's, and what the step has spent. */
    public long localNow() {
        Machine.Step step = currentStep();
        return step == null ? now : step.start + step.spent();
    }

    /** Declares work that occupies a core for {@code nanos} on a healthy machine of this kind. */
    public void compute(long nanos) {
        Machine.Step step = currentStep();
        if (step != null && step.machine != null) step.cpu += step.machine.taken(nanos);
    }

    @Override
    public void spend(Effort effort, long amount) {
        Machine machine = currentMachine();
        if (machine != null) compute(machine.costs().nanos(effort, amount));
    }

    /** Declares that the step waits {@code nanos} for a device, which leaves its core to others. */
    public void waitFor(long nanos) {
        Machine.Step step = currentStep();
        if (step != null) step.waiting += nanos;
    }

    Agenda agenda() {
        return agenda;
    }

    Loop.Baton baton() {
        return baton;
    }

    /** The machine that runs the current step, or null. */
    public @Nullable Machine currentMachine() {
        Machine.Step step = currentStep();
        return step == null ? null : step.machine;
    }

    /** The path of the actor that receives in the current step, or null. */
    public @Nullable Object currentActor() {
        return currentStep() == null ? null : watchdog.actor();
    }

    Machine.@Nullable Step currentStep() {
        return Thread.currentThread() instanceof Loop loop && loop.inStep ? loop.step : null;
    }

    void requireBaton(String what) {
        if (!baton.held()) throw leak(what + " from a thread that is not of this world");
    }

    public void happened(@Nullable Machine machine, EventKind kind, Object subject, String detail, int size) {
        if (!closed)
            observer.happened(steps, localNow(), machine == null ? -1 : machine.index(), kind, subject, detail, size);
    }

    /** The machine that runs the current step logs a line. */
    public void logged(String level, String logger, String message) {
        Machine machine = currentMachine();
        if (machine != null && !closed) observer.logged(localNow(), machine, level, logger, message);
    }

    // ---- the loop

    void refresh(Machine machine) {
        turns.refresh(machine);
    }

    /** Goes on until the engine is closed. */
    void loop(Loop me) {
        while (baton.held()) {
            Statics.enter(null);
            if ((outside != null || !waiters.isEmpty()) && resumeOne(me)) continue;
            BooleanSupplier stop = enough;
            if (failure != null || stop != null && stop.getAsBoolean()) {
                rest(me);
                continue;
            }
            if (turns.any()) {
                step(me, turns.next());
                continue;
            }
            Event next = agenda.first();
            if (next == null || next.time > until) {
                if (until != Long.MAX_VALUE) now = Math.max(now, until);
                rest(me);
                continue;
            }
            agenda.take();
            now = next.time;
            try {
                next.happen();
            } catch (Throwable e) {
                fail(e);
            }
        }
    }

    private void rest(Loop me) {
        watchdog.stop();
        giveWay(me, controller);
    }

    private void giveWay(Loop me, Thread next) {
        idle.push(me);
        baton.pass(next);
        baton.awaitTurnOrEnd();
    }

    private void step(Loop me, Machine machine) {
        Runnable work = options.order() == Order.FIFO ? machine.ready.takeOldest() : machine.ready.takeAny(picks);
        steps++;
        Machine.Step step = me.step;
        step.begin(machine, now);
        step.work = work;
        machine.count();
        watchdog.begin(machine);
        Statics.enter(machine.process());
        me.inStep = true;
        try {
            machine.run(work);
        } catch (Throwable e) {
            // otherwise its process has ended
            if (!(e instanceof Loop.Gone) && !me.unwinds) fail(e);
        } finally {
            me.inStep = false;
            me.unwinds = false;
            me.held().clear();
        }
        // a step that was abandoned comes back too late
        if (!baton.held()) return;
        watchdog.end();
        finish(step);
        // a thread that idles from now on would keep that work, and with it its system
        step.work = null;
    }

    /** Lets out what a step handed out, at once or when the time that it spent is over. */
    private void finish(Machine.Step step) {
        Machine machine = step.machine;
        if (machine == null) return;
        if (step.spent() == 0) {
            machine.emit(step.incarnation, step.handedOut);
            step.handedOut.clear();
        } else if (machine.runs(step.incarnation)) {
            long over = step.start + step.spent();
            if (step.cpu > 0) machine.occupy(step.cpu);
            if (step.cpu > 0 && step.waiting > 0) {
                agenda.add(step.start + step.cpu, over().of(step, true));
                agenda.add(over, over().of(step, false).take(step));
            } else agenda.add(over, over().of(step, step.cpu > 0).take(step));
        } else step.handedOut.clear();
        refresh(machine);
    }

    private Over over() {
        Over spare = spareOvers.pollLast();
        return spare == null ? new Over(this, spareOvers) : spare;
    }

    // ---- blocking calls

    @Override
    public boolean await(BooleanSupplier done, long timeoutNanos) {
        return done.getAsBoolean() || await(null, false, done, timeoutNanos);
    }

    @Override
    public boolean awaitIn(Object monitor, BooleanSupplier done, long timeoutNanos) {
        return done.getAsBoolean() || await(monitor, true, done, timeoutNanos);
    }

    @Override
    public void awaitFree(Object monitor) {
        if (!waiters.keep(monitor)) return;
        if (currentStep() != null) {
            await(monitor, false, () -> true, Long.MAX_VALUE);
            return;
        }
        Waiter gone = baton.held() ? waiters.unwind(monitor) : null;
        if (gone == null) throw leak("what wants a lock outside of the steps, while one that waits keeps it,");
        outside = Thread.currentThread();
        baton.lend(gone.thread());
    }

    /**
     * @param monitor that the step needs to go on, or null
     * @param within whether the step waits within it, and so gives it back meanwhile
     */
    private boolean await(@Nullable Object monitor, boolean within, BooleanSupplier done, long timeoutNanos) {
        if (!(Thread.currentThread() instanceof Loop me) || !me.inStep || me.step.machine == null)
            throw leak("a blocking call outside a step");
        Machine machine = me.step.machine;
        int incarnation = machine.incarnation();
        Object process = machine.process();
        // what is unwound waits for nothing more
        if (me.unwinds) throw Loop.Baton.unchecked(new Loop.Gone());
        if (closed) baton.awaitTurn();
        long from = localNow();
        finish(me.step);
        long deadline = timeoutNanos > Long.MAX_VALUE - from ? Long.MAX_VALUE : from + Math.max(0, timeoutNanos);
        me.pause();
        Waiter waiter = new Waiter(me, machine, incarnation, done, deadline, monitor, within);
        waiters.add(waiter);
        List<Waiter> circle = waiters.circle(waiter);
        if (!circle.isEmpty()) fail(failed(Standstill.of(circle)));
        if (deadline != Long.MAX_VALUE) at(deadline, () -> {});
        watchdog.end();
        baton.pass(nextLoop());
        if (monitor != null && within) baton.awaitTurnIn(monitor);
        else baton.awaitTurn();
        me.resume(machine, incarnation, now);
        watchdog.begin(machine);
        Statics.enter(process);
        if (me.unwinds) throw Loop.Baton.unchecked(new Loop.Gone());
        happened(machine, EventKind.TASK, "a wait", "ends", 0);
        return done.getAsBoolean();
    }

    private boolean resumeOne(Loop me) {
        Thread next = outside == null ? nextToResume() : outside;
        outside = null;
        if (next == null) return false;
        giveWay(me, next);
        return true;
    }

    /** By itself, for the frames of a loop that idles must hold no waiter: that would keep a system that has crashed in the heap. */
    private @Nullable Thread nextToResume() {
        Waiter waiter = waiters.next(now);
        return waiter == null ? null : waiter.thread();
    }

    private Loop nextLoop() {
        Loop loop = idle.poll();
        if (loop != null) return loop;
        Loop made = new Loop(this, ++threads);
        made.start();
        return made;
    }

    // ---- what steps see of the world

    @Override
    public long nanoTime() {
        Machine machine = currentMachine();
        if (machine == null) return now;
        looked();
        return machine.clock().monotonic(localNow());
    }

    @Override
    public long wallNanos() {
        if (currentMachine() != null) looked();
        return glance();
    }

    @Override
    public long glance() {
        Machine machine = currentMachine();
        return (machine == null ? Machine.Clock.TRUE : machine.clock()).wall(localNow());
    }

    private void looked() {
        Machine.Step step = currentStep();
        if (step != null) step.look();
    }

    @Override
    public long nextSeed() {
        Machine machine = currentMachine();
        return machine == null ? picks.nextLong() : machine.nextSeed();
    }

    @Override
    public Executor executor() {
        Machine.Step step = currentStep();
        Machine machine = step == null ? ringing : step.machine;
        if (machine == null) throw leak("asynchronous work outside a step");
        int incarnation = step == null ? machine.incarnation() : step.incarnation;
        return work -> machine.submit(incarnation, work);
    }

    @Override
    public void later(long nanos, Runnable work) {
        Machine.Step step = currentStep();
        if (step == null || step.machine == null) throw leak("a timer outside a step");
        Machine machine = step.machine;
        int incarnation = step.incarnation;
        long from = localNow();
        // such a delay means never
        if (nanos > Long.MAX_VALUE / 4) return;
        at(machine.clock().due(from, Math.max(0, nanos)), () -> machine.submit(incarnation, work));
    }

    @Override
    public String host() {
        Machine machine = currentMachine();
        return machine == null ? "localhost" : machine.name();
    }

    @Override
    public @Nullable InetAddress address(String host) {
        Machine machine = machine(host);
        return machine == null ? null : machine.address();
    }

    @Override
    public int cores() {
        Machine machine = currentMachine();
        return machine == null ? 1 : machine.costs().cores();
    }

    @Override
    public ShutdownHooks hooks() {
        Machine machine = currentMachine();
        if (machine == null) throw leak("the end of the process");
        return machine.hooks();
    }

    @Override
    public void exit(int status) {
        Machine machine = currentMachine();
        if (machine == null) throw leak("the end of the process");
        machine.end(status);
        throw Loop.Baton.unchecked(new Loop.Gone());
    }

    @Override
    public RuntimeException leak(String what) {
        SimulationFailed leak = failed(what + " leaves the world of the simulator");
        fail(leak);
        return leak;
    }

    private SimulationFailed failed(String what) {
        Machine machine = currentMachine();
        return new SimulationFailed("%s at %s, step %d, seed %d: %s"
                .formatted(
                        machine == null ? "the run" : machine,
                        Duration.ofNanos(now),
                        steps,
                        options.seed().seed(),
                        what));
    }

    @Override
    public void delivering(Object cell, Object envelope) {
        var path = ((ActorCell) cell).self().path();
        Object message = ((Envelope) envelope).message();
        watchdog.at(path);
        happened(currentMachine(), EventKind.DELIVERY, paths.of(path), ClassNames.of(message.getClass()), 0);
    }

    @Override
    public void signalling(Object cell, Object message) {
        ActorCell actor = (ActorCell) cell;
        Machine machine = currentMachine();
        if (machine != null && message instanceof Create)
            compute(machine.costs().spawn());
        happened(machine, EventKind.SYSTEM, paths.of(actor.self().path()), ClassNames.of(message.getClass()), 0);
    }

    @Override
    public void restarting(Object cell, Throwable cause) {
        Machine machine = currentMachine();
        if (machine != null)
            observer.restarted(localNow(), machine, ((ActorCell) cell).self().path(), cause);
    }
}
