package dev.darm.world;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.sun.management.OperatingSystemMXBean;
import dev.darm.metrics.Meters;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * The real world: the machine's clock, its entropy, the data folder {@code darm.data-folder}, and HTTP over sockets.
 *
 * <p>Making it takes the data folder's {@link FolderLock}, which it gives back as the last thing before the actor system
 * counts as terminated.
 */
public final class FleetWorld implements World {

    private static final Duration LOAD_STANDS = Duration.ofSeconds(10);
    private static final int MOST_SECRET_BYTES = 4096;
    private static final int SEED_BYTES = 24;

    private final SecureRandom entropy = new SecureRandom();
    private final RandomGeneratorFactory<RandomGenerator> generators = RandomGeneratorFactory.of("L64X128MixRandom");
    private final FleetHttp http = new FleetHttp();
    private final SteadyClock clock = new SteadyClock(Instant::now, System::nanoTime, new Uptime());
    private final Meters meters = new Meters();
    private final FileDisk disk;
    private final SheddingLadder ladder;
    private volatile Power power = Power.UNKNOWN;
    private double processor;
    private Deadline processorStands = Deadline.PASSED;
    private final Precedence precedence = new FleetPrecedence();
    private final FleetWorkers workers = new FleetWorkers(Runtime.getRuntime().availableProcessors());

    /**
     * Opens the world of {@code system}.
     *
     * @throws FolderInUse when another process has the data folder open
     */
    public FleetWorld(ActorSystem<?> system) throws IOException {
        Path folder = Path.of(system.settings().config().getString("darm.data-folder"));
        ladder = SheddingLadder.of(system.settings().config());
        FolderLock lock = FolderLock.take(folder);
        disk = new FileDisk(folder);
        Adapter.toClassic(system).registerOnTermination(() -> {
            http.close();
            workers.close();
            try {
                lock.close();
            } catch (IOException e) {
                system.log().warn("cannot unlock {}: {}", folder, e.getMessage());
            }
        });
    }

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
        return generators.create(secret(SEED_BYTES));
    }

    @Override
    public byte[] secret(int length) {
        if (length < 1 || length > MOST_SECRET_BYTES)
            throw new IllegalArgumentException("1 to %d bytes, not %d".formatted(MOST_SECRET_BYTES, length));
        byte[] bytes = new byte[length];
        entropy.nextBytes(bytes);
        return bytes;
    }

    @Override
    public FileDisk disk() {
        return disk;
    }

    @Override
    public Optional<Path> indexFolder(String name) {
        if (!name.matches("[A-Za-z0-9._-]+") || name.startsWith("."))
            throw new IllegalArgumentException("an index has a plain file name, not '" + name + "'");
        return Optional.of(disk.root().resolve("index").resolve(name));
    }

    @Override
    public Workers workers() {
        return workers;
    }

    @Override
    public Precedence precedence() {
        return precedence;
    }

    @Override
    public Meters meters() {
        return meters;
    }

    /** "development" when it runs from its classes. */
    @Override
    public String version() {
        return Objects.requireNonNullElse(FleetWorld.class.getPackage().getImplementationVersion(), "development");
    }

    /** By the size and time of its jar, and the Java that runs it; none when it runs from its classes. */
    @Override
    public Optional<String> build() {
        try {
            Path jar = Path.of(FleetWorld.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            BasicFileAttributes file = Files.readAttributes(jar, BasicFileAttributes.class);
            return file.isRegularFile()
                    ? Optional.of(String.join(
                            " ",
                            version(),
                            String.valueOf(file.size()),
                            file.lastModifiedTime().toString(),
                            Runtime.version().toString()))
                    : Optional.empty();
        } catch (IOException | URISyntaxException | IllegalArgumentException | FileSystemNotFoundException unknown) {
            return Optional.empty();
        }
    }

    /** The JVM tells the load since it was last asked, by whoever: asked twice in a row it would tell that of a moment. */
    private synchronized double processor() {
        if (processorStands.isOver(elapsed())
                && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            processor = Math.clamp(system.getProcessCpuLoad(), 0, 1);
            processorStands = Deadline.after(elapsed(), LOAD_STANDS);
        }
        return processor;
    }

    @Override
    public MachineLoad load() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        return new MachineLoad(
                processor(),
                memory.getHeapMemoryUsage().getCommitted()
                        + memory.getNonHeapMemoryUsage().getCommitted(),
                disk.root().toFile().getUsableSpace(),
                ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        ? system.getProcessCpuTime() / system.getAvailableProcessors()
                        : 0);
    }

    @Override
    public Power power() {
        return power;
    }

    @Override
    public boolean hasSensors() {
        return true;
    }

    @Override
    public boolean affords(EnergyUse use) {
        return ladder.affords(use, power);
    }

    @Override
    public void measured(Power measured) {
        power = measured;
    }

    @Override
    public HttpCaller http() {
        return http;
    }
}
