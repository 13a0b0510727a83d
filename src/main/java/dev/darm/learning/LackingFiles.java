package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Predicate;

/** The files that the chain names and a node has not. One that could not be fetched or kept waits twice as long each time, for each try may cost its whole size. */
final class LackingFiles {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** @param holder the node that had it first */
    record Lack(Hash file, String holder, int failures, Deadline rest) {}

    private final LinkedHashMap<Hash, Lack> lacking = new LinkedHashMap<>();

    void want(Hash file, String holder) {
        lacking.putIfAbsent(file, new Lack(file, holder, 0, Deadline.PASSED));
    }

    /** The newest that is due and not {@code here}. */
    Optional<Lack> next(Predicate<Hash> here, Instant now) {
        lacking.keySet().removeIf(here);
        return lacking.sequencedValues().reversed().stream()
                .filter(lack -> lack.rest.isOver(now))
                .findFirst();
    }

    void failed(Lack lack, Instant now) {
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(lack.failures, 10));
        lacking.putFirst(
                lack.file,
                new Lack(
                        lack.file,
                        lack.holder,
                        lack.failures + 1,
                        Deadline.after(now, pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE)));
    }

    /** A node has come that may have them. */
    void tryAgain() {
        lacking.replaceAll((file, lack) -> new Lack(file, lack.holder, lack.failures, Deadline.PASSED));
    }
}
