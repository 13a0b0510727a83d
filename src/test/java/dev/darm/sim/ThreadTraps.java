package dev.darm.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Traps of threads and their pools: whoever goes on first must be the same in every run. */
final class ThreadTraps {

    private ThreadTraps() {}

    static void addTo(Map<String, Traps.Trap> all) {
        all.put("thread", system -> {
            List<String> order = Collections.synchronizedList(new ArrayList<>());
            List<Thread> threads = IntStream.range(0, 6)
                    .mapToObj(i -> new Thread(() -> order.add("thread " + i)))
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) thread.join();
            return order + " " + System.nanoTime();
        });
        all.put("virtual thread", system -> {
            CompletableFuture<Long> time = new CompletableFuture<>();
            Thread.startVirtualThread(() -> time.complete(System.nanoTime())).join();
            return time.get();
        });
        all.put("thread of a builder", system -> {
            CompletableFuture<Long> time = new CompletableFuture<>();
            Thread.ofPlatform().start(() -> time.complete(System.nanoTime())).join();
            return time.get();
        });
        all.put(
                "supplyAsync",
                system -> CompletableFuture.supplyAsync(System::nanoTime).get());
        all.put(
                "CompletableFuture::join",
                system -> Stream.of(1, 2, 3)
                        .map(number -> CompletableFuture.supplyAsync(() -> number + System.nanoTime()))
                        .toList()
                        .stream()
                        .map(CompletableFuture::join)
                        .toList());
        all.put("runAsync", system -> {
            List<String> order = Collections.synchronizedList(new ArrayList<>());
            CompletableFuture.allOf(IntStream.range(0, 6)
                            .mapToObj(i -> CompletableFuture.runAsync(() -> order.add("task " + i)))
                            .toArray(CompletableFuture[]::new))
                    .get();
            return order;
        });
        all.put(
                "thenApplyAsync",
                system -> CompletableFuture.completedFuture(1)
                        .thenApplyAsync(one -> one + System.nanoTime())
                        .get());
        all.put("whenCompleteAsync", system -> {
            CompletableFuture<Long> time = new CompletableFuture<>();
            CompletableFuture.completedStage(1).whenCompleteAsync((one, no) -> time.complete(System.nanoTime()));
            return time.get();
        });
        all.put("fixed pool", system -> order(Executors.newFixedThreadPool(2)));
        all.put("work-stealing pool", system -> order(Executors.newWorkStealingPool()));
        all.put("pool of virtual threads", system -> order(Executors.newVirtualThreadPerTaskExecutor()));
        all.put(
                "ThreadPoolExecutor",
                system -> order(new ThreadPoolExecutor(1, 3, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(2))));
        all.put("ScheduledExecutorService", system -> {
            ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
            List<Long> times = Collections.synchronizedList(new ArrayList<>());
            ScheduledFuture<?> beat =
                    pool.scheduleAtFixedRate(() -> times.add(System.nanoTime()), 1, 2, TimeUnit.MINUTES);
            pool.schedule(() -> beat.cancel(true), 6, TimeUnit.MINUTES).get();
            pool.close();
            return times;
        });
        all.put("common pool", system -> {
            ForkJoinPool pool = ForkJoinPool.commonPool();
            Callable<Long> look = System::nanoTime;
            return pool.submit(look).join() + " " + pool.submit(look).get() + " of " + pool.getParallelism();
        });
        all.put("ForkJoinPool", system -> order(new ForkJoinPool(2)));
        all.put("RecursiveTask", system -> {
            List<String> order = Collections.synchronizedList(new ArrayList<>());
            ForkJoinPool pool = new ForkJoinPool();
            int sum = pool.invoke(new Sum(0, 40, order))
                    + pool.submit(new Sum(40, 60, order)).get();
            return sum + " of " + order + " " + pool.getParallelism();
        });
        all.put("task on Scala's pool", system -> {
            ForkJoinPool global = (ForkJoinPool) scala.concurrent.ExecutionContext.global();
            ForkJoinTask<Long> forked = ForkJoinTask.adapt(() -> System.nanoTime());
            global.execute(forked);
            return forked.join() + " "
                    + global.schedule(() -> System.nanoTime(), 1, TimeUnit.SECONDS)
                            .get();
        });
        all.put("Timer", system -> {
            List<String> times = Collections.synchronizedList(new ArrayList<>());
            CountDownLatch three = new CountDownLatch(3);
            Timer timer = new Timer();
            timer.schedule(
                    new TimerTask() {
                        @Override
                        public void run() {
                            times.add(System.nanoTime() + " due " + scheduledExecutionTime());
                            three.countDown();
                            if (three.getCount() == 0) times.add("cancelled " + cancel());
                        }
                    },
                    1_000,
                    60_000);
            three.await();
            timer.cancel();
            return times;
        });
        all.put("SynchronousQueue", system -> {
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            Thread.startVirtualThread(() -> {
                LockSupport.parkNanos(5_000_000);
                queue.offer("given");
            });
            return queue.offer("to nobody") + " " + queue.poll(1, TimeUnit.SECONDS) + " " + System.nanoTime();
        });
        all.put("synchronized", system -> {
            List<String> order = new ArrayList<>();
            List<Thread> threads = IntStream.range(0, 4)
                    .mapToObj(i -> Thread.startVirtualThread(() -> {
                        synchronized (order) {
                            LockSupport.parkNanos(5_000_000);
                            order.add("thread " + i);
                        }
                    }))
                    .toList();
            for (Thread thread : threads) thread.join();
            return order + " " + System.nanoTime();
        });
        all.put("computeIfAbsent", system -> {
            Map<String, Long> cache = new ConcurrentHashMap<>();
            List<CompletableFuture<Long>> asked = IntStream.range(0, 4)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> cache.computeIfAbsent("key " + i % 2, key -> {
                        LockSupport.parkNanos(5_000_000);
                        return System.nanoTime();
                    })))
                    .toList();
            return asked.stream().map(CompletableFuture::join).toList();
        });
        all.put("park", system -> {
            Thread me = Thread.currentThread();
            CompletableFuture.runAsync(() -> LockSupport.unpark(me));
            LockSupport.park();
            LockSupport.parkNanos(7_000_000);
            return System.nanoTime();
        });
    }

    /** The sum of the numbers between two, halved again and again. */
    private static final class Sum extends RecursiveTask<Integer> {
        private static final long serialVersionUID = 1L;
        private final int from;
        private final int to;
        private final transient List<String> order;

        Sum(int from, int to, List<String> order) {
            this.from = from;
            this.to = to;
            this.order = order;
        }

        @Override
        protected Integer compute() {
            if (to - from <= 5) {
                order.add(from + " at " + System.nanoTime());
                return IntStream.range(from, to).sum();
            }
            int middle = (from + to) / 2;
            Sum low = new Sum(from, middle, order);
            Sum high = new Sum(middle, to, order);
            if (to - from > 20) invokeAll(low, high);
            else low.fork();
            return (to - from > 20 ? high.join() : high.compute()) + low.join();
        }
    }

    /** In which order five tasks that sleep come to their ends, and when the pool is done. */
    private static String order(ExecutorService pool) throws Exception {
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        List<Callable<String>> tasks = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int number = i;
            tasks.add(() -> {
                Thread.sleep(10);
                order.add("task " + number);
                return "done";
            });
        }
        pool.invokeAll(tasks);
        pool.close();
        return order + " " + System.nanoTime();
    }
}
