package dev.darm.sim.engine;

import dev.darm.codec.SplitMix64;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.EventKind;
import dev.darm.sim.weave.ShutdownHooks;
import dev.darm.sim.weave.ThreadValues;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine, on which a node runs. It outlives its node's incarnations: a crash ends the incarnation and
 * drops all its work and timers, a start begins the next one.
 */
public final class Machine {

    /** The clocks of a machine: nanoseconds of the run in, nanoseconds of its own clocks out. */
    public interface Clock {

        /** A clock that is right. */
        Clock TRUE = new Clock() {
            @Override
            public long monotonic(long now) {
                return now;
            }

            @Override
            public long wall(long now) {
                return Engine.EPOCH_SECONDS * 1_000_000_000L + now;
            }
        };

        long monotonic(long now);

        long wall(long now);

        /** When a timer of {@code delay} nanoseconds of this machine's time, set at {@code now}, is due. */
        default long due(long now, long delay) {
            return now + delay;
        }
    }

    /** A step whose time is not over. */
    interface Busy {
        /** Keeps {@code work} until then if it is what the step did: an actor handles one message at a time. */
        boolean keeps(Runnable work);
    }

    private final Engine engine;
    private final String name;
    private final int index;
    private final long seed;
    private final InetAddress address;
    private long draws;
    private long stepsOfIncarnation;
    private long coreNanos;

    final WorkQueue ready = new WorkQueue();

    /** As many as there are cores, and those that wait for the disk. */
    final ArrayList<Busy> busy = new ArrayList<>();

    int eligibleAt = -1;
    int freeCores;
    private DeviceCosts costs;
    private Clock clock;
    private double slowness = 1;
    private int incarnation;
    private long startedAt;
    private long upBefore;
    private boolean alive;
    private boolean exited;

    /** The incarnation whose process has been told to end. */
    private int ending = -1;

    private int exitStatus;

    private boolean frozen;
    private Runnable atItsEnd = () -> {};
    private final Map<String, Object> belongings = new HashMap<>();

    /** Stands for the process of the current incarnation. */
    private Object process = new Object();

    private ShutdownHooks hooks = new ShutdownHooks();

    /** Null where its steps share the values of thread-local variables with those of other machines. */
    private ThreadValues.@Nullable Idle threads;

    Machine(Engine engine, String name, int index, Seeds seeds, DeviceCosts costs, Clock clock) {
        this.engine = engine;
        this.name = name;
        this.index = index;
        this.seed = seeds.seed();
        this.address = address(name, index + 1);
        this.costs = costs;
        this.clock = clock;
        this.freeCores = costs.cores();
    }

    public String name() {
        return name;
    }

    /** Its place among the machines of the run, from 0. */
    public int index() {
        return index;
    }

    /** Its address, 10.0.0.1 and so on, with its name. */
    public InetAddress address() {
        return address;
    }

    private static InetAddress address(String name, int number) {
        try {
            return InetAddress.getByAddress(
                    name, new byte[] {10, (byte) (number >> 16), (byte) (number >> 8), (byte) number});
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four bytes are an address", e);
        }
    }

    public Engine engine() {
        return engine;
    }

    /** Which start of the node this is, from 1; 0 before the first. */
    public int incarnation() {
        return incarnation;
    }

    /** When the current incarnation, or the last one, began. */
    public long startedAt() {
        return startedAt;
    }

    public boolean alive() {
        return alive;
    }

    /** Whether the incarnation {@code which} is the one that runs, and neither crashed nor ended. */
    public boolean runs(int which) {
        return alive && incarnation == which;
    }

    public boolean frozen() {
        return frozen;
    }

    /** How long its incarnations have run, all together. */
    public long upNanos() {
        return upBefore + (alive ? engine.now() - startedAt : 0);
    }

    /** The time that one of its cores has worked since the run began, on average. */
    public long workedNanos() {
        return coreNanos / costs.cores();
    }

    /** The time that its cores have worked, all together, since the run began. */
    public long coreNanos() {
        return coreNanos;
    }

    /** Takes a core for {@code nanos}. */
    void occupy(long nanos) {
        freeCores--;
        coreNanos += nanos;
    }

    /** Pieces of work that are ready. */
    public int backlog() {
        return ready.size();
    }

    public Clock clock() {
        return clock;
    }

    public void clock(Clock other) {
        clock = other;
    }

    /** Begins the next incarnation, of which {@code first} is the first step. */
    public void start(Runnable first) {
        if (alive) throw new IllegalStateException(name + " runs already");
        incarnation++;
        startedAt = engine.now();
        stepsOfIncarnation = 0;
        alive = true;
        exited = false;
        freeCores = costs.cores();
        ready.clear();
        belongings.clear();
        process = new Object();
        threads = null;
        hooks = new ShutdownHooks();
        engine.happened(this, EventKind.NODE, name, "start", incarnation);
        ready.add(first);
        engine.refresh(this);
    }

    /** The object of {@code type} that the current incarnation owns, or null. */
    public <T> @Nullable T belonging(Class<T> type) {
        return type.cast(belongings.get(type.getName()));
    }

    /** Gives the current incarnation something that ends with it. */
    public <T> T own(Class<T> type, T belonging) {
        belongings.put(type.getName(), belonging);
        return belonging;
    }

