package dev.darm.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.crypto.Signature;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResendingTest {

    private final Resending resending = new Resending();

    @Test
    void aProposalGoesOutAtOnceAndThenEverMoreSeldom() {
        assertThat(IntStream.range(0, 30).filter(_ -> resending.sends(signature(1))))
                .containsExactly(0, 2, 4, 8, 16, 24);
        assertThat(resending.sends(signature(2))).isTrue();
    }

    @Test
    void oneThatHasComeIntoReachGetsTheNextRepetition() {
        for (int repeat = 0; repeat < 10; repeat++) resending.sends(signature(1));

        resending.forgetProposals();

        assertThat(resending.sends(signature(1))).isTrue();
    }

    @Test
    void theLastVoteOfEachHeightBringsNoBlocks() {
        for (long height = 1; height < 10; height++) {
            assertThat(resending.helps("slow", height, height)).isFalse();
            assertThat(resending.helps("slow", height, height)).isFalse();
            resending.tick();
        }
    }

    @Test
    void oneThatStaysAtADecidedHeightIsHelpedEverMoreSeldom() {
        assertThat(IntStream.range(0, 30).filter(_ -> {
                    resending.tick();
                    return resending.helps("stuck", 7, 7);
                }))
                .containsExactly(1, 2, 4, 8, 16, 24);
    }

    @Test
    void oneThatIsFarBehindIsMostlyLeftToAskByItself() {
        assertThat(IntStream.range(0, 70).filter(_ -> {
                    resending.tick();
                    return resending.helps("away", 7, 9);
                }))
                .containsExactly(32, 64);
    }

    private static Signature signature(int fill) {
        byte[] bytes = new byte[64];
        Arrays.fill(bytes, (byte) fill);
        return Signature.ofBytes(bytes);
    }
}
