package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.crypto.SigningKey;
import dev.darm.ledger.LedgerStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IsolationTest {

    private static final SigningKey KEY = SigningKey.ofSecret(new byte[SigningKey.LENGTH]);

    private final AtomicLong nanos = new AtomicLong();
    private final Set<String> asleep = new HashSet<>();

    /** Of the validators a to d. */
    private static LedgerStatus reaching(String... connected) {
        List<LedgerStatus.Seat> seats = Stream.of("a", "b", "c", "d")
                .map(name -> new LedgerStatus.Seat(
                        name, KEY.publicKey(), 1, List.of(connected).contains(name), 0))
                .toList();
        return new LedgerStatus("a", 0, -1, "idle", seats, "idle", 0, 0, 0, 0);
    }

    @Test
    void theTimeCountsFromTheLossOfTheQuorumAndNodesThatSleepAreNoCause() {
        Isolation isolation = new Isolation(nanos::get, () -> asleep, Optional::empty);
        isolation.hear(reaching("a", "b"));
        nanos.set(Duration.ofMinutes(5).toNanos());
        isolation.hear(reaching("a"));
        asleep.addAll(List.of("b", "c"));

        assertThat(isolation.note().orElseThrow()).endsWith("for about 5 min (out of reach: b, c, d).");

        asleep.add("d");
        assertThat(isolation.note()).isEmpty();
    }

    @Test
    void aNodeThatStoodStillDoubtsTheQuorumThatItKnowsOf() {
        Isolation isolation = new Isolation(nanos::get, () -> asleep, () -> Optional.of("it stood still"));
        isolation.hear(reaching("a", "b", "c"));

        assertThat(isolation.note()).contains("This may be out of date: it stood still.");
    }
}
