package dev.darm.sim;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.Inet4Address;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DrbgParameters;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.chrono.IsoChronology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.KeyGenerator;
import javax.management.ObjectName;
import javax.management.timer.Timer;

/** More {@link Traps}: where the JDK itself takes time, chance or threads for its caller, and where its method is called by the name of a subclass. */
final class InnerTraps {

    private static final class Sleeper extends Thread {
        @Override
        public void run() {
            try {
                sleep(300);
            } catch (InterruptedException e) {
                interrupt();
            }
        }
    }

    private static final class Promise extends CompletableFuture<String> {}

    private static final class Dice extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final SecureRandom other = new SecureRandom();
    }

    private InnerTraps() {}

    static void addTo(Map<String, Traps.Trap> all) {
        addClocks(all);
        addChance(all);
        addWaits(all);
        addMachine(all);
    }

    /** What {@code trap} gives, and the whole milliseconds of virtual time that it takes. */
    static Traps.Trap timed(Traps.Trap trap) {
        return system -> {
            long from = System.nanoTime();
            return trap.spring(system) + " in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - from);
        };
    }

    @SuppressWarnings("StaticQualifiedUsingExpression")
    private static void addClocks(Map<String, Traps.Trap> all) {
        all.put(
                "clocks within the JDK",
                system -> IsoChronology.INSTANCE.dateNow(ZoneOffset.UTC) + " " + MonthDay.now(ZoneOffset.UTC) + " "
                        + OffsetTime.now(ZoneOffset.UTC) + " " + new LogRecord(Level.INFO, "").getInstant());
        all.put(
                "GregorianCalendar",
                system -> new GregorianCalendar().toInstant() + " "
                        + GregorianCalendar.getInstance().toInstant());
        all.put("dates in zip files", system -> {
            ZipEntry entry = new ZipEntry("a");
            try (ZipOutputStream zip = new ZipOutputStream(new ByteArrayOutputStream())) {
                zip.putNextEntry(entry);
            }
            return entry.getLastModifiedTime();
        });
    }

    private static void addChance(Map<String, Traps.Trap> all) {
        all.put(
                "kinds of generators",
                system -> RandomGenerator.SplittableGenerator.of("L64X128MixRandom")
                                .nextInt() + " "
                        + RandomGenerator.JumpableGenerator.of("Xoshiro256PlusPlus")
                                .nextInt() + " "
                        + RandomGenerator.of("SecureRandom").nextInt());
        all.put("other ways to a SecureRandom", system -> {
            var wanted = DrbgParameters.instantiation(128, DrbgParameters.Capability.RESEED_ONLY, null);
            SecureRandom drbg = SecureRandom.getInstance("DRBG", wanted);
            drbg.reseed();
            return drbg.getProvider().getName() + " " + new SecureRandom(new byte[] {1}).nextInt() + " "
                    + Arrays.toString(SecureRandom.getSeed(4)) + " "
                    + drbg.nextInt() + " " + new Dice().nextInt() + " "
                    + new Dice().other.nextInt();
        });
        all.put("SHA1PRNG with a seed", system -> derived());
        all.put("Signature", system -> {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(
                    KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate());
            return Arrays.hashCode(signature.sign());
        });
        all.put("Cipher", system -> {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, KeyGenerator.getInstance("AES").generateKey());
            return Arrays.toString(cipher.getIV());
        });
        all.put("ML-KEM", system -> {
            KeyPair keys = KeyPairGenerator.getInstance("ML-KEM").generateKeyPair();
            return Arrays.hashCode(KEM.getInstance("ML-KEM")
                    .newEncapsulator(keys.getPublic())
                    .encapsulate()
                    .encapsulation());
        });
    }

    /** The same in a run and outside of one. */
    static String derived() throws GeneralSecurityException {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(new byte[] {1, 2, 3});
        return random.getAlgorithm() + " " + random.nextLong();
    }

    private static void addWaits(Map<String, Traps.Trap> all) {
        all.put("sleep of a subclass", timed(system -> {
            Sleeper sleeper = new Sleeper();
            sleeper.start();
            sleeper.join();
            return "woke";
        }));
        all.put(
                "class that extends CompletableFuture",
                timed(system -> new Promise()
                        .completeOnTimeout("late", 1, TimeUnit.SECONDS)
                        .get(30, TimeUnit.SECONDS)));
        all.put("StampedLock", timed(system -> {
            StampedLock lock = new StampedLock();
            long stamp = lock.writeLock();
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> lock.unlockWrite(stamp));
            return lock.tryWriteLock(300, TimeUnit.MILLISECONDS) + " " + (lock.readLock() != 0);
        }));
        all.put("park for a nanosecond", timed(system -> {
            AtomicBoolean room = new AtomicBoolean();
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() -> room.set(true));
            while (!room.get()) LockSupport.parkNanos(1);
            return "room";
        }));
        all.put("defaultExecutor", system -> {
            CompletableFuture<Long> future = new CompletableFuture<>();
            future.defaultExecutor().execute(() -> future.complete(System.nanoTime()));
            return future.get();
        });
        all.put("mapConcurrent that ends early", system -> mapped());
        all.put("StreamSupport", system -> {
            List<Integer> numbers = IntStream.range(0, 2_000).boxed().toList();
            List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
            StreamSupport.stream(numbers.spliterator(), true).forEach(seen::add);
            return seen.equals(numbers);
        });
        all.put(
                "mapConcurrent",
                timed(system -> Stream.of(300, 100, 200)
                        .gather(Gatherers.mapConcurrent(3, millis -> {
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
                            return millis;
                        }))
                        .toList()));
    }

    /** How many mappers came to their end, where only the first was wanted. */
    private static int mapped() throws InterruptedException {
        AtomicInteger ended = new AtomicInteger();
        Optional<Integer> first = Stream.of(1, 2, 3)
                .gather(Gatherers.mapConcurrent(3, seconds -> {
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
                    return Thread.interrupted() ? 0 : ended.incrementAndGet();
                }))
                .findFirst();
        Thread.sleep(5_000);
        return first.orElseThrow() * ended.get();
    }

    private static void addMachine(Map<String, Traps.Trap> all) {
        all.put(
                "Inet4Address",
                system -> Inet4Address.getLocalHost().getHostName() + " " + Inet4Address.getByName("n2"));
        all.put(
                "UnixOperatingSystemMXBean",
                system ->
                        ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime());
        all.put(
                "order of methods",
                system -> Stream.of(InnerTraps.class.getDeclaredMethods())
                        .map(Method::getName)
                        .toList());
        all.put("registerMBean", system -> {
            ObjectName name = new ObjectName("shop:type=Timer");
            ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), name);
            return ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Active") + " "
                    + ManagementFactory.getPlatformMBeanServer().equals(ManagementFactory.getPlatformMBeanServer());
        });
        all.put("other ways to the date of a file", system -> {
            Path file = Files.createTempFile("trap", null);
            List<Object> dates = new ArrayList<>();
            dates.add(Files.getAttribute(file, "lastModifiedTime"));
            dates.add(Files.readAttributes(file, "creationTime"));
            dates.add(Files.getFileAttributeView(file, BasicFileAttributeView.class)
                    .readAttributes()
                    .lastAccessTime());
            Files.walkFileTree(file, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path one, BasicFileAttributes read) {
                    dates.add(read.lastModifiedTime());
                    return FileVisitResult.CONTINUE;
                }
            });
            try (Stream<Path> found = Files.find(file, 0, (one, read) -> dates.add(read.lastModifiedTime()))) {
                dates.add(found.count());
            }
            Files.delete(file);
            return dates;
        });
    }
}
