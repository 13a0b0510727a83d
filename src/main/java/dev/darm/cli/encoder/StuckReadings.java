package dev.darm.cli.encoder;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells when a model does not come to the end of a text. Native code cannot be interrupted, so only a new process helps then. Looks are counted and no clock
 * is read, for a machine that has slept is not stuck.
 */
final class StuckReadings {

    static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

    /** A text takes a slow machine some seconds. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** One text at one model. */
    interface Reading<T> {
        T read() throws IOException;
    }

    /** For each reading that is under way, the looks that have seen it. */
    private final Set<AtomicInteger> underWay = ConcurrentHashMap.newKeySet();

    <T> T watched(Reading<T> reading) throws IOException {
        AtomicInteger looks = new AtomicInteger();
        underWay.add(looks);
        try {
            return reading.read();
        } finally {
            underWay.remove(looks);
        }
    }

    /** To be called every {@link #BETWEEN_LOOKS}; returns whether a reading has outlasted {@link #PATIENCE}. */
    boolean look() {
        boolean stuck = false;
        for (AtomicInteger looks : underWay) stuck |= looks.incrementAndGet() > PATIENCE.dividedBy(BETWEEN_LOOKS);
        return stuck;
    }
}
