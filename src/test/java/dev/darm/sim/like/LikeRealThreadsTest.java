package dev.darm.sim.like;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import dev.darm.sim.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Small programs with threads and pools give in the simulator what they give on real threads. */
@Tag("simulated")
class LikeRealThreadsTest {

    private static final Map<String, Callable<Object>> PROGRAMS = new TreeMap<>();
    private static final Map<String, String> SIMULATED = new TreeMap<>();
    private static final String LOCAL = "akka.actor.provider = local";
    private static final Object LOCK = new Object();

    private interface Waiting {
        void run() throws Exception;
    }

    private static final class OwnLatch extends CountDownLatch {
        OwnLatch() {
            super(1);
        }
    }

    private record Job(int rank, List<Integer> order) implements Runnable, Comparable<Job> {
        @Override
        public void run() {
            order.add(rank);
        }

        @Override
        public int compareTo(Job other) {
            return Integer.compare(rank, other.rank);
        }
    }

    private record Due(long at) implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(at - System.nanoTime(), NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(at, ((Due) other).at);
        }
    }

    private static final class Worker extends Thread {
        @Override
        public void run() {
            while (!isInterrupted()) {
                try {
                    Thread.sleep(Duration.ofHours(1));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    static {
        interrupted("sleep", () -> Thread.sleep(Duration.ofHours(1)));
        interrupted("take", () -> new LinkedBlockingQueue<>().take());
        interrupted("get", () -> new CompletableFuture<>().get());
        interrupted("acquire", () -> new Semaphore(0).acquire());
        interrupted("a latch of its own class", () -> new OwnLatch().await());
        interrupted("a barrier", () -> new CyclicBarrier(2).await());
        interrupted("a phase", () -> new Phaser(1).awaitAdvanceInterruptibly(0));
        interrupted("an exchange", () -> new Exchanger<>().exchange(null));
        PROGRAMS.put("a barrier whose action waits lets all go behind it, and a reset breaks it", () -> {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            CyclicBarrier barrier = new CyclicBarrier(2, () -> seen.add("action " + outcome(() -> Thread.sleep(20))));
            started(() -> {
                for (int round = 0; round < 2; round++) seen.add(outcome(() -> barrier.await(1, MINUTES)));
            });
            barrier.await();
            while (barrier.getNumberWaiting() == 0) Thread.sleep(1);
            barrier.reset();
            return List.of(seen.take(), seen.take(), seen.take());
        });
        PROGRAMS.put("an action that fails breaks its barrier for all", () -> {
            CyclicBarrier barrier = new CyclicBarrier(2, () -> {
                throw new IllegalStateException();
            });
            CompletableFuture<String> end = new CompletableFuture<>();
            started(() -> end.complete(outcome(barrier::await)));
            while (barrier.getNumberWaiting() == 0) Thread.sleep(1);
            return outcome(barrier::await) + " " + end.get() + " " + outcome(barrier::await);
        });
        PROGRAMS.put("an interrupt of one breaks a barrier for the others", () -> {
            CyclicBarrier barrier = new CyclicBarrier(3);
            CompletableFuture<String> end = new CompletableFuture<>();
            started(() -> end.complete(outcome(barrier::await)));
            Thread second = started(barrier::await);
            while (barrier.getNumberWaiting() < 2) Thread.sleep(1);
            second.interrupt();
            return end.get() + " " + barrier.isBroken();
        });
        PROGRAMS.put("a phaser that is ended lets go of those at its leaves", () -> {
            Phaser root = new Phaser(1);
            Phaser leaf = new Phaser(root, 2);
            CompletableFuture<Integer> end = new CompletableFuture<>();
            started(() -> end.complete(leaf.arriveAndAwaitAdvance()));
            while (leaf.getArrivedParties() == 0) Thread.sleep(1);
            root.forceTermination();
            return end.get();
        });
        PROGRAMS.put("phasers in a tree advance together, and keep an interrupt for later", () -> {
            Phaser root = new Phaser(1);
            Phaser leaf = new Phaser(root, 1);
            CompletableFuture<String> end = new CompletableFuture<>();
            Thread waiting = started(() -> end.complete(leaf.arriveAndAwaitAdvance() + " " + Thread.interrupted()));
            Thread.sleep(20);
            waiting.interrupt();
            Thread.sleep(20);
            return end.isDone() + " " + root.arriveAndAwaitAdvance() + " " + end.get();
        });
        interrupted("wait", () -> {
            Object monitor = new Object();
            synchronized (monitor) {
                while (true) monitor.wait();
            }
        });
        interrupted("a condition", () -> {
            ReentrantLock lock = new ReentrantLock();
            Condition never = lock.newCondition();
            lock.lock();
            try {
                while (true) never.await();
            } finally {
                lock.unlock();
            }
        });
        PROGRAMS.put("a worker of its own class ends at an interrupt", () -> {
            Worker worker = new Worker();
            worker.start();
            Thread.sleep(20);
            worker.interrupt();
            return worker.join(Duration.ofMinutes(1));
        });
        PROGRAMS.put("the flag of a thread ends with it", () -> {
            started(() -> Thread.currentThread().interrupt()).join();
            CompletableFuture<Boolean> next = new CompletableFuture<>();
            started(() -> next.complete(Thread.currentThread().isInterrupted()));
            return next.get();
        });
        PROGRAMS.put("shutdownNow and cancel interrupt", () -> {
            ExecutorService pool = Executors.newFixedThreadPool(2);
            CountDownLatch begun = new CountDownLatch(2);
            BlockingQueue<String> ends = new LinkedBlockingQueue<>();
            Callable<Boolean> task = () -> ends.add(outcome(() -> {
                begun.countDown();
                Thread.sleep(Duration.ofHours(1));
            }));
            Future<Boolean> first = pool.submit(task);
            Future<Boolean> second = pool.submit(task);
            begun.await();
            first.cancel(true);
            String cancelled = ends.take() + " " + second.isDone();
            pool.shutdownNow();
            return cancelled + " " + pool.awaitTermination(1, MINUTES) + " " + ends;
        });
        PROGRAMS.put("a loop that restores its flag ends when another says so, and a deque takes its last word", () -> {
            AtomicBoolean running = new AtomicBoolean(true);
            BlockingQueue<String> last = new LinkedBlockingDeque<>();
            Thread looping = started(() -> {
                while (running.get()) {
                    outcome(() -> Thread.sleep(10));
                    Thread.currentThread().interrupt();
                }
                Thread.currentThread().interrupt();
                last.put("end");
            });
            Thread.sleep(30);
            running.set(false);
            return looping.join(Duration.ofMinutes(1)) + " " + last;
        });
        PROGRAMS.put("an interrupt for a thread that has ended hits no other", () -> {
            CompletableFuture<Thread> named = new CompletableFuture<>();
            started(() -> named.complete(Thread.currentThread())).join();
            List<String> ends = new CopyOnWriteArrayList<>();
            List<Thread> others = Stream.generate(() -> started(() -> ends.add(outcome(() -> Thread.sleep(60)))))
                    .limit(4)
                    .toList();
            Thread.sleep(20);
            named.get().interrupt();
            for (Thread other : others) other.join();
            return ends;
        });
        PROGRAMS.put("a reference to offer hands over to who waits", () -> {
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            Predicate<String> offer = queue::offer;
            Thread taker = started(() -> queue.poll(10, TimeUnit.SECONDS));
            while (taker.isAlive()) {
                if (offer.test("one")) return "handed over";
                Thread.sleep(10);
            }
            return "kept";
        });
        PROGRAMS.put("a started thread is unparked", () -> {
            Thread parked = started(LockSupport::park);
            Thread.sleep(20);
            LockSupport.unpark(parked);
            return parked.join(Duration.ofMinutes(1));
        });
        PROGRAMS.put("a handler hears of an exception", () -> {
            CompletableFuture<String> heard = new CompletableFuture<>();
            Thread failing = new Thread(() -> Integer.parseInt("x"));
            failing.setUncaughtExceptionHandler((thread, e) -> heard.complete(e.toString()));
            failing.start();
            return heard.get(1, MINUTES);
        });
        PROGRAMS.put("a future of its own class", () -> {
            var task = new FutureTask<>(() -> "done") {};
            started(() -> {
                Thread.sleep(20);
                task.run();
            });
            return task.get(1, MINUTES);
        });
        PROGRAMS.put("a timed pool keeps the order and waits for nothing that is called off", () -> {
            ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
            List<Integer> order = new CopyOnWriteArrayList<>();
            Future<?> first = pool.submit(new Job(1, order));
            pool.execute(new Job(2, order));
            pool.schedule(new Job(3, order), 1, HOURS).cancel(false);
            Future<?> again = pool.scheduleAtFixedRate(new Job(4, order), 1, 1, HOURS);
            pool.shutdown();
            return pool.awaitTermination(1, MINUTES) + " " + order + " " + first.isDone() + " " + again.isCancelled();
        });
        PROGRAMS.put("a pool goes by its queue and tells of its end", () -> {
            CountDownLatch go = new CountDownLatch(1);
            CountDownLatch ended = new CountDownLatch(1);
            ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 0, MILLISECONDS, new PriorityBlockingQueue<>()) {
                @Override
                protected void terminated() {
                    ended.countDown();
                }
            };
            List<Integer> order = new CopyOnWriteArrayList<>();
            pool.execute(() -> outcome(go::await));
            for (int rank : List.of(3, 1, 4, 2)) pool.execute(new Job(rank, order));
            pool.remove(new Job(4, order));
            pool.shutdown();
            go.countDown();
            return ended.await(1, MINUTES) + " " + order;
        });
        PROGRAMS.put("what is due and what is done can be taken", () -> {
            DelayQueue<Due> queue = new DelayQueue<>();
            queue.add(new Due(System.nanoTime() + HOURS.toNanos(1)));
            Due soon = new Due(System.nanoTime() + MILLISECONDS.toNanos(40));
            started(() -> queue.add(soon));
            try (ExecutorService pool = Executors.newFixedThreadPool(1)) {
                ExecutorCompletionService<Boolean> service = new ExecutorCompletionService<>(pool);
                Future<Boolean> handed = service.submit(() -> queue.take().equals(soon));
                return service.take().equals(handed) + " " + handed.get();
            }
        });
    }

    private static void interrupted(String name, Waiting wait) {
        PROGRAMS.put("an interrupt ends " + name, () -> {
            CompletableFuture<String> end = new CompletableFuture<>();
            Thread waiting = started(() -> end.complete(outcome(wait) + " " + Thread.interrupted()));
            Thread.sleep(20);
            waiting.interrupt();
            return end.get(1, MINUTES);
        });
    }

    private static Thread started(Waiting work) {
        Thread thread = new Thread(() -> outcome(work));
        thread.start();
        return thread;
    }

    private static String outcome(Waiting work) {
        try {
            work.run();
            return "returned";
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    @BeforeAll
    static void simulate() {
        try (SimulatedCluster cluster = SimulatedCluster.named("threads")
                .program("n1", arguments -> {
                    ActorSystem.create("threads");
                    for (Map.Entry<String, Callable<Object>> program : PROGRAMS.entrySet())
                        SIMULATED.put(
                                program.getKey(),
                                String.valueOf(program.getValue().call()));
                })
                .config(LOCAL)
                .start()) {
            cluster.run(Duration.ofMinutes(1));
        }
    }

    static Stream<String> names() {
        return PROGRAMS.keySet().stream();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void aProgramGivesInTheSimulatorWhatItGivesOnRealThreads(String name) throws Exception {
        assertThat(SIMULATED)
                .containsEntry(
                        name,
                        String.valueOf(
                                Objects.requireNonNull(PROGRAMS.get(name)).call()));
    }

    @Test
    void threadsThatNobodyMeetsEndWithTheirRunAndLeaveNothingToTheNext() {
        Exchanger<String> place = new Exchanger<>();
        List<Waiting> waits = List.of(
                () -> new CyclicBarrier(2).await(),
                () -> new Phaser(2).arriveAndAwaitAdvance(),
                () -> place.exchange("to nobody"));
        for (int run = 0; run < 2; run++) {
            List<Thread> carriers = new CopyOnWriteArrayList<>();
            List<String> ends = new CopyOnWriteArrayList<>();
            try (SimulatedCluster cluster = SimulatedCluster.named("threads")
                    .program("n1", arguments -> {
                        ActorSystem.create("threads");
                        for (Waiting wait : waits)
                            started(() -> {
                                carriers.add(Thread.currentThread());
                                ends.add(outcome(wait));
                            });
                    })
                    .config(LOCAL)
                    .start()) {
                cluster.run(Duration.ofSeconds(5));
            }

            assertThat(ends).isEmpty();
            assertThat(carriers).hasSize(3).noneMatch(Thread::isAlive);
        }
    }

    @Test
    void whatAThreadOfferedBeforeItsProcessCrashedIsNotGivenToTheNext() {
        Exchanger<String> place = new Exchanger<>();
        List<String> got = new CopyOnWriteArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("threads")
                .program("n1", arguments -> {
                    ActorSystem.create("threads");
                    started(() -> got.add(place.exchange("pears")));
                })
                .config(LOCAL)
                .start()) {
            cluster.run(Duration.ofSeconds(5));
            cluster.crash("n1");
            cluster.restart("n1");
            cluster.run(Duration.ofSeconds(5));
        }

        assertThat(got).isEmpty();
    }

    @Test
    void aThreadOfAProcessThatHasCrashedIsNotTheOneThatIsNotified() {
        AtomicInteger woken = new AtomicInteger();
        try (SimulatedCluster cluster = SimulatedCluster.named("threads")
                .program("n1", arguments -> {
                    ActorSystem.create("threads");
                    started(() -> {
                        synchronized (LOCK) {
                            while (true) {
                                LOCK.wait();
                                woken.incrementAndGet();
                            }
                        }
                    });
                    Thread.sleep(100);
                    synchronized (LOCK) {
                        LOCK.notify();
                    }
                })
                .config(LOCAL)
                .start()) {
            cluster.run(Duration.ofSeconds(5));
            cluster.crash("n1");
            cluster.restart("n1");
            cluster.run(Duration.ofSeconds(5));
        }

        assertThat(woken).hasValue(2);
    }
}
