package dev.darm.sim;

import akka.actor.typed.ActorSystem;
import dev.darm.metrics.Meters;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.weave.WorldThread;
import dev.darm.world.Disk;
import dev.darm.world.EnergyUse;
import dev.darm.world.HttpCaller;
import dev.darm.world.MachineLoad;
import dev.darm.world.Power;
import dev.darm.world.SharedStore;
import dev.darm.world.SheddingLadder;
import dev.darm.world.SteadyClock;
import dev.darm.world.Unlikely;
import dev.darm.world.World;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** The simulated world of a node: the clock, disk, meters and seeds of its machine. */
public final class SimWorld implements World {

    /** Whether the unlikely branches of a node's code are taken. */
    @FunctionalInterface
    public interface Chances {
        boolean take(Unlikely point);
    }

    /** The electricity of a machine that has a supply of its own. */
    @FunctionalInterface
    public interface Gauges {
        Power read(Instant now);
    }

    /** The switches of the other machines of a run, as far as a signal of this one reaches them. */
    @FunctionalInterface
    public interface Switches {
        void wake(String node);
    }

    private static final long NANOS = 1_000_000_000L;

    private final Engine engine;
    private final Machine machine;
    private final Disk disk;
    private final HttpCaller http;
    private final Meters meters;
    private final SteadyClock clock;
    private final SheddingLadder ladder;

    /** The world of the machine that runs the current step; {@code darm.world.class} names this class. */
    public SimWorld(ActorSystem<?> system) {
        if (!(WorldThread.here() instanceof Engine here))
            throw new IllegalStateException("a simulated world outside a run of the simulator");
        Machine current = here.currentMachine();
        if (current == null) throw new IllegalStateException("a simulated world outside a step");
        this.engine = here;
        this.machine = current;
        Disk mounted = current.belonging(Disk.class);
        if (mounted == null) throw new IllegalStateException(current + " has no disk");
        this.disk = mounted;
        Meters read = current.belonging(Meters.class);
        this.meters = read == null ? new Meters() : read;
        HttpCaller caller = current.belonging(HttpCaller.class);
        this.http = caller == null
                ? (address, json, timeout) -> CompletableFuture.failedFuture(
                        new IOException("no answer from " + address + ": there is no such server in this run"))
                : caller;
        this.clock = new SteadyClock(this::wall, this::nanoTime);
        this.ladder = SheddingLadder.of(system.settings().config());
    }

    @Override
    public SteadyClock clock() {
        return clock;
    }

    private Instant wall() {
        long nanos = machine.clock().wall(engine.localNow());
        return Instant.ofEpochSecond(Math.floorDiv(nanos, NANOS), Math.floorMod(nanos, NANOS));
    }

    @Override
    public long nanoTime() {
        return machine.clock().monotonic(engine.localNow());
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new Seeds(engine.nextSeed()).of(purpose).generator();
    }

    @Override
    public byte[] secret(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(engine.nextSeed()).nextBytes(bytes);
        return bytes;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public boolean unlikely(Unlikely point) {
        Chances chances = machine.belonging(Chances.class);
        return chances != null && chances.take(point);
    }

    @Override
    public Meters meters() {
        return meters;
    }

    @Override
    public MachineLoad load() {
        return new MachineLoad(0, 0, 0, machine.workedNanos());
    }

    @Override
    public Power power() {
        Gauges gauges = machine.belonging(Gauges.class);
        return gauges == null ? Power.UNKNOWN : gauges.read(now());
    }

    @Override
    public boolean affords(EnergyUse use) {
        return ladder.affords(use, power());
    }

    @Override
    public void wake(String node, Signal signal) throws IOException {
        Switches switches = machine.belonging(Switches.class);
        if (switches == null) throw new IOException("no machine of this run can be woken from " + machine);
        switches.wake(node);
    }

    @Override
    public HttpCaller http() {
        return http;
    }

    @Override
    public Optional<SharedStore> database() {
        return Optional.ofNullable(machine.belonging(SharedStore.class));
    }
}
