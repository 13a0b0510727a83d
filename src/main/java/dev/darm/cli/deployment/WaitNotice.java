package dev.darm.cli.deployment;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A line now and then while a command waits, so that nobody takes it for hung. */
public final class WaitNotice implements AutoCloseable {

    private static final Duration EVERY = Duration.ofSeconds(8);

    private final Thread teller;
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    /** @param whom such as "the heads" */
    public WaitNotice(String whom, PrintWriter to) {
        // this wait may follow another that was just too short for a line
        CommandSilence.OF_THIS_PROCESS.during(over);
        teller = Thread.ofVirtual().start(() -> {
            try {
                for (long times = 1; ; times++) {
                    Thread.sleep(EVERY);
                    to.printf("Waiting for %s, %d s …%n", whom, times * EVERY.toSeconds());
                    to.flush();
                }
            } catch (InterruptedException e) {
                // the wait is over
            }
        });
    }

    @Override
    public void close() {
        teller.interrupt();
        over.complete(true);
    }
}
