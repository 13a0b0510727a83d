package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ReadAheadTest {

    @Test
    void itReadsFromTheEndEachTextOnceAndNothingThatTheRequestHasComeTo() throws InterruptedException {
        BlockingQueue<String> read = new LinkedBlockingQueue<>();
        Semaphore goOn = new Semaphore(0);
        try (ReadAhead ahead = new ReadAhead(1, text -> {
            read.add(text);
            goOn.acquireUninterruptibly();
        })) {
            ahead.offer(List.of("a", "b", "c"));
            assertThat(read.take()).isEqualTo("c");

            // another node asks for the same
            ahead.offer(List.of("a", "b", "c"));
            ahead.drop("b");
            goOn.release(9);

            assertThat(read.take()).isEqualTo("a");
        }
        assertThat(read).isEmpty();
    }
}
