package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThresholdsTest {

    @Test
    void twoThirdsAloneAreBothSafeAndLiveWithTwoOfSevenFaulty() {
        assertThat(LongStream.range(0, 10).filter(seed -> Thresholds.both(5_100, seed)))
                .isNotEmpty();
        assertThat(LongStream.range(0, 10).filter(seed -> Thresholds.both(6_700, seed)))
                .isEmpty();
        assertThat(Thresholds.millis(6_700, 2, 1)).isPresent();
        assertThat(Thresholds.millis(8_000, 2, 1)).isEmpty();
    }

    @Test
    void ballotsThatAreReplayedMakeNoQuorumAndAreCounted() {
        Fleet fleet = new Fleet(4, 0, 1);
        fleet.post = ballot -> Collections.nCopies(3, ballot);
        fleet.heads.subList(0, 2).forEach(Fleet.Head::crash);
        Claim claim = Fleet.fact("gate", 1);
        fleet.written.add(claim);
        fleet.heads.getLast().remember(claim);

        fleet.run(Duration.ofSeconds(10));

        assertThat(fleet.chain).isEmpty();
        assertThat(fleet.unheeded).hasSizeGreaterThanOrEqualTo(4).containsOnly(new ConsolidatorOutput.PassedOver());
    }
}
