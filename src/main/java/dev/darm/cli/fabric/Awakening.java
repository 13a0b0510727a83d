package dev.darm.cli.fabric;

import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Failure;
import dev.darm.fabric.wake.WakeMethod;
import dev.darm.fabric.wake.Waking;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The wait for one node to be awake, with a signal to its machine now and then as long as nothing answers there. */
final class Awakening {

    private static final Duration EVERY = Duration.ofSeconds(2);

    /** So long a node that answers may take until it is ready: a Raspberry Pi with a long chain needs minutes. */
    private static final Duration START = Duration.ofMinutes(30);

    /** The state of a node as one sees it from here. */
    enum Sight {
        /** Nothing answers. */
        SILENT,
        /** It answers, and is not ready yet. */
        STARTING,
        READY
    }

    /** The time of this machine. */
    interface Time {
        long nanos();

        void pass(Duration time) throws InterruptedException;
    }

    static final Time REAL = new Time() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void pass(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    };

    private final String node;
    private final Supplier<Sight> look;
    private final Time time;
    private final Consumer<String> tell;

    /** @param tell is told in words how far it is */
    Awakening(String node, Supplier<Sight> look, Time time, Consumer<String> tell) {
        this.node = node;
        this.look = look;
        this.time = time;
        this.tell = tell;
    }

    /**
     * Sends signals by {@code method} until the node is ready.
     *
     * @param patience the least pause between two signals
     * @throws Failure when the machine does not wake
     */
    void wake(WakeMethod method, Duration patience) throws InterruptedException {
        Waking waking = Waking.asked(time.nanos(), patience);
        for (Sight sight = look.get(); sight == Sight.SILENT; sight = look.get()) {
            waking = waking.at(time.nanos());
            if (waking.state() == Waking.State.GIVEN_UP)
                throw new Failure(ExitCode.UNAVAILABLE, node + " " + waking.words());
            if (waking.due(time.nanos())) {
                waking = send(method, waking);
                tell.accept(node + " " + waking.words());
            }
            time.pass(EVERY);
        }
        await();
    }

    private Waking send(WakeMethod method, Waking waking) {
        try {
            method.wake();
            return waking.sent(time.nanos());
        } catch (IOException e) {
            return waking.failed(time.nanos(), String.valueOf(e.getMessage()));
        }
    }

    /** Returns when the node, which starts by itself, is ready. */
    void await() throws InterruptedException {
        until(sight -> sight == Sight.READY);
    }

    /** Waits while the node starts; false where it falls silent instead, for its machine was about to go off. */
    boolean comesByItself() throws InterruptedException {
        return until(sight -> sight != Sight.STARTING) == Sight.READY;
    }

    private Sight until(Predicate<Sight> enough) throws InterruptedException {
        try (var _ = CommandSilence.waitingFor(node + " to be ready")) {
            return lookUntil(enough);
        }
    }

    private Sight lookUntil(Predicate<Sight> enough) throws InterruptedException {
        long began = time.nanos();
        boolean told = false;
        Sight sight = look.get();
        for (; !enough.test(sight); sight = look.get()) {
            if (!told && sight == Sight.STARTING) tell.accept(node + " answers, and starts");
            told |= sight == Sight.STARTING;
            if (time.nanos() - began > START.toNanos())
                throw new Failure(
                        ExitCode.LATE,
                        "%s woke, and was not ready after %d min; `./darm status` says why"
                                .formatted(node, START.toMinutes()));
            time.pass(EVERY);
        }
        return sight;
    }
}
