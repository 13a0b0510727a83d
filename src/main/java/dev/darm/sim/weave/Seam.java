package dev.darm.sim.weave;

import dev.darm.world.Effort;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The place where redirected calls arrive. Each nested class stands in for the static methods of one class of the JDK,
 * or of DARM's own {@link Effort}: a call of a method that it has, by name and descriptor, is redirected; {@link
 * Weaver} reads them from here, so this page is the list. Calls of instance methods arrive at {@link Instances}, and
 * what fails a run is in {@link Leaks} and {@link Refused}.
 */
public final class Seam {

    private static final long NANOS = 1_000_000_000L;

    /** The classes that stand in, by the internal names of those that they stand in for. */
    static final Map<String, Class<?>> STAND_INS = new TreeMap<>(Map.ofEntries(
            Map.entry("java/lang/System", Systems.class),
            Map.entry("java/lang/Thread", Threads.class),
            Map.entry("java/lang/Math", Maths.class),
            Map.entry("java/lang/StrictMath", Maths.class),
            Map.entry("java/time/Instant", Instants.class),
            Map.entry("java/time/Clock", Clocks.class),
            Map.entry("java/time/LocalDate", LocalDates.class),
            Map.entry("java/time/LocalDateTime", LocalDateTimes.class),
            Map.entry("java/time/OffsetDateTime", OffsetDateTimes.class),
            Map.entry("java/time/ZonedDateTime", ZonedDateTimes.class),
            Map.entry("java/util/UUID", Uuids.class),
            Map.entry("java/util/concurrent/CompletableFuture", Futures.class),
            Map.entry("java/util/concurrent/Executors", Pools.class),
            Map.entry("java/util/concurrent/ForkJoinPool", Forks.CommonPool.class),
            Map.entry("java/util/concurrent/ForkJoinTask", Forks.class),
            Map.entry("java/util/concurrent/RecursiveAction", Forks.class),
            Map.entry("java/util/concurrent/RecursiveTask", Forks.class),
            Map.entry("java/util/concurrent/locks/LockSupport", Parking.class),
            Map.entry("java/nio/channels/SocketChannel", Leaks.Sockets.class),
            Map.entry("java/nio/channels/ServerSocketChannel", Leaks.ServerSockets.class),
            Map.entry("java/nio/channels/AsynchronousSocketChannel", Leaks.AsynchronousSockets.class),
            Map.entry("java/nio/channels/AsynchronousServerSocketChannel", Leaks.AsynchronousServerSockets.class),
            Map.entry("java/nio/channels/DatagramChannel", Leaks.Datagrams.class),
            Map.entry("java/nio/channels/Selector", Leaks.Selectors.class),
            Map.entry("java/net/http/HttpClient", Leaks.HttpClients.class),
            Map.entry("java/time/LocalTime", Calendars.LocalTimes.class),
            Map.entry("java/time/Year", Calendars.Years.class),
            Map.entry("java/time/YearMonth", Calendars.YearMonths.class),
            Map.entry("java/time/InstantSource", Calendars.Sources.class),
            Map.entry("java/util/Calendar", Calendars.Days.class),
            Map.entry("java/util/GregorianCalendar", Calendars.Days.class),
            Map.entry("java/util/stream/Gatherers", ConcurrentSteps.class),
            Map.entry("java/lang/management/ManagementFactory", ManagedBeans.class),
            Map.entry("java/util/random/RandomGenerator$StreamableGenerator", Chances.Streamable.class),
            Map.entry("java/util/random/RandomGenerator$SplittableGenerator", Chances.Splittable.class),
            Map.entry("java/util/random/RandomGenerator$JumpableGenerator", Chances.Jumpable.class),
            Map.entry("java/util/random/RandomGenerator$LeapableGenerator", Chances.Leapable.class),
            Map.entry("java/util/Collections", Chances.Shuffles.class),
            Map.entry("java/util/random/RandomGenerator", Chances.Generators.class),
            Map.entry("java/security/SecureRandom", Chances.Secure.class),
            Map.entry("java/security/KeyPairGenerator", Facts.KeyPairs.class),
            Map.entry("javax/crypto/KeyGenerator", Facts.Keys.class),
            Map.entry("java/net/InetAddress", Facts.Hosts.class),
            Map.entry("java/net/Inet4Address", Facts.Hosts.class),
            Map.entry("java/net/Inet6Address", Facts.Hosts.class),
            Map.entry("java/nio/file/Files", Facts.PathFiles.class),
            Map.entry("java/io/File", Facts.OldFiles.class),
            Map.entry("dev/darm/world/Effort", Efforts.class)));

