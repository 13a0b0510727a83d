package dev.darm.ledger;

import static dev.darm.ledger.block.FourValidators.GENESIS;
import static dev.darm.ledger.block.FourValidators.KEYS;
import static dev.darm.ledger.block.FourValidators.NAMES;
import static dev.darm.ledger.block.FourValidators.payload;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class RejoiningTest {

    private static final int BLOCKS = 3;

    @Property(tries = 10)
    void aQuorumThatLostItsDisksTakesUpTheChainOfTheFourthAndBeginsNoOther(@ForAll long seed) {
        LedgerNet net = withBlocks(seed);
        List<String> wiped = NAMES.subList(0, 3);
        for (String name : wiped) {
            net.kill(name);
            net.wipe(name);
        }
        // its blocks come later than the others' votes would
        net.node("delta").mute = true;

        for (String name : wiped) start(net, name);
        net.node("alpha").submit(payload("afterwards"));
        net.run(Duration.ofSeconds(3));
        net.node("delta").mute = false;
        net.run(Duration.ofSeconds(10));

        assertThat(net.node("delta").core.tip().height()).isEqualTo(BLOCKS + 1);
        for (String name : wiped)
            assertThat(net.node(name).core.tip())
                    .isEqualTo(net.node("delta").core.tip());
        assertThat(net.losses).as("two of the three have signed each block").hasSizeBetween(2, 3);
    }

    @Test
    void theyAlsoWaitForOneThatComesAfterTheyHaveMet() {
        LedgerNet net = withBlocks(1);
        NAMES.forEach(net::kill);
        for (String name : NAMES.subList(0, 3)) {
            net.wipe(name);
            start(net, name);
            net.run(Duration.ofSeconds(2 * Rejoining.PATIENCE_TICKS));
        }

        start(net, "delta").mute = true;
        net.node("alpha").submit(payload("afterwards"));
        net.run(Duration.ofSeconds(3));
        net.node("delta").mute = false;
        net.run(Duration.ofSeconds(10));

        assertThat(net.node("alpha").core.tip())
                .isEqualTo(net.node("delta").core.tip());
        assertThat(net.node("alpha").core.tip().height()).isEqualTo(BLOCKS + 1);
    }

    @Test
    void aNodeThatKeptItsDiskIsNotWarned() {
        LedgerNet net = withBlocks(1);
        net.kill("alpha");
        net.node("beta").submit(payload("meanwhile"));
        net.run(Duration.ofSeconds(10));

        start(net, "alpha");
        net.run(Duration.ofSeconds(1));

        assertThat(net.node("alpha").core.tip().height()).isEqualTo(BLOCKS + 1);
        assertThat(net.losses).isEmpty();
    }

    @Test
    void whoClaimsBlocksAndGivesNoneKeepsTheOthersWaitingOnlyForAWhile() {
        LedgerNet net = new LedgerNet(GENESIS, 1);
        start(net, "delta").mute = true;
        for (String name : NAMES.subList(0, 3)) start(net, name).tell(new PeerMessage.Reached("delta", 1_000));

        net.node("alpha").submit(payload("first"));
        net.run(Duration.ofSeconds(Rejoining.PATIENCE_TICKS + 3));

        assertThat(net.node("alpha").core.tip().height()).isEqualTo(1);
    }

    @Test
    void nodesThatAreAsFarWaitForNoTick() {
        LedgerNet net = new LedgerNet(GENESIS, 1);
        for (String name : NAMES) start(net, name);

        net.node("alpha").submit(payload("first"));
        net.run(Duration.ofMillis(500));

        assertThat(net.node("alpha").core.tip().height()).isEqualTo(1);
    }

    private static LedgerNet withBlocks(long seed) {
        LedgerNet net = new LedgerNet(GENESIS, seed);
        for (String name : NAMES) start(net, name);
        for (int block = 0; block < BLOCKS; block++) {
            net.node("alpha").submit(payload("block " + block));
            net.run(Duration.ofSeconds(1));
        }
        return net;
    }

    private static LedgerNet.Node start(LedgerNet net, String name) {
        return net.start(name, Optional.of(KEYS.get(NAMES.indexOf(name))));
    }
}
