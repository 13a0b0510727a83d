package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Memories;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupportTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 4 | agreed by 3 of 4",
                "1 | 1 | agreed by 1 of 1",
                "3 | 1 | agreed by 3 of 3",
                "1 | 4 | agreed by 1, a quorum at the time"
            })
    void theVotesOfASmallerFleetDoNotLookLikeAMinority(int votes, int heads, String words) {
        LongTermEntry entry = new LongTermEntry(
                Hash.of("port"),
                Claim.of("Tern Relay listens on port 4410."),
                List.of(Memories.source("relay.md")),
                List.of(""),
                0.9,
                1,
                1,
                LongTermEntry.Standing.HELD,
                Instant.EPOCH,
                Optional.empty(),
                List.of(),
                votes,
                List.of());

        assertThat(Support.of(entry, heads)).isEqualTo(words);
    }
}