    private Seam() {}

    public static final class Systems {
        private Systems() {}

        public static long nanoTime() {
            Surroundings here = WorldThread.here();
            return here == null ? System.nanoTime() : Kept.nanoTime(here);
        }

        public static long currentTimeMillis() {
            Surroundings here = WorldThread.here();
            return here == null
                    ? System.currentTimeMillis()
                    : Math.floorDiv(Kept.wallNanos(here, Surroundings::wallNanos), 1_000_000L);
        }

        /**
         * A number that only the object's class decides, in a world and outside of it. The JVM's own is 1 for all in a run:
         * what a table of many classes' only objects, such as the extensions of an actor system, would be slow with.
         */
        public static int identityHashCode(@Nullable Object object) {
            if (object == null) return 0;
            return ClassNames.of(object instanceof Class<?> type ? type : object.getClass())
                    .hashCode();
        }

        public static @Nullable String setProperty(String name, String value) {
            Statics.setting(name);
            return System.setProperty(name, value);
        }

        public static @Nullable String clearProperty(String name) {
            Statics.setting(name);
            return System.clearProperty(name);
        }

        public static void exit(int status) {
            Surroundings here = WorldThread.here();
            if (here == null) System.exit(status);
            else ShutdownHooks.exit(here, status);
        }
    }

    public static final class Threads {
        private Threads() {}

        public static void sleep(Duration time) throws InterruptedException {
            Surroundings here = WorldThread.here();
            if (here == null) Thread.sleep(time);
            else ThreadSignals.await(here, () -> false, TimeUnit.NANOSECONDS.convert(time));
        }

        public static void sleep(long millis, int nanos) throws InterruptedException {
            Surroundings here = WorldThread.here();
            if (here == null || millis < 0) Thread.sleep(millis, nanos);
            else
                ThreadSignals.await(
                        here,
                        () -> false,
                        TimeUnit.NANOSECONDS.convert(Duration.ofMillis(millis).plusNanos(nanos)));
        }

        public static void sleep(long millis) throws InterruptedException {
            Surroundings here = WorldThread.here();
            if (here == null || millis < 0) Thread.sleep(millis);
            else ThreadSignals.await(here, () -> false, TimeUnit.MILLISECONDS.toNanos(millis));
        }

        public static Thread currentThread() {
            Thread thread = Thread.currentThread();
            if (thread instanceof WorldThread carrier) carrier.signals().name();
            return thread;
        }

        public static boolean interrupted() {
            return Thread.currentThread() instanceof WorldThread carrier
                    ? carrier.signals().take()
                    : Thread.interrupted();
        }

        public static Thread startVirtualThread(Runnable work) {
            Surroundings here = WorldThread.here();
            if (here == null) return Thread.startVirtualThread(work);
            return Started.start(here, Thread.ofVirtual().unstarted(work), work);
        }

        /** A tenth of a millisecond in a world, so that a loop which waits for others gets somewhere. */
        public static void onSpinWait() {
            Surroundings here = WorldThread.here();
            if (here == null) Thread.onSpinWait();
            else here.await(() -> false, 100_000);
        }

        public static void yield() {
            Surroundings here = WorldThread.here();
            if (here == null) Thread.yield();
            else here.await(() -> false, 100_000);
        }
    }

    public static final class Efforts {
        private Efforts() {}

