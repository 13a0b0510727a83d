package dev.darm.ledger;

import static dev.darm.ledger.block.FourValidators.payload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.ledger.block.Payload;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RegossipTest {

    private static final Payload OWN = payload("own");
    private static final Payload FIRST = payload("first of beta");
    private static final Payload SECOND = payload("second of beta");

    private final Mempool mempool = new Mempool(new Mempool.Limits(100, 100_000, 100));
    private final Regossip regossip = new Regossip("c");

    /** By the number of the tick, from 0, and the validator, such as "4a". */
    private Map<String, List<Payload>> toldIn(int ticks, String... validators) {
        Map<String, List<Payload>> told = new TreeMap<>();
        for (int tick = 0; tick < ticks; tick++) {
            String now = Integer.toString(tick);
            regossip.tick(
                    mempool,
                    100_000,
                    new TreeSet<>(List.of(validators)),
                    (to, payloads) -> told.put(now + to, payloads));
        }
        return told;
    }

    @Test
    void ownPayloadsAreToldEverMoreSeldomAndSoonToANodeThatComes() {
        mempool.add(OWN);

        assertThat(toldIn(26, "a")).containsOnlyKeys("1a", "2a", "4a", "8a", "16a", "24a");
        regossip.metAnother();
        assertThat(toldIn(1, "a")).containsEntry("0a", List.of(OWN));
    }

    @Test
    void ofThoseOfOthersAllHearTheOldestAndOneInTurnTheRest() {
        mempool.add(FIRST, "beta");
        mempool.add(SECOND, "beta");

        assertThat(toldIn(10, "a", "d"))
                .isEqualTo(Map.of(
                        "4a",
                        List.of(FIRST),
                        "4d",
                        List.of(FIRST, SECOND),
                        "8a",
                        List.of(FIRST, SECOND),
                        "8d",
                        List.of(FIRST)));
    }

    @Test
    void oneThatIsSubmittedHereAfterAnotherToldOfItIsAnOwnOne() {
        mempool.add(FIRST, "beta");
        mempool.add(FIRST);

        assertThat(toldIn(2, "a")).containsEntry("1a", List.of(FIRST));
    }
}
