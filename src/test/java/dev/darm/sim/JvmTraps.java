package dev.darm.sim;

import static dev.darm.sim.InnerTraps.timed;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.darm.sim.weave.WorldThread;
import java.io.File;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.UID;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;

/** More {@link Traps}: what the JDK counts for a whole JVM, tells of the real machine, or does on threads of its own. */
final class JvmTraps {

    /** Enough for the JDK to split its work. */
    private static final int MANY = 50_000;

    /** Outlives each run. */
    private static final ThreadFactory FACTORY = Executors.defaultThreadFactory();

    /** Whether the threads that a function was called on were of the run. */
    private static final class Callers {
        private final Set<Boolean> simulated = ConcurrentHashMap.newKeySet();

        <T> T give(T result) {
            simulated.add(Thread.currentThread() instanceof WorldThread);
            return result;
        }
    }

    private JvmTraps() {}

    static void addTo(Map<String, Traps.Trap> all) {
        addNumbers(all);
        addMachine(all);
        addParallelWork(all);
    }

    private static void addNumbers(Map<String, Traps.Trap> all) {
        all.put("names of threads", system -> {
            CompletableFuture<String> seen = new CompletableFuture<>();
            Thread thread =
                    new Thread(() -> seen.complete(Thread.currentThread().getName()));
            thread.start();
            Thread first = FACTORY.newThread(() -> {});
            return thread.getName() + " " + seen.get() + " " + first.getName() + " "
                    + FACTORY.newThread(() -> {}).getName() + " " + first.isDaemon();
        });
        all.put("name of the current thread", system -> {
            String own = CompletableFuture.supplyAsync(
                            () -> Thread.currentThread().toString())
                    .get();
            CompletableFuture<String> renamed = new CompletableFuture<>();
            Thread.startVirtualThread(() -> {
                Thread.currentThread().setName("till");
                LockSupport.parkNanos(1);
                renamed.complete(Thread.currentThread().getName());
            });
            return own + " " + renamed.get();
        });
        all.put("LogRecord", system -> {
            LogRecord record = new LogRecord(Level.INFO, "");
            return record.getSequenceNumber() + " " + record.getLongThreadID();
        });
        all.put("UID", system -> {
            UID first = new UID();
            return first + " " + first.equals(new UID()) + " " + new UID((short) 7);
        });
        all.put("date in stored Properties", system -> {
            StringWriter text = new StringWriter();
            new Properties().store(text, null);
            return text.toString().strip();
        });
    }

    private static void addMachine(Map<String, Traps.Trap> all) {
        all.put(
                "ProcessHandle.info",
                system ->
                        ProcessHandle.current() + " " + ProcessHandle.current().info());
        all.put("ThreadMXBean", system -> {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            var more = (com.sun.management.ThreadMXBean) threads;
            return more.getThreadCount() + " " + threads.getThreadInfo(threads.getAllThreadIds()).length + " "
                    + threads.dumpAllThreads(false, false).length + " "
                    + (threads.getCurrentThreadCpuTime() == System.nanoTime()) + " "
                    + more.getCurrentThreadAllocatedBytes();
        });
        all.put(
                "counts of classes and files",
                system -> ManagementFactory.getClassLoadingMXBean().getLoadedClassCount() + " "
                        + ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                                .getOpenFileDescriptorCount());
        all.put(
                "free space",
                system -> new File(".").getUsableSpace() + " "
                        + Files.getFileStore(Path.of(".")).getUsableSpace() + " "
                        + new File("no such folder").getFreeSpace());
        all.put("NetworkInterface", system -> {
            NetworkInterface own = NetworkInterface.getByInetAddress(InetAddress.getLocalHost());
            return own.getName() + " " + own.isUp() + " " + HexFormat.of().formatHex(own.getHardwareAddress()) + " "
                    + own.getMTU() + " " + own.getInterfaceAddresses() + " "
                    + NetworkInterface.getByIndex(1).getName() + " "
                    + NetworkInterface.networkInterfaces()
                            .map(NetworkInterface::getName)
                            .toList();
        });
    }

    private static void addParallelWork(Map<String, Traps.Trap> all) {
        all.put("parallelSort", system -> {
            Callers callers = new Callers();
            Integer[] numbers =
                    IntStream.range(0, MANY).mapToObj(at -> MANY - at).toArray(Integer[]::new);
            Arrays.parallelSort(numbers, (one, other) -> callers.give(one.compareTo(other)));
            return numbers[0] + " " + numbers[MANY - 1] + " " + callers.simulated;
        });
        all.put("parallelPrefix", system -> {
            Callers callers = new Callers();
            int[] ints = IntStream.generate(() -> 1).limit(MANY).toArray();
            long[] longs = Arrays.stream(ints).asLongStream().toArray();
            double[] doubles = Arrays.stream(ints).asDoubleStream().toArray();
            Integer[] boxes = Arrays.stream(ints).boxed().toArray(Integer[]::new);
            Arrays.parallelPrefix(ints, (one, other) -> callers.give(one + other));
            Arrays.parallelPrefix(longs, (one, other) -> callers.give(one + other));
            Arrays.parallelPrefix(doubles, (one, other) -> callers.give(one + other));
            Arrays.parallelPrefix(boxes, (one, other) -> callers.give(one + other));
            int last = MANY - 1;
            return ints[last] + " " + longs[last] + " " + doubles[last] + " " + boxes[last] + " " + callers.simulated;
        });
        all.put("parallel methods of ConcurrentHashMap", system -> {
            Callers callers = new Callers();
            ConcurrentHashMap<Integer, Integer> map = new ConcurrentHashMap<>();
            for (int at = 0; at < MANY; at++) map.put(at, at);
            map.forEachKey(1, callers::give);
            return map.reduceValuesToLong(1, callers::give, 0, Long::sum) + " " + callers.simulated;
        });
        all.put("SubmissionPublisher", timed(system -> published()));
    }

    /** A subscriber takes a second for each number, and has room for one more. */
    private static String published() throws Exception {
        List<Integer> seen = new ArrayList<>();
        CompletableFuture<Void> done;
        int dropped;
        try (var any = new SubmissionPublisher<Integer>();
                var publisher = new SubmissionPublisher<Integer>(any.getExecutor(), 1)) {
            done = publisher.consume(number -> {
                seen.add(number);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            });
            publisher.submit(1);
            publisher.submit(2);
            dropped = publisher.offer(3, 300, TimeUnit.MILLISECONDS, null);
            publisher.submit(4);
        }
        done.get();
        return dropped + " " + seen;
    }
}