    /** Takes from the current incarnation what it owns of that type. */
    public void disown(Class<?> type) {
        belongings.remove(type.getName());
    }

    /** Ends the incarnation at once: nothing of it runs any more, nothing is flushed. */
    public void crash() {
        if (!alive) return;
        upBefore = upNanos();
        alive = false;
        frozen = false;
        ready.clear();
        busy.clear();
        // a timer that is due in a day would keep its whole system until then
        engine.agenda().tidy();
        engine.happened(this, EventKind.NODE, name, "crash", incarnation);
        engine.refresh(this);
    }

    /** Whether its operating system runs: also behind a process that has {@linkplain #end ended}, but not behind a crash. */
    public boolean hasPower() {
        return alive || exited;
    }

    /** Does {@code what} when the node's process ends by itself, between steps. */
    public void whenItEnds(Runnable what) {
        atItsEnd = what;
    }

    /** The threads that the current incarnation has done before it ends by itself. */
    public ShutdownHooks hooks() {
        return hooks;
    }

    /** Ends the node's process by itself, as {@code System.exit} does, when the current step is over: what it wrote is with the operating system. */
    public void end(int status) {
        ending = incarnation;
        exitStatus = status;
        engine.at(engine.localNow(), () -> {
            if (!isEnding() || !runs(ending)) return;
            if (status != 0) engine.happened(this, EventKind.NODE, name, "exit", status);
            crash();
            exited = true;
            atItsEnd.run();
        });
    }

    /** Whether its process has been told to {@link #end}, and no other was started since. */
    public boolean isEnding() {
        return ending == incarnation;
    }

    /** The status with which its process was last told to {@link #end}. */
    public int exitStatus() {
        return exitStatus;
    }

    /** Stops running steps until {@link #thaw}; timers come due meanwhile, as under a long garbage collection. */
    public void freeze() {
        frozen = true;
        engine.refresh(this);
    }

    public void thaw() {
        frozen = false;
        engine.refresh(this);
    }

    /** Makes work take {@code factor} times as long. */
    public void slow(double factor) {
        if (!(factor > 0)) throw new IllegalArgumentException("a positive factor, not " + factor);
        slowness = factor;
    }

    /** Hands work to the incarnation {@code of}; dropped when that one is over. */
    public void submit(int of, Runnable work) {
        if (!runs(of)) return;
        Step step = engine.currentStep();
        if (step != null && step.machine == this && step.incarnation == of) {
            step.handedOut.add(work);
            return;
        }
        engine.requireBaton("work for " + name);
        enqueue(work);
        if (ready.size() == 1) engine.refresh(this);
    }

    private void enqueue(Runnable work) {
        for (int i = 0; i < busy.size(); i++) if (busy.get(i).keeps(work)) return;
        ready.add(work);
    }

    boolean eligible() {
        return alive && !frozen && freeCores > 0 && ready.size() > 0;
    }

    long deliveryCost() {
        return slowness == 1 ? costs.delivery() : (long) (costs.delivery() * slowness);
    }

    /** The nanoseconds that work takes now, when it takes {@code nanos} on a healthy machine. */
    long taken(long nanos) {
        return slowness == 1 ? nanos : (long) (nanos * slowness);
    }

    DeviceCosts costs() {
        return costs;
    }

    long nextSeed() {
        return SplitMix64.at(seed, ++draws);
    }

    /** Steps of this incarnation, the running one included. */
    long steps() {
        return stepsOfIncarnation;
    }

    /** From now on no step of the current incarnation sees a thread-local value of another machine, or of an earlier start. DARM's own nodes keep none that matters. */
    public void ownThreads() {
        threads = new ThreadValues.Idle();
    }

    void run(Runnable step) {
        if (threads == null) step.run();
        else threads.run(step);
    }

    Object process() {
        return process;
    }

    void count() {
        stepsOfIncarnation++;
    }

    void emit(int of, ArrayList<Runnable> work) {
        if (!runs(of)) return;
        for (int i = 0; i < work.size(); i++) enqueue(work.get(i));
    }

    @Override
    public String toString() {
        return name;
    }

    /** A step's own record while it runs; one a thread, used again. */
    static final class Step {
        /** Looks at the clock that take no time, and the time that each further one takes. */
        private static final int FREE_LOOKS = 1_000;

        private static final long LOOK_NANOS = 1_000;

        @Nullable
        Machine machine;

        @Nullable
        Runnable work;

        int incarnation;
        long start;

        /** Core time spent, and waiting for devices such as the disk, in nanoseconds. */
        long cpu;

        long waiting;

        /** How often it has looked at the clock. */
        private int looks;

        ArrayList<Runnable> handedOut = new ArrayList<>();

        /** A step that looks at the clock again and again waits for it, and so time goes on; faster, once it has waited long. */
        void look() {
            if (++looks > FREE_LOOKS) cpu += Math.max(LOOK_NANOS, looks / 100);
        }

        void begin(Machine of, long at) {
            machine = of;
            incarnation = of.incarnation;
            start = at;
            cpu = of.deliveryCost();
            waiting = 0;
            looks = 0;
        }

        long spent() {
            return cpu + waiting;
        }
    }
}
