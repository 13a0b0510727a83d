package dev.darm.cli.deployment;

import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ctrl-C. The JVM ends when its shutdown hooks have ended, so the hook asks the run to stop and then waits until the
 * command has written what there is and has said how to go on; only the command's own thread touches a trace.
 */
public final class Interruption implements AutoCloseable, BooleanSupplier {

    private static final long PATIENCE_SECONDS = 30;

    private final PrintWriter err;
    private final String otherwise;
    private final CountDownLatch done = new CountDownLatch(1);
    private final Thread hook = new Thread(this::interrupt, "darm-interruption");
    private volatile boolean asked;

    private Interruption(PrintWriter err, String otherwise) {
        this.otherwise = otherwise;
        this.err = err;
    }

    /**
     * From now on to {@link #close}, Ctrl-C and SIGTERM stop the command in order.
     *
     * @param otherwise what the user is told when it does not stop in time
     */
    public static Interruption listen(PrintWriter err, String otherwise) {
        Interruption interruption = new Interruption(err, otherwise);
        Runtime.getRuntime().addShutdownHook(interruption.hook);
        return interruption;
    }

    /** Until it is closed, Ctrl-C and SIGTERM end the command at once, with a last word on where that leaves its work. */
    public static CommandSilence.Spell lastWord(PrintWriter err, Supplier<String> words) {
        Thread hook = new Thread(
                () -> {
                    err.printf("%ndarm: interrupted; %s%n", words.get());
                    err.flush();
                },
                "darm-last-word");
        Runtime.getRuntime().addShutdownHook(hook);
        return () -> remove(hook);
    }

    /** Whether the hook is gone; not where the JVM is ending at this very moment. */
    private static boolean remove(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Asks the command to stop, and waits until it has stopped. This is the work of the shutdown hook. */
    void interrupt() {
        asked = true;
        try {
            if (done.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) return;
            err.println("darm: the run did not stop within " + PATIENCE_SECONDS + " s; " + otherwise);
            err.flush();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the user wants the command to end. */
    @Override
    public boolean getAsBoolean() {
        return asked;
    }

    @Override
    public void close() {
        done.countDown();
        // a hook that runs already finds everything done
        if (!asked && !remove(hook)) asked = true;
    }
}