        public static void spend(Effort effort, long amount) {
            Surroundings here = WorldThread.here();
            if (here != null && WorldThread.counts()) here.spend(effort, amount);
        }

        public static <T> T uncounted(Supplier<T> work) {
            return WorldThread.uncounted(work);
        }

        public static <T> T shared(String what, Supplier<T> work, byte[]... inputs) {
            return SharedResults.of(what, work, inputs);
        }
    }

    public static final class Maths {
        private Maths() {}

        public static double random() {
            Surroundings here = WorldThread.here();
            return here == null ? Math.random() : new SplittableRandom(Kept.seed(here)).nextDouble();
        }
    }

    public static final class Instants {
        private Instants() {}

        public static Instant now() {
            Surroundings here = WorldThread.here();
            return here == null ? Instant.now() : instant(here);
        }
    }

    public static final class Clocks {
        private Clocks() {}

        public static Clock system(ZoneId zone) {
            return new WorldClock(WorldThread.here(), zone);
        }

        public static Clock tickMillis(ZoneId zone) {
            return Clock.tick(system(zone), Duration.ofMillis(1));
        }

        public static Clock tickSeconds(ZoneId zone) {
            return Clock.tick(system(zone), Duration.ofSeconds(1));
        }

        public static Clock tickMinutes(ZoneId zone) {
            return Clock.tick(system(zone), Duration.ofMinutes(1));
        }

        public static Clock systemUTC() {
            return system(ZoneOffset.UTC);
        }

        public static Clock systemDefaultZone() {
            return new WorldClock(WorldThread.here(), null);
        }
    }

    public static final class LocalDates {
        private LocalDates() {}

        public static LocalDate now(ZoneId zone) {
            Surroundings here = WorldThread.here();
            return here == null ? LocalDate.now(zone) : LocalDate.ofInstant(instant(here), zone);
        }

        public static LocalDate now() {
            Surroundings here = WorldThread.here();
            return here == null ? LocalDate.now() : LocalDate.ofInstant(instant(here), ZoneOffset.UTC);
        }
    }

    public static final class LocalDateTimes {
        private LocalDateTimes() {}

        public static LocalDateTime now(ZoneId zone) {
            Surroundings here = WorldThread.here();
            return here == null ? LocalDateTime.now(zone) : LocalDateTime.ofInstant(instant(here), zone);
        }

        public static LocalDateTime now() {
            Surroundings here = WorldThread.here();
            return here == null ? LocalDateTime.now() : LocalDateTime.ofInstant(instant(here), ZoneOffset.UTC);
        }
    }

    public static final class OffsetDateTimes {
        private OffsetDateTimes() {}

        public static OffsetDateTime now(ZoneId zone) {
            Surroundings here = WorldThread.here();
            return here == null ? OffsetDateTime.now(zone) : OffsetDateTime.ofInstant(instant(here), zone);
        }

        public static OffsetDateTime now() {
            Surroundings here = WorldThread.here();
            return here == null ? OffsetDateTime.now() : OffsetDateTime.ofInstant(instant(here), ZoneOffset.UTC);
        }
    }

    public static final class ZonedDateTimes {
        private ZonedDateTimes() {}

        public static ZonedDateTime now(ZoneId zone) {
            Surroundings here = WorldThread.here();
            return here == null ? ZonedDateTime.now(zone) : ZonedDateTime.ofInstant(instant(here), zone);
        }

        public static ZonedDateTime now() {
            Surroundings here = WorldThread.here();
            return here == null ? ZonedDateTime.now() : ZonedDateTime.ofInstant(instant(here), ZoneOffset.UTC);
        }
    }

    public static final class Uuids {
        private Uuids() {}

        public static UUID randomUUID() {
            Surroundings here = WorldThread.here();
            if (here == null) return UUID.randomUUID();
            return uuid(new SplittableRandom(Kept.seed(here)));
        }
    }

    static UUID uuid(SplittableRandom random) {
        return new UUID(random.nextLong() & ~0xF000L | 0x4000L, random.nextLong() >>> 2 | 1L << 63);
    }

