package dev.darm.sim.weave;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The waits of the thread that drives a run. Virtual time stands still meanwhile, so no answer of a node comes, and no time-out. */
final class TestWaits {

    /** Real seconds, for the future may be none of the run. Chosen. */
    private static final long PATIENCE = 10;

    private TestWaits() {}

    /** @throws IllegalStateException when the calling thread drives a run, and {@code future} is not done soon */
    static void refuseEndless(Future<?> future) {
        if (future.isDone() || !WorldThread.drives()) return;
        try {
            future.get(PATIENCE, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "the test waits for a future, and no virtual time passes while it does: write cluster.await(future, Duration.ofSeconds(5))."
                            + " For work outside the run, write get(timeout, unit)");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | CancellationException e) {
            // it is done, and the caller's own wait throws this
        }
    }
}
