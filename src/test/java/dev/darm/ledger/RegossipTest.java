package dev.darm.ledger;

import static dev.darm.ledger.block.FourValidators.payload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.ledger.block.Payload;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RegossipTest {

    private static final Payload OWN = payload("own");
    private static final Payload FIRST = payload("first of beta");

    private final Mempool mempool = new Mempool(new Mempool.Limits(100, 100_000, 100));
    private final Regossip regossip = new Regossip();

    /** By the number of the tick, from 0. */
    private Map<Integer, List<Payload>> toldIn(int ticks) {
        Map<Integer, List<Payload>> told = new TreeMap<>();
        for (int tick = 0; tick < ticks; tick++) told.put(tick, regossip.due(mempool, 100_000));
        told.values().removeIf(List::isEmpty);
        return told;
    }

    @Test
    void ownPayloadsAreToldEverMoreSeldomAndSoonToANodeThatComes() {
        mempool.add(OWN);

        assertThat(toldIn(26).keySet()).containsExactly(1, 2, 4, 8, 16, 24);
        regossip.metAnother();
        assertThat(toldIn(1)).containsEntry(0, List.of(OWN));
    }

    @Test
    void ofThoseOfOthersOnlyTheOldestIsToldAndLater() {
        mempool.add(FIRST, "beta");
        mempool.add(payload("second of beta"), "beta");

        assertThat(toldIn(10)).isEqualTo(Map.of(4, List.of(FIRST), 8, List.of(FIRST)));
    }

    @Test
    void theOldestIsToldThoughOwnOnesAreDueAtTheSameTicks() {
        mempool.add(FIRST, "beta");
        mempool.add(OWN);

        assertThat(toldIn(10).values()).anyMatch(told -> told.contains(FIRST)).anyMatch(told -> told.contains(OWN));
    }
}
