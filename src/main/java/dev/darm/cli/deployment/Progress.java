package dev.darm.cli.deployment;

import java.io.PrintWriter;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** The progress of a task: a bar where standard error is a terminal, one line for every ten percent elsewhere. */
public sealed interface Progress extends AutoCloseable {

    void step(int done);

    /** More or less than was thought at first is to be done. */
    void total(int total);

    @Override
    void close();

    static Progress of(String task, int total, PrintWriter err) {
        return terminal() && total > 0 ? new Bar(task, total) : new Lines(task, total, err);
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
        public void total(int total) {
            bar.maxHint(total);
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
        private int total;
        private final PrintWriter err;
        private int done;
        private int told;

        private Lines(String task, int total, PrintWriter err) {
            this.task = task;
            this.total = total;
            this.err = err;
        }

        @Override
        public void step(int more) {
            done += more;
            int tenths = total == 0 ? 10 : (int) (10L * done / total);
            if (tenths > told) {
                told = tenths;
                err.printf("%s: %d %% (%d of %d)%n", task, tenths * 10, done, total);
                err.flush();
            }
        }

        @Override
        public void total(int now) {
            total = now;
        }

        @Override
        public void close() {
            err.flush();
        }
    }
}
