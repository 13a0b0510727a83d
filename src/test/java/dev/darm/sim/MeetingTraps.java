package dev.darm.sim;

import static dev.darm.sim.InnerTraps.timed;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeoutException;

/** More {@link Traps}: threads that wait for each other. Each waits in vain for 300 ms, and then for one that comes after a second. */
final class MeetingTraps {

    private MeetingTraps() {}

    static void addTo(Map<String, Traps.Trap> all) {
        all.put("CyclicBarrier", timed(system -> {
            CyclicBarrier barrier = new CyclicBarrier(2);
            inASecond(barrier::await);
            String first = orLate(() -> barrier.await(300, MILLISECONDS)) + " " + barrier.isBroken();
            barrier.reset();
            return first + " " + barrier.await();
        }));
        all.put("Phaser", timed(system -> {
            Phaser phaser = new Phaser(2) {
                @Override
                public int arriveAndAwaitAdvance() {
                    return 10 * super.arriveAndAwaitAdvance();
                }
            };
            inASecond(phaser::arrive);
            return orLate(() -> phaser.awaitAdvanceInterruptibly(0, 300, MILLISECONDS)) + " "
                    + phaser.arriveAndAwaitAdvance();
        }));
        all.put("Exchanger", timed(system -> {
            Exchanger<String> place = new Exchanger<>();
            FutureTask<String> other = inASecond(() -> place.exchange("pears"));
            return orLate(() -> place.exchange("plums", 300, MILLISECONDS)) + " " + place.exchange("apples") + " "
                    + other.get();
        }));
    }

    private static <T> FutureTask<T> inASecond(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        CompletableFuture.delayedExecutor(1_000, MILLISECONDS).execute(task);
        return task;
    }

    private static Object orLate(Callable<Object> wait) throws Exception {
        try {
            return wait.call();
        } catch (TimeoutException e) {
            return "late";
        }
    }
}
