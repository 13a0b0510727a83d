package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HallucinationsTest {

    /** The rows with promotions show what P39 does not cover, and that the others could have failed. */
    @ParameterizedTest
    @CsvSource({
        "TRUE, 0, 2, 40",
        "FALSE, 0, 1, 0",
        "FALSE, 2, 1, 0",
        "HALF_TRUE, 2, 1, 0",
        "FALSE, 5, 1, 40",
        "FORGED, 0, 1, 40",
        "FORGED, 2, 2, 0"
    })
    void whatNoSourceSaysStaysOutUnlessAQuorumLiesOrTheSourceDoes(
            Hallucinations.Kind kind, int liars, int origins, long promoted) {
        assertThat(Hallucinations.promoted(kind, liars, origins, 40)).isEqualTo(promoted);
    }

    @Test
    void claimsThatRestKeepNoOthersWaiting() {
        assertThat(Hallucinations.promotedBehind(40)).isEqualTo(10);
    }
}
