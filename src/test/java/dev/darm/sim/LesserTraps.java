package dev.darm.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import javax.crypto.KeyGenerator;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Further ways to the same things as in {@link Traps}: by a subclass, a reference, a static field or another overload. */
final class LesserTraps {

    /** Made before the run. */
    private static final Clock CLOCK = Clock.systemUTC();

    private static class Worker extends Thread {
        final List<Long> times = Collections.synchronizedList(new ArrayList<>());

        @Override
        public void run() {
            times.add(System.nanoTime());
        }
    }

    private static final class Eager extends Thread {
        final List<Long> times = Collections.synchronizedList(new ArrayList<>());

        @Override
        public void start() {
            times.add(0L);
            super.start();
        }

        @Override
        public void run() {
            times.add(System.nanoTime());
        }
    }

    private LesserTraps() {}

    static void addTo(Map<String, Traps.Trap> all) {
        all.put("class that extends Thread", system -> {
            Worker worker = new Worker() {};
            Eager eager = new Eager();
            ((Runnable) worker::start).run();
            eager.start();
            worker.join();
            eager.join();
            return worker.times.getFirst() + " " + eager.times.get(1);
        });
        all.put("Random::new", system -> {
            Supplier<SecureRandom> secure = SecureRandom::new;
            return ThreadLocal.withInitial(Random::new).get().nextInt() + " "
                    + secure.get().nextInt();
        });
        all.put("Date::new", system -> ((Supplier<Date>) Date::new).get().toInstant());
        all.put("static Clock", system -> CLOCK.instant());

        all.put("BlockingQueue.put", system -> {
            ArrayBlockingQueue<String> queue = new ArrayBlockingQueue<>(1);
            queue.put("first");
            boolean room = queue.offer("second", 1, TimeUnit.MINUTES);
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(queue::clear);
            queue.put("third");
            return room + " " + queue + " " + System.nanoTime();
        });
        all.put("BlockingDeque.takeFirst", system -> {
            LinkedBlockingDeque<String> deque = new LinkedBlockingDeque<>();
            CompletableFuture.delayedExecutor(20, TimeUnit.SECONDS).execute(() -> deque.add("late"));
            return deque.pollLast(10, TimeUnit.SECONDS) + deque.takeFirst() + System.nanoTime();
        });
        all.put(
                "clocks of a zone",
                system -> LocalTime.now(ZoneId.of("Europe/Berlin")) + " "
                        + Calendar.getInstance(Locale.FRANCE).getTimeInMillis() + " "
                        + Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"))
                                .getTimeInMillis());
        all.put(
                "uptime and load",
                system -> ManagementFactory.getRuntimeMXBean().getUptime() + " "
                        + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        all.put("load of the process", system -> {
            var machine = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            return machine.getProcessCpuLoad() + " " + machine.getProcessCpuTime() + " "
                    + machine.getSystemLoadAverage() + " " + machine.getFreeMemorySize() + " "
                    + ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        });
        all.put("condition of a write lock", system -> {
            Lock lock = new ReentrantReadWriteLock().writeLock();
            lock.lock();
            try {
                return lock.newCondition().await(20, TimeUnit.SECONDS) + " " + System.nanoTime();
            } finally {
                lock.unlock();
            }
        });
        all.put("TimeUnit.timedWait", system -> {
            Object monitor = new Object();
            synchronized (monitor) {
                TimeUnit.SECONDS.timedWait(monitor, 20);
                monitor.wait(10_000, 1);
            }
            return System.nanoTime();
        });
        all.put(
                "Thread.join",
                system -> Thread.ofPlatform()
                                .start(() -> LockSupport.parkNanos(20_000_000_000L))
                                .join(Duration.ofSeconds(10))
                        + " " + System.nanoTime());
        all.put("several permits", system -> {
            Semaphore semaphore = new Semaphore(1);
            CompletableFuture.delayedExecutor(20, TimeUnit.SECONDS).execute(semaphore::release);
            boolean soon = semaphore.tryAcquire(2, 10, TimeUnit.SECONDS);
            semaphore.acquire(2);
            return soon + " " + System.nanoTime();
        });
        all.put("Files.readAttributes", system -> {
            Path file = Files.createTempFile("trap", null);
            BasicFileAttributes read = Files.readAttributes(file, BasicFileAttributes.class);
            Files.delete(file);
            return read.creationTime() + " " + read.size();
        });
        all.put("MemoryMXBean", system -> ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
        all.put(
                "keys of a provider",
                system -> Arrays.hashCode(KeyGenerator.getInstance("AES", "SunJCE")
                                .generateKey()
                                .getEncoded()) + " "
                        + SecureRandom.getInstance("SHA1PRNG", "SUN").nextInt());
        all.put(
                "Ed448",
                system -> Arrays.hashCode(KeyPairGenerator.getInstance("Ed448")
                        .generateKeyPair()
                        .getPublic()
                        .getEncoded()));
    }

    /** The node that a line of no actor's logger names. */
    static String logged() {
        MDC.clear();
        Logger log = (Logger) LoggerFactory.getLogger(LesserTraps.class);
        log.setLevel(Level.INFO);
        log.setAdditive(false);
        log.info("a line of no actor");
        return String.valueOf(MDC.get("simNode"));
    }
}
