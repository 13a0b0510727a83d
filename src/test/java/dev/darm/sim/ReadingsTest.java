package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that ask the JVM about itself, and rely on what every real one answers. */
@Tag("simulated")
class ReadingsTest {

    private static <T> T inRun(Supplier<T> work) {
        try (SimulatedCluster cluster = SimulatedCluster.named("readings")
                .seed(1)
                .nodes(1, node -> Behaviors.ignore())
                .config("akka.actor.provider = local")
                .start()) {
            return cluster.onNode("n1", system -> work.get());
        }
    }

    @Test
    void aTestsOwnFullDiskIsBelieved() {
        File full = new File(".") {
            @Override
            public long getUsableSpace() {
                return 7;
            }
        };

        assertThat(inRun(() -> List.of(full.getUsableSpace(), full.getTotalSpace())))
                .containsExactly(7L, 256L << 30);
    }

    @Test
    void aTestsOwnBeanOfThreadsIsBelieved() {
        ThreadMXBean stuck = (ThreadMXBean) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ThreadMXBean.class}, (_, _, _) -> new long[] {3, 4});

        assertThat(inRun(() -> stuck.findDeadlockedThreads())).containsExactly(3, 4);
    }

    @Test
    void aLoopThatUsesUpSomeTimeOfItsProcessorEndsInVirtualTime() {
        Duration took = inRun(() -> {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long from = System.nanoTime();
            long end = threads.getCurrentThreadCpuTime() + Duration.ofMillis(50).toNanos();
            while (threads.getCurrentThreadCpuTime() < end) {}
            return Duration.ofNanos(System.nanoTime() - from);
        });

        assertThat(took).isBetween(Duration.ofMillis(50), Duration.ofMillis(51));
    }

    @Test
    void theProcessTellsAllThatARealOneDoes() {
        ProcessHandle.Info process = inRun(() -> ProcessHandle.current().info());

        assertThat(process.user()).isPresent();
        assertThat(process.arguments()).isPresent();
        assertThat(process.totalCpuDuration()).isPresent();
    }

    @Test
    @SuppressWarnings("NullAway")
    void theDefaultFactoryMakesAThreadWithoutWorkToo() {
        assertThat(inRun(() -> Executors.defaultThreadFactory().newThread(null).getName()))
                .isEqualTo("pool-1-thread-1");
    }

    /** As generators of ids find the number of their node. */
    private static final class Ids {
        static final String CARD;

        static {
            try {
                CARD = HexFormat.of()
                        .formatHex(NetworkInterface.getByInetAddress(InetAddress.getLocalHost())
                                .getHardwareAddress());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void aStaticInitialiserFindsACardForTheLocalHost() {
        assertThat(inRun(() -> Ids.CARD)).isEqualTo("02420afffffe");
    }
}
