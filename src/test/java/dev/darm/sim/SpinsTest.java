package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Behaviors;
import dev.darm.sim.engine.SimulationFailed;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Loops that wait for another thread and call nothing that would let it run. */
@Tag("simulated")
@SuppressWarnings("LoopConditionChecker")
class SpinsTest {

    private static class Sign {
        volatile boolean raised;
    }

    private static final class Signs extends Sign {
        volatile int count;
        volatile @Nullable Signs next;
        final AtomicBoolean atomic = new AtomicBoolean();
        final CompletableFuture<String> future = new CompletableFuture<>();
        boolean plain;

        boolean raised() {
            return raised;
        }

        void raise() {
            raised = true;
            plain = true;
            count = 3;
            next = new Signs();
            atomic.set(true);
            future.complete("");
        }
    }

    private static final Map<String, Consumer<Signs>> LOOPS = new TreeMap<>();

    /** As JaCoCo leaves a class. */
    private static final class Covered {
        private static boolean[] $jacocoInit() {
            return new boolean[2];
        }

        static void await(Signs signs) {
            boolean[] probes = $jacocoInit();
            while (!signs.raised) probes[1] = true;
        }
    }

    static {
        LOOPS.put("a volatile field whose coverage is measured", Covered::await);
        LOOPS.put("a volatile field", signs -> {
            while (!signs.raised) {}
        });
        LOOPS.put("its getter", signs -> {
            while (!signs.raised()) {}
        });
        LOOPS.put("a number in a variable", signs -> {
            int seen;
            do seen = signs.count;
            while (seen < 3);
        });
        LOOPS.put("a number against 0", signs -> {
            do {} while (signs.count <= 0);
        });
        LOOPS.put("a reference", signs -> {
            do {} while (signs.next == null);
        });
        LOOPS.put("an atomic", signs -> {
            while (!signs.atomic.get() && !Thread.currentThread().isInterrupted()) {}
        });
        LOOPS.put("in a lock and before a finally", signs -> {
            synchronized (signs) {
                try {
                    while (!signs.raised) {}
                } finally {
                    signs.count = 0;
                }
            }
        });
        LOOPS.put("a future", signs -> {
            while (!signs.future.isDone()) {}
        });
    }

    static Stream<String> loops() {
        return LOOPS.keySet().stream();
    }

    private static SimulatedCluster one() {
        return SimulatedCluster.named("spins")
                .seed(1)
                .nodes(1, node -> Behaviors.ignore())
                .config("akka.actor.provider = local")
                .start();
    }

    /** The virtual time that {@code loop} takes, for which another step raises all signs after {@code delay}. */
    private static Duration spun(SimulatedCluster cluster, Consumer<Signs> loop, Duration delay) {
        return cluster.onNode("n1", system -> {
            Signs signs = new Signs();
            if (delay.isZero()) signs.raise();
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(signs::raise);
            long from = System.nanoTime();
            loop.accept(signs);
            return Duration.ofNanos(System.nanoTime() - from);
        });
    }

    @ParameterizedTest
    @MethodSource("loops")
    void aLoopThatOnlyLooksWaitsInVirtualTimeAndNoLongerThanItMust(String name) {
        Consumer<Signs> loop = Objects.requireNonNull(LOOPS.get(name));
        try (SimulatedCluster cluster = one()) {
            assertThat(spun(cluster, loop, Duration.ofSeconds(5)))
                    .isBetween(Duration.ofMillis(5_000), Duration.ofMillis(5_051));
            assertThat(spun(cluster, loop, Duration.ZERO)).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("loops")
    void outsideOfARunItEndsAsBefore(String name) {
        Signs signs = new Signs();
        CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS).execute(signs::raise);

        Objects.requireNonNull(LOOPS.get(name)).accept(signs);

        assertThat(signs.raised).isTrue();
    }

    @Test
    void aLoopThatGetsSomewhereDoesNotWait() {
        try (SimulatedCluster cluster = one()) {
            Consumer<Signs> walk = signs -> {
                Signs at = signs;
                while (at != null) at = at.next;
                int turns = 0;
                while (signs.raised && turns < 9) turns = turns + 1;
            };

            assertThat(spun(cluster, walk, Duration.ZERO)).isZero();
        }
    }

    private static class Stock {
        volatile int left;

        int take() {
            return left;
        }
    }

    @Test
    void aGetterThatASubclassMayReplaceIsNotTakenForALook() {
        Stock stock = new Stock() {
            private int taken;

            @Override
            int take() {
                return 10_000 - ++taken;
            }
        };
        try (SimulatedCluster cluster = one()) {
            Consumer<Signs> drain = _ -> {
                while (stock.take() > 0) {}
            };

            assertThat(spun(cluster, drain, Duration.ZERO)).isZero();
        }
    }

    @Test
    void aLoopOnAFieldThatIsNotVolatileIsRefusedAtOnceAsItMayNeverEndOnARealJvm() {
        try (SimulatedCluster cluster = one()) {
            Consumer<Signs> loop = signs -> {
                while (!signs.plain) {}
            };

            assertThatThrownBy(() -> spun(cluster, loop, Duration.ofSeconds(5)))
                    .isInstanceOf(SimulationFailed.class)
                    .hasMessageContaining("make the field volatile");
        }
    }
}
