package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Behaviors;
import dev.darm.sim.engine.SimulationFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class PoolsTest {

    /** Made once, as applications do, and used by the nodes of every run. */
    private static final ExecutorService SHARED = Executors.newSingleThreadExecutor();

    private static final class Begun {
        private static final Thread THREAD = new Thread(() -> {});

        static {
            THREAD.start();
        }
    }

    private static SimulatedCluster two() {
        return SimulatedCluster.named("two")
                .seed(3)
                .nodes(2, node -> Behaviors.ignore())
                .config("akka.actor.provider = local")
                .start();
    }

    private static void sleepAndAdd(List<String> done, String what) {
        try {
            Thread.sleep(1_000);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        done.add(what);
    }

    @Test
    void aPoolOfOneThreadDoesOneTaskAfterAnother() {
        try (SimulatedCluster cluster = two()) {
            List<String> done = new ArrayList<>();
            cluster.onNode("n1", system -> {
                ExecutorService pool = Executors.newSingleThreadExecutor();
                for (int i = 0; i < 4; i++) {
                    String number = "task " + i;
                    pool.execute(() -> sleepAndAdd(done, number));
                }
                return 0;
            });
            cluster.run(Duration.ofMillis(2_500));
            assertThat(done).containsExactly("task 0", "task 1");
            cluster.run(Duration.ofSeconds(10));
            assertThat(done).containsExactly("task 0", "task 1", "task 2", "task 3");
        }
    }

    @Test
    void aPoolInAStaticFieldServesEachNodeByItselfAndEndsWithIt() {
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = two()) {
                List<String> done = new ArrayList<>();
                for (String node : List.of("n1", "n2"))
                    cluster.onNode(node, system -> SHARED.submit(() -> sleepAndAdd(done, node)));
                cluster.crash("n1");
                cluster.onNode("n2", system -> {
                    SHARED.shutdown();
                    return 0;
                });
                cluster.run(Duration.ofSeconds(2));
                assertThat(done).containsExactly("n2");
            }
    }

    @Test
    void aFullPoolRejectsATask() {
        try (SimulatedCluster cluster = two()) {
            List<String> done = new ArrayList<>();
            String rejected = cluster.onNode("n1", system -> {
                ExecutorService pool = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new SynchronousQueue<>());
                pool.execute(() -> sleepAndAdd(done, "first"));
                try {
                    pool.execute(() -> sleepAndAdd(done, "second"));
                    return "taken";
                } catch (RejectedExecutionException e) {
                    return "rejected";
                }
            });
            assertThat(rejected).isEqualTo("rejected");
        }
    }

    @Test
    void whatIsPlannedIsDroppedWhenAPoolIsShutDownNow() {
        try (SimulatedCluster cluster = two()) {
            List<String> done = new ArrayList<>();
            ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
            cluster.onNode("n1", system -> {
                pool.schedule(() -> done.add("late"), 1, TimeUnit.SECONDS);
                return pool.shutdownNow();
            });
            cluster.run(Duration.ofSeconds(2));
            boolean over = cluster.onNode("n1", system -> pool.isTerminated());
            assertThat(over).isTrue();
            assertThat(done).isEmpty();
        }
    }

    /** Adds what it is called to a list. */
    private static TimerTask task(List<String> done, String name) {
        return new TimerTask() {
            @Override
            public void run() {
                done.add(name);
                if (name.equals("bad")) throw new IllegalStateException("on purpose");
            }
        };
    }

    @Test
    void aTimerDoesItsTasksOnTheNodeThatMadeItUntilOneFails() {
        try (SimulatedCluster cluster = two()) {
            List<String> done = new ArrayList<>();
            Timer timer = cluster.onNode("n1", system -> {
                Timer made = new Timer(true);
                TimerTask never = task(done, "never");
                made.schedule(never, 1_500);
                assertThat(never.cancel()).isTrue();
                made.scheduleAtFixedRate(task(done, "beat"), 0, 1_000);
                made.schedule(task(done, "bad"), 2_500);
                return made;
            });
            cluster.run(Duration.ofMinutes(1));
            assertThat(done).containsExactly("beat", "beat", "beat", "bad");
            assertThatThrownBy(() -> cluster.onNode("n1", system -> {
                        timer.schedule(task(done, "late"), 1);
                        return 0;
                    }))
                    .hasMessageContaining("Timer already cancelled");
        }
    }

    /** Adds up the numbers between two, by halves: done when both are, and never said to be so but for the whole. */
    private static final class Halves extends CountedCompleter<Void> {
        private static final long serialVersionUID = 1L;
        private final int from;
        private final int to;
        private final AtomicInteger sum;

        Halves(@Nullable Halves whole, int from, int to, AtomicInteger sum) {
            super(whole);
            this.from = from;
            this.to = to;
            this.sum = sum;
        }

        @Override
        public void compute() {
            if (to - from > 1) {
                int middle = (from + to) / 2;
                setPendingCount(2);
                new Halves(this, from, middle, sum).fork();
                new Halves(this, middle, to, sum).fork();
            } else if (from < 0) throw new IllegalStateException("on purpose");
            else sum.addAndGet(from);
            tryComplete();
        }
    }

    @Test
    void aTaskThatIsDoneWithTheLastOfItsPartsWaitsForNone() {
        try (SimulatedCluster cluster = two()) {
            AtomicInteger sum = new AtomicInteger();
            List<Boolean> failed = cluster.onNode("n1", system -> {
                ForkJoinPool pool = new ForkJoinPool(2);
                pool.invoke(new Halves(null, 0, 9, sum));
                ForkJoinTask<Void> good = pool.submit(new Halves(null, 0, 9, sum));
                ForkJoinTask<Void> bad = pool.submit(new Halves(null, -4, 0, sum));
                return List.of(good.isCompletedAbnormally(), bad.isCompletedAbnormally());
            });
            assertThat(sum).hasValue(2 * 36);
            assertThat(failed).containsExactly(false, true);
        }
    }

    @Test
    void aPoolOfAClassOfItsOwnIsToldOfEachTask() {
        try (SimulatedCluster cluster = two()) {
            List<String> done = new ArrayList<>();
            cluster.onNode("n1", system -> {
                ExecutorService pool = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
                    @Override
                    public void execute(Runnable task) {
                        done.add("given");
                        super.execute(task);
                    }

                    @Override
                    protected void afterExecute(Runnable task, Throwable failure) {
                        done.add("after");
                    }
                };
                pool.execute(() -> sleepAndAdd(done, "task"));
                return 0;
            });
            cluster.run(Duration.ofSeconds(2));
            assertThat(done).containsExactly("given", "task", "after");
        }
    }

    @Test
    void anExceptionEndsItsThreadAndNotTheRun() {
        try (SimulatedCluster cluster = two()) {
            cluster.onNode("n1", system -> {
                new Thread(() -> {
                            throw new IllegalStateException("on purpose");
                        })
                        .start();
                return 0;
            });
            cluster.run(Duration.ofSeconds(1));
            assertThat(cluster.node("n1").running()).isTrue();
        }
    }

    @Test
    void aThreadThatWouldBeThereInTheFirstRunOnlyFailsItAndAllLaterOnesInTheSameWords() {
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = two()) {
                assertThatThrownBy(() -> cluster.onNode("n1", system -> Begun.THREAD.getName()))
                        .isInstanceOf(SimulationFailed.class)
                        .hasMessageContaining("that a class starts while it is initialised (" + Begun.class.getName());
            }
    }

    private static final ThreadLocal<String> OWN = new ThreadLocal<>();
    private static final ThreadLocal<String> HANDED_ON = new InheritableThreadLocal<>();

    @Test
    void eachThreadOfEachNodeHasItsOwnThreadLocalValues() {
        List<String> seen = new ArrayList<>();
        try (SimulatedCluster cluster = two()) {
            for (String node : List.of("n1", "n2"))
                cluster.onNode(node, system -> {
                    seen.add(node + " begins with " + OWN.get());
                    OWN.set("the step's");
                    HANDED_ON.set(node);
                    new Thread(() -> seen.add(node + " thread: " + OWN.get() + ", " + HANDED_ON.get())).start();
                    SHARED.execute(() -> OWN.set("the pool's of " + node));
                    SHARED.execute(() -> sleepAndAdd(new ArrayList<>(), ""));
                    SHARED.execute(() -> seen.add(node + " pool: " + OWN.get()));
                    return true;
                });
            cluster.run(Duration.ofSeconds(3));
        }

        assertThat(seen)
                .containsExactlyInAnyOrder(
                        "n1 begins with null",
                        "n1 thread: null, n1",
                        "n1 pool: the pool's of n1",
                        "n2 begins with null",
                        "n2 thread: null, n2",
                        "n2 pool: the pool's of n2");
    }
}
