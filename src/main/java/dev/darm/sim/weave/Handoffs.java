package dev.darm.sim.weave;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.SynchronousQueue;
import org.jspecify.annotations.Nullable;

/** A {@code SynchronousQueue} in a world: who offers gives to whoever waits, and else keeps what it has. */
final class Handoffs {

    private static final List<Taker> TAKERS = new ArrayList<>();

    private static final class Taker {
        private final SynchronousQueue<?> queue;
        private volatile @Nullable Object given;

        private Taker(SynchronousQueue<?> queue) {
            this.queue = queue;
        }
    }

    private Handoffs() {}

    static boolean offer(SynchronousQueue<?> queue, Object given) {
        synchronized (TAKERS) {
            for (Taker taker : TAKERS) {
                if (taker.queue != queue || taker.given != null) continue;
                taker.given = given;
                return true;
            }
            return false;
        }
    }

    static @Nullable Object poll(Surroundings here, SynchronousQueue<?> queue, long nanos) throws InterruptedException {
        Taker mine = new Taker(queue);
        synchronized (TAKERS) {
            TAKERS.add(mine);
        }
        try {
            ThreadSignals.await(here, () -> mine.given != null, nanos);
            return mine.given;
        } finally {
            synchronized (TAKERS) {
                TAKERS.remove(mine);
            }
        }
    }
}
