package dev.darm.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.sim.seed.Seeds;
import dev.darm.sim.weave.Monitors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How steps that take time follow each other. */
@Tag("simulated")
class EngineTest {

    private static final long SECOND = 1_000_000_000;

    private final Engine engine =
            new Engine(Engine.Options.of(1), (step, now, machine, kind, subject, detail, size) -> {});
    private final Machine machine = engine.machine("machine", new DeviceCosts(4, 0));
    private final List<String> ran = new ArrayList<>();

    /** An open engine makes this thread its driver, also in later tests. */
    @AfterEach
    void closeTheEngine() {
        engine.close();
    }

    @Test
    void workThatWaitsForADeviceIsNotRunAgainBeforeItIsOver() {
        Runnable mailbox = () -> {
            ran.add("mailbox at " + engine.now() / SECOND + " s");
            if (ran.size() == 1) engine.waitFor(5 * SECOND);
        };
        machine.start(mailbox);
        engine.at(SECOND, () -> machine.submit(1, mailbox));
        engine.at(2 * SECOND, () -> machine.submit(1, () -> ran.add("another at " + engine.now() / SECOND + " s")));

        engine.runUntil(10 * SECOND);

        assertThat(ran).containsExactly("mailbox at 0 s", "another at 2 s", "mailbox at 5 s");
    }

    /** As on a busy machine, or during a long collection. Classes of this package park for real. */
    @Test
    void aStepThatGetsNoProcessorForAWhileDoesNotEndTheRun() {
        Engine strict = new Engine(
                new Engine.Options(new Seeds(1), Engine.Order.RANDOM, 1, Duration.ofMillis(20)),
                (step, now, at, kind, subject, detail, size) -> {});
        strict.machine("busy", new DeviceCosts(1, 0)).start(() -> {
            for (int i = 0; i < 8; i++) LockSupport.parkNanos(SECOND / 10);
            ran.add("to its end");
        });

        strict.runUntil(SECOND);
        strict.close();

        assertThat(ran).containsExactly("to its end");
    }

    @Test
    void theNextIncarnationDoesNotWaitForTheLast() {
        Runnable mailbox = () -> {
            ran.add("mailbox at " + engine.now() / SECOND + " s");
            if (ran.size() == 1) engine.waitFor(5 * SECOND);
        };
        machine.start(mailbox);
        engine.at(SECOND, machine::crash);
        engine.at(2 * SECOND, () -> machine.start(mailbox));

        engine.runUntil(10 * SECOND);

        assertThat(ran).containsExactly("mailbox at 0 s", "mailbox at 2 s");
    }

    /** Enters a monitor as classes do outside of this package. */
    private void enter(Object monitor, String who, Runnable within) {
        Monitors.entering(monitor);
        synchronized (monitor) {
            ran.add(who + " in");
            try {
                within.run();
            } finally {
                ran.add(who + " out");
            }
        }
    }

    @Test
    void whoIsOutsideOfTheStepsEntersWhatACrashedMachineKept() {
        Object one = new Object();
        Object other = new Object();
        Runnable waits = () -> engine.await(() -> false, Long.MAX_VALUE);
        machine.start(() -> enter(one, "first step", waits));
        engine.at(SECOND, () -> machine.submit(1, () -> enter(other, "second step", waits)));
        engine.at(2 * SECOND, machine::crash);
        engine.at(3 * SECOND, () -> enter(one, "event", () -> {}));

        engine.runUntil(10 * SECOND);
        enter(other, "test", () -> {});
        engine.at(11 * SECOND, () -> machine.start(() -> enter(other, "next start", () -> {})));
        engine.runUntil(20 * SECOND);

        assertThat(ran)
                .containsExactly(
                        "first step in",
                        "second step in",
                        "first step out",
                        "event in",
                        "event out",
                        "second step out",
                        "test in",
                        "test out",
                        "next start in",
                        "next start out");
        engine.close();
    }

    @Test
    void whatWaitedWhenItsMachineCrashedOrTheRunEndedLeavesNoThreadBehind() {
        Machine other = engine.machine("other", new DeviceCosts(4, 0));
        List<Thread> waiting = new ArrayList<>();
        Runnable waits = () -> {
            waiting.add(Thread.currentThread());
            try {
                engine.await(() -> false, Long.MAX_VALUE);
                ran.add("came back");
            } finally {
                ran.add("unwound");
                engine.await(() -> false, Long.MAX_VALUE);
            }
        };
        machine.start(waits);
        other.start(waits);
        engine.at(SECOND, machine::crash);

        engine.runUntil(10 * SECOND);
        assertThat(ran).isEmpty();
        engine.close();

        assertThat(ran).containsExactly("unwound", "unwound");
        assertThat(waiting).hasSize(2).noneMatch(Thread::isAlive);
    }
}
