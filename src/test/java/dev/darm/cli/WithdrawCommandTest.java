package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WithdrawCommandTest {
    private static final String REPLY = "{\"documents\": 2, \"left\": %d, \"blocks\": [1, 2, 3, 4, 5, 6, 7, 8, 9]}";

    @Test
    void itWaitsForAsLongAsTheHeadsGetOn() throws IOException {
        try (CannedNode node = new CannedNode()) {
            AtomicInteger left = new AtomicInteger(3_000);
            node.beforeEach(any -> node.says("/darm/withdraw", 200, REPLY.formatted(left.getAndAdd(-1_000))));

            CannedNode.Ran ran = node.darm("withdraw", "--source", "notes/", "--timeout", "2");

            assertThat(ran.exit()).isZero();
            assertThat(ran.out()).contains("2 documents emptied; withdrawn by 9 blocks, from 1 to 9");
        }
    }

    @Test
    void itGivesUpWhereTheyDoNot() throws IOException {
        try (CannedNode node = new CannedNode().says("/darm/withdraw", 200, REPLY.formatted(5))) {
            assertThat(node.darm("withdraw", "--source", "notes/", "--timeout", "1")
                            .err())
                    .contains("it still has 5 entries");
        }
    }
}
