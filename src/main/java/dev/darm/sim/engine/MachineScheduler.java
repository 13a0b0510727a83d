package dev.darm.sim.engine;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.LightArrayRevolverScheduler;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.weave.ClassNames;
import java.io.Closeable;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** The scheduler of a simulated node: its timers are events of the run's agenda. Unlike Akka's, it does not round a delay up to its tick. */
public final class MachineScheduler extends AbstractScheduler implements Closeable {

    /** So high that Akka Cluster uses this scheduler and does not make one of its own. */
    private static final double MAX_FREQUENCY = 1e6;

    private final Machine machine;
    private final Engine engine;
    private final int incarnation;

    /** Of Akka's own scheduler, in nanoseconds: the shortest period, and the unit of the longest delay. */
    private final long tick;

    private boolean closed;

    /** Called by Akka, which knows the class by its name in the configuration. */
    public MachineScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.machine = MachineExecutors.here();
        this.engine = machine.engine();
        this.incarnation = machine.incarnation();
        this.tick =
                Math.max(1, config.getDuration("akka.scheduler.tick-duration").toNanos());
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable work, ExecutionContext executor) {
        if (delay.length() > 0) return plan(new Timer(work, executor, -1), delay);
        // as in Akka, it is too late to cancel this
        requireOpen();
        executor.execute(work);
        Timer over = new Timer(work, executor, -1);
        over.done = true;
        return over;
    }

    @Override
    public Cancellable schedule(FiniteDuration first, FiniteDuration every, Runnable work, ExecutionContext executor) {
        if (every.length() <= 0 && refusesNoPeriod())
            throw new IllegalArgumentException(
                    "a period of " + every + " would be an infinite loop; expected more than 0");
        return plan(new Timer(work, executor, Math.max(tick, nanos(every))), first);
    }

    /** The real scheduler of newer versions of Apache Pekko does; others take their tick for it. */
    private static boolean refusesNoPeriod() {
        return Stream.of(LightArrayRevolverScheduler.class.getDeclaredMethods())
                .anyMatch(method -> method.getName().endsWith("checkPeriod"));
    }

    private void requireOpen() {
        if (closed) throw new IllegalStateException("cannot enqueue after timer shutdown");
        if (!engine.baton().held())
            throw engine.leak("a timer of " + machine + " set by a thread that is not of this world");
    }

    private Cancellable plan(Timer timer, FiniteDuration delay) {
        requireOpen();
        engine.agenda().add(machine.clock().due(engine.localNow(), nanos(delay)), timer);
        return timer;
    }

    private long nanos(FiniteDuration delay) {
        if (delay.toNanos() / tick > Integer.MAX_VALUE)
            throw new IllegalArgumentException(
                    "a delay of %d seconds is too far in future: Akka's scheduler takes %d at most"
                            .formatted(delay.toSeconds(), (long) (tick / 1e9 * Integer.MAX_VALUE) - 1));
        return Math.max(0, delay.toNanos());
    }

    @Override
    public double maxFrequency() {
        return MAX_FREQUENCY;
    }

    @Override
    public void close() {
        closed = true;
    }

    private final class Timer extends Event implements Cancellable {
        private final Runnable work;
        private final ExecutionContext executor;
        private final long every;
        private boolean cancelled;
        private boolean done;
        private boolean failed;

        /** The runs that are due and not over. As in Akka, one begins when the one before has ended, and none after one that threw. */
        private int owed;

        Timer(Runnable work, ExecutionContext executor, long every) {
            this.work = work;
            this.executor = executor;
            this.every = every;
        }

        @Override
        boolean isVoid() {
            return cancelled || failed || closed || !machine.runs(incarnation);
        }

        @Override
        void happen() {
            if (isVoid()) return;
            engine.happened(machine, EventKind.TIMER, "timer", ClassNames.of(work.getClass()), 0);
            if (every > 0) engine.agenda().add(machine.clock().due(time, every), this);
            else done = true;
            if (owed++ > 0) return;
            engine.ringing = machine;
            try {
                executor.execute(every > 0 ? this::repeat : work);
            } finally {
                engine.ringing = null;
            }
        }

        private void repeat() {
            try {
                work.run();
            } catch (Throwable e) {
                failed = true;
                // so Akka ends the timer of an actor that has ended; the class is not public
                if (!e.getClass().getSimpleName().equals("SchedulerException")) throw e;
            }
            if (--owed > 0 && !isVoid()) executor.execute(this::repeat);
        }

        @Override
        public boolean cancel() {
            if (cancelled || done) return false;
            cancelled = true;
            engine.agenda().remove(this);
            return true;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }
    }
}
