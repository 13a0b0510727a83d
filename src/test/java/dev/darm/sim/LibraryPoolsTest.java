package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.reactivex.rxjava3.core.Observable;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Libraries that keep their threads in static fields: a later run must be as the first. */
@Tag("simulated")
class LibraryPoolsTest {

    private static final class Lines extends BasePooledObjectFactory<StringBuilder> {
        @Override
        public StringBuilder create() {
            return new StringBuilder();
        }

        @Override
        public PooledObject<StringBuilder> wrap(StringBuilder line) {
            return new DefaultPooledObject<>(line);
        }
    }

    /** What {@code work} gives in each of three runs of one seed, with the run's hash. */
    private static List<String> thrice(Function<SimulatedCluster, Object> work) {
        return Stream.generate(() -> {
                    try (SimulatedCluster cluster = SimulatedCluster.named("pools")
                            .seed(1)
                            .nodes(2, node -> Behaviors.empty())
                            .config("akka.actor.provider = local")
                            .start()) {
                        Object given = work.apply(cluster);
                        cluster.run(Duration.ofMinutes(3));
                        cluster.onNode("n1", system -> System.nanoTime());
                        return given + " " + cluster.traceHash();
                    }
                })
                .limit(3)
                .toList();
    }

    @Test
    void reactorHasItsSchedulersAnew() {
        List<String> runs = thrice(cluster -> cluster.onNode(
                "n1",
                system -> Mono.fromCallable(() -> "done")
                        .subscribeOn(Schedulers.boundedElastic())
                        .block()));

        assertThat(runs).containsOnly(runs.getFirst()).allMatch(run -> run.startsWith("done "));
    }

    @Test
    void rxJavaHasItsSchedulersAnewInEveryRunAndOnEveryNode() {
        List<String> runs = thrice(cluster -> {
            String first = ticking(cluster, "n1") + " " + ticking(cluster, "n2");
            cluster.crash("n1");
            cluster.restart("n1");
            return first + " " + ticking(cluster, "n1");
        });

        assertThat(runs).containsOnly(runs.getFirst()).allMatch(run -> run.startsWith("[0, 1, 2] in 70 ".repeat(3)));
        assertThat(Observable.timer(1, TimeUnit.MILLISECONDS).blockingFirst())
                .as("outside of a run")
                .isZero();
    }

    /** Three ticks that pass through each of RxJava's schedulers, and the seconds that they take. */
    private static String ticking(SimulatedCluster cluster, String node) {
        return cluster.onNode(node, system -> {
            long from = System.nanoTime();
            List<Long> ticks = Observable.interval(20, TimeUnit.SECONDS)
                    .take(3)
                    .observeOn(io.reactivex.rxjava3.schedulers.Schedulers.io())
                    .delay(10, TimeUnit.SECONDS, io.reactivex.rxjava3.schedulers.Schedulers.single())
                    .observeOn(io.reactivex.rxjava3.schedulers.Schedulers.newThread())
                    .toList()
                    .blockingGet();
            return ticks + " in " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - from);
        });
    }

    @Test
    void commonsPoolEvictsInEveryRunAndOnEveryNodeUnderTheSameName() {
        List<String> runs = thrice(cluster -> evicting(cluster, "n1") + " " + evicting(cluster, "n2"));

        assertThat(runs).containsOnly(runs.getFirst()).allMatch(run -> run.startsWith("0 pool 0 pool "));
        assertThat(ManagementFactory.getPlatformMBeanServer().getDomains()).doesNotContain("org.apache.commons.pool2");
    }

    /** How many objects are left of one that nobody uses, and the name of the pool's MBean. */
    private static String evicting(SimulatedCluster cluster, String node) {
        GenericObjectPool<StringBuilder> pool = cluster.onNode(node, system -> {
            GenericObjectPool<StringBuilder> made = new GenericObjectPool<>(new Lines());
            made.setMinEvictableIdleDuration(Duration.ofSeconds(1));
            made.setDurationBetweenEvictionRuns(Duration.ofSeconds(1));
            try {
                made.addObject();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            return made;
        });
        cluster.run(Duration.ofSeconds(4));
        return pool.getNumIdle() + " " + pool.getJmxName().getKeyProperty("name");
    }
}
