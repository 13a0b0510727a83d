package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.recall.RecallMessage.Encode;
import dev.darm.memory.recall.RecallMessage.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Which text the encoder gets next. */
class EncodingQueueTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final EncodingQueue queue = new EncodingQueue(WITHIN);
    private Instant now = Instant.EPOCH;

    /** Entries of that age come every ten milliseconds, for longer than one is to wait. */
    private void learn(Duration age) {
        for (int i = 0; i <= EncodingQueue.MANY; i++) {
            now = now.plusMillis(10);
            queue.heard(age, now);
            queue.add(order(new Purpose.ForEntry(Hash.of("entry " + i)), "entry " + i), now);
        }
    }

    private static Encode order(Purpose purpose, String text) {
        return new Encode(purpose, text, Collections.emptySortedSet());
    }

    @Test
    void whatAFleetLearnsWaitsNoLongerThanItMay() {
        learn(Duration.ZERO);

        assertThat(queue.next(now).map(Encode::text)).hasValue("entry 0");
    }

    @Test
    void theEntriesOfALongChainWaitUntilItIsReadAndQuestionsDoNot() {
        learn(Duration.ofDays(1));
        queue.add(order(new Purpose.ForLookup(1, true), "question"), now);

        assertThat(queue.next(now).map(Encode::text)).hasValue("question");
        assertThat(queue.next(now.plus(EncodingQueue.QUIET))).isEmpty();
        assertThat(queue.holdsBack()).isTrue();
        assertThat(queue.next(now.plus(EncodingQueue.CHAIN_READ)).map(Encode::text))
                .hasValue("entry 0");
    }

    @Test
    void newsOfOldEntriesHoldNothingBackForEver() {
        learn(Duration.ofDays(1));
        now = now.plus(EncodingQueue.LONGEST_READING);
        queue.heard(Duration.ofDays(1), now);

        assertThat(queue.next(now)).isPresent();
    }
}
