package dev.darm.cli.deployment;

import java.io.PrintWriter;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** The progress of a task: a bar where standard error is a terminal, one line for every ten percent elsewhere. */
public sealed interface Progress extends AutoCloseable {

    void step(int done);

    @Override
    void close();

    static Progress of(String task, int total, PrintWriter err) {
        return terminal() && total > 0 ? new Bar(task, total) : new Lines(task, total, true, err);
    }

    /** Of a task of which nobody knows how many pieces it has: each step is one percent. */
    static Progress inPercent(String task, PrintWriter err) {
        return terminal() ? new Bar(task, 100) : new Lines(task, 100, false, err);
    }

    /** Whether somebody looks at a terminal. */
    static boolean terminal() {
        return System.console() != null && System.console().isTerminal();
    }

    /** For people. */
    final class Bar implements Progress {

        /** The library would ask JLine for the width, which takes Ctrl-C away from the shutdown hooks. */
        private static final int COLUMNS = 72;

        private final ProgressBar bar;
        private boolean closed;

        private Bar(String task, int total) {
            bar = new ProgressBarBuilder()
                    .setTaskName(task)
                    .setInitialMax(total)
                    .setStyle(ProgressBarStyle.ASCII)
                    .setUpdateIntervalMillis(250)
                    // its clock is the sign of life
                    .continuousUpdate()
                    .setConsumer(new ConsoleProgressBarConsumer(System.err, COLUMNS))
                    .build();
        }

        @Override
        public void step(int done) {
            bar.stepBy(done);
        }

        @Override
        public void close() {
            // or it is drawn once more
            if (!closed) bar.close();
            closed = true;
        }
    }

    /** For logs. */
    final class Lines implements Progress {

        private final String task;
        private final int total;
        private final boolean counted;
        private final PrintWriter err;
        private int done;
        private int told;

        private Lines(String task, int total, boolean counted, PrintWriter err) {
            this.task = task;
            this.total = total;
            this.counted = counted;
            this.err = err;
        }

        @Override
        public void step(int more) {
            done += more;
            int tenths = total == 0 ? 10 : (int) (10L * done / total);
            if (tenths > told) {
                told = tenths;
                err.printf("%s: %d %%%s%n", task, tenths * 10, counted ? " (%d of %d)".formatted(done, total) : "");
                err.flush();
            }
        }

        @Override
        public void close() {
            err.flush();
        }
    }
}
