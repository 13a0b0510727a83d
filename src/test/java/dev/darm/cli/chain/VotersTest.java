package dev.darm.cli.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.ValidatorSet;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VotersTest {

    private static final Set<String> ALL = Set.of("a", "b", "c", "d");
    private static final ValidatorSet FOUR = seats("a", "b", "c", "d");

    /** A capital letter is the same node with another key. */
    private static ValidatorSet seats(String... letters) {
        return new ValidatorSet(Arrays.stream(letters)
                .map(letter -> {
                    byte[] seed = new byte[32];
                    seed[0] = (byte) letter.charAt(0);
                    return new ValidatorSet.Member(
                            letter.toLowerCase(Locale.ROOT),
                            SigningKey.ofSecret(seed).publicKey(),
                            1);
                })
                .toList());
    }

    @Test
    void theSeatOfTheDeadOneMayGoButNoOther() {
        Voters voters = new Voters(Set.of("a", "b", "c"), Set.of());

        assertThatCode(() -> voters.requireQuorum("d leaves", FOUR, seats("a", "b", "c")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> voters.requireQuorum("c leaves", FOUR, seats("a", "b", "d")))
                .hasMessageContainingAll("need power 3, and 2 would vote", "d is out of reach");
    }

    @Test
    void oneThatRunsWithAnotherKeyCountsOnlyWhereThatKeyGetsTheSeat() {
        Voters voters = new Voters(ALL, Set.of("b"));

        assertThatThrownBy(() -> voters.requireQuorum("d leaves", FOUR, seats("a", "b", "c")))
                .hasMessageContaining("b runs and does not vote");
        assertThatCode(() -> voters.requireQuorum("b joins", seats("a", "b"), seats("a", "B")))
                .doesNotThrowAnyException();
        assertThat(voters.waitFor("b", seats("a", "b"), seats("a", "B"))).isFalse();
    }

    @Test
    void aSecondSeatNeedsAHeadThatRuns() {
        assertThatThrownBy(
                        () -> new Voters(Set.of("a"), Set.of()).requireQuorum("b joins", seats("a"), seats("a", "b")))
                .hasMessageContaining("b is out of reach or no head");
        assertThatCode(() -> new Voters(ALL, Set.of("b")).requireQuorum("b joins", seats("a"), seats("a", "b")))
                .doesNotThrowAnyException();
    }

    @Test
    void aSecondChangeOfKeysWithoutAStartBetweenStopsTheChainForAWhile() {
        ValidatorSet after = seats("a", "b", "C", "d");

        assertThat(new Voters(ALL, Set.of()).waitFor("c", FOUR, after)).isFalse();
        assertThat(new Voters(ALL, Set.of("b")).waitFor("c", FOUR, after)).isTrue();
    }
}
