package dev.darm.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpTest {

    /** Who is not in reach yet is heard, but not under a name that no node can have: that is how memory is used up. */
    @Test
    void whatIsNoNamesOfANodeIsNotRemembered() {
        CatchUp catchUp = new CatchUp();
        String endless = "n".repeat(1_000_000);

        catchUp.keeps(endless, 1);
        catchUp.keeps("node-1", 1);
        catchUp.connected(new TreeSet<>(List.of(endless, "node-1")));

        assertThat(catchUp.archives()).containsExactly("node-1");
    }

    /** Else a liar makes up a thousand peers with high chains, and each is waited for before the one that is there. */
    @Test
    void namesThatAreNotConnectedAreNeitherKeptNorAsked() {
        CatchUp catchUp = new CatchUp();
        catchUp.connected(new TreeSet<>(List.of("beta")));

        for (int i = 0; i < 1_000; i++) {
            catchUp.reached("a" + i, Long.MAX_VALUE);
            catchUp.atLeast("a" + i, Long.MAX_VALUE);
        }
        catchUp.reached("beta", 7);

        assertThat(catchUp.highest()).isEqualTo(7);
        assertThat(catchUp.ask(0, false)).contains("beta");
    }

    /** All answers come through one link, one after the other, and nothing else is heard meanwhile. */
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 5", "3, 20", "3, 50", "12, 20"})
    void throughANarrowLinkNoMoreAnswersComeThanOneOfEachPeer(int peers, int ticksAnAnswer) {
        record Answer(String from, long first) {}
        CatchUp catchUp = behind(peers);
        ArrayDeque<Answer> link = new ArrayDeque<>();
        long own = 0;
        int carried = 0;

        for (int tick = 1; own < 30 && tick < 20_000; tick++) {
            long first = own + 1;
            catchUp.ask(own, false).ifPresent(peer -> link.add(new Answer(peer, first)));
            catchUp.tick();
            if (tick % ticksAnAnswer != 0 || link.isEmpty()) continue;
            Answer came = link.remove();
            carried++;
            catchUp.answered(came.from(), 30, came.first());
            own = Math.max(own, came.first());
        }

        assertThat(own).isEqualTo(30);
        assertThat(carried).isLessThanOrEqualTo(30 * peers);
    }

    @Test
    void oneThatIsHeardAndHasNotAnsweredIsAskedAgain() {
        CatchUp catchUp = behind(1);
        String peer = catchUp.ask(0, false).orElseThrow();
        catchUp.reached(peer, 30);
        for (int tick = 0; tick < 10; tick++) catchUp.tick();
        assertThat(catchUp.ask(0, false)).isEmpty();

        catchUp.reached(peer, 30);

        assertThat(catchUp.ask(0, false)).contains(peer);
    }

    @Test
    void oneThatClaimsAHeightAndStaysSilentKeepsNobodyFromBeingAsked() {
        CatchUp catchUp = new CatchUp();
        catchUp.connected(new TreeSet<>(List.of("beta", "liar")));
        catchUp.reached("liar", 1_000);
        for (int tick = 0; tick < 1_000; tick++) {
            catchUp.ask(0, false);
            catchUp.tick();
        }

        catchUp.reached("beta", 1);

        assertThat(catchUp.ask(0, false)).contains("beta");
    }

    /** One with so many peers, whose chains are 30 blocks high. */
    private static CatchUp behind(int peers) {
        CatchUp catchUp = new CatchUp();
        TreeSet<String> names = new TreeSet<>();
        for (int i = 0; i < peers; i++) names.add("node-" + i);
        catchUp.connected(names);
        names.forEach(name -> catchUp.reached(name, 30));
        return catchUp;
    }

    @Test
    void blocksThatWereAskedForTwiceAreFollowedByOneQuestion() {
        CatchUp catchUp = new CatchUp();
        catchUp.connected(new TreeSet<>(List.of("beta")));
        catchUp.reached("beta", 500);
        catchUp.ask(0, false);
        for (int tick = 0; tick < CatchUp.PATIENCE_TICKS; tick++) catchUp.tick();
        catchUp.reached("beta", 500);
        assertThat(catchUp.ask(0, false)).contains("beta");

        catchUp.answered("beta", 500, 1);
        assertThat(catchUp.ask(64, false)).contains("beta");
        catchUp.answered("beta", 500, 1);
        assertThat(catchUp.ask(64, false)).isEmpty();

        catchUp.answered("beta", 500, 65);
        assertThat(catchUp.ask(128, false)).contains("beta");
    }
}
