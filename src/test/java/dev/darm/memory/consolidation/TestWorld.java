package dev.darm.memory.consolidation;

import akka.actor.typed.ActorSystem;
import dev.darm.metrics.Meters;
import dev.darm.sim.disk.TestDisk;
import dev.darm.world.Disk;
import dev.darm.world.HttpCaller;
import dev.darm.world.SteadyClock;
import dev.darm.world.World;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A world with the machine's clock and seeded secrets. */
public class TestWorld implements World {

    private final Meters meters = new Meters();
    private final Disk disk = new TestDisk();

    private final SteadyClock clock = new SteadyClock(Instant::now, System::nanoTime);

    private final SplittableRandom random = new SplittableRandom(5);

    public TestWorld() {}

    public TestWorld(@Nullable ActorSystem<?> system) {}

    @Override
    public SteadyClock clock() {
        return clock;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(purpose.hashCode());
    }

    @Override
    public synchronized byte[] secret(int length) {
        byte[] secret = new byte[length];
        random.nextBytes(secret);
        return secret;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public HttpCaller http() {
        throw new UnsupportedOperationException("nothing is called");
    }

    @Override
    public Meters meters() {
        return meters;
    }
}
