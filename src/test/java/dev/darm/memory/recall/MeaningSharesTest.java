package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class MeaningSharesTest {

    @Test
    void aPageThatComesTwiceIsFollowedByOneQuestion() {
        Instant now = Instant.EPOCH;
        MeaningShares shares = new MeaningShares("here", UnaryOperator.identity());
        shares.reach(new TreeSet<>(List.of("here", "there")));
        for (int claim = 0; claim < 8 * MeaningShares.PAGE; claim++) shares.leave(Hash.of("claim " + claim));
        List<Hash> page = shares.questions(now).getFirst().claims();
        shares.tick(now);
        assertThat(shares.questions(now).getFirst().claims()).isEqualTo(page);

        shares.came("there", page, now);
        assertThat(shares.questions(now)).hasSize(1);
        shares.came("there", page, now);

        assertThat(shares.questions(now)).isEmpty();
    }
}