    public static final class Futures {
        private Futures() {}

        public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
            Surroundings here = WorldThread.here();
            if (here == null) return CompletableFuture.delayedExecutor(delay, unit, executor);
            return work -> here.later(unit.toNanos(delay), () -> executor.execute(work));
        }

        public static <T> CompletableFuture<T> supplyAsync(Supplier<T> supplier) {
            Surroundings here = WorldThread.here();
            if (here == null) return CompletableFuture.supplyAsync(supplier);
            return CompletableFuture.supplyAsync(supplier, here.executor());
        }

        public static CompletableFuture<Void> runAsync(Runnable work) {
            Surroundings here = WorldThread.here();
            if (here == null) return CompletableFuture.runAsync(work);
            return CompletableFuture.runAsync(work, here.executor());
        }

        public static Executor delayedExecutor(long delay, TimeUnit unit) {
            Surroundings here = WorldThread.here();
            if (here == null) return CompletableFuture.delayedExecutor(delay, unit);
            return delayedExecutor(delay, unit, here.executor());
        }
    }

    static Instant instant(Surroundings here) {
        return instant(Kept.wallNanos(here, Surroundings::wallNanos));
    }

    static Instant instant(long nanos) {
        return Instant.ofEpochSecond(Math.floorDiv(nanos, NANOS), Math.floorMod(nanos, NANOS));
    }

    // ---- seeds for generators that were given none

    /** A seed for {@code new Random()} and {@code new SplittableRandom()}. */
    public static long seed() {
        Surroundings here = WorldThread.here();
        return here == null ? System.nanoTime() * 0x9E3779B97F4A7C15L : Kept.seed(here);
    }

    /** Whether the calling thread belongs to a world. */
    public static boolean simulated() {
        return WorldThread.here() != null;
    }

    /** How many cores the machine has, simulated or not. */
    static int cores() {
        Surroundings here = WorldThread.here();
        return here == null ? Runtime.getRuntime().availableProcessors() : here.cores();
    }

    /** The executor for asynchronous work that names none, in a world; null outside, where the future knows its own. */
    public static @Nullable Executor common() {
        Surroundings here = WorldThread.here();
        return here == null ? null : here.executor();
    }

    /**
     * In place of the pool that a future runs on what names no executor. What a test adds to a future of a run is done where
     * that is completed: on a pool it would be done at a moment that no seed decides.
     */
    public static Executor executor(Executor real) {
        Surroundings here = WorldThread.here();
        if (here != null) return here.executor();
        return WorldThread.drives() ? Runnable::run : real;
    }

    // ---- at the start of methods of Akka and Scala

    /** At the start of {@code scala.concurrent.Await}'s methods: {@code awaitable} is complete afterwards, or it throws. */
    public static void awaiting(Object awaitable, Object atMost) throws InterruptedException, TimeoutException {
        Surroundings here = WorldThread.here();
        if (here != null) ScalaWait.until(here, awaitable, atMost);
    }

    /** At the start of {@code ActorCell.invoke}. */
    public static void delivering(Object cell, Object envelope) {
        Surroundings here = WorldThread.here();
        if (here != null) here.delivering(cell, envelope);
    }

    /** At the start of {@code ActorCell.systemInvoke}. */
    public static void signalling(Object cell, Object message) {
        Surroundings here = WorldThread.here();
        if (here != null) here.signalling(cell, message);
    }

    /** Before Akka says in the logger's context which actor logs. */
    public static void logging(Object any, Object other) {
        if (Thread.currentThread() instanceof WorldThread thread) thread.logging();
    }

    /** At the start of {@code FaultHandling.faultRecreate}. */
    public static void restarting(Object cell, Object cause) {
        Surroundings here = WorldThread.here();
        if (here != null && cause instanceof Throwable why) here.restarting(cell, why);
    }

    /** Before Scala reads a line: a machine waits here, where it keeps no lock that the next one needs. */
    public static void readsConsole() {
        ConsoleInput.waits();
    }
}
