package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The verdict of `darm chain verify` where it could not check everything. */
class ChainVerifyTest {

    private static CannedNode at(int height, String tip) throws IOException {
        return new CannedNode()
                .says(
                        "/darm/chain/verify",
                        200,
                        "{\"valid\": true, \"height\": %d, \"tipHash\": \"%s\"}".formatted(height, tip));
    }

    private static CannedNode.Ran verify(CannedNode one, CannedNode other) {
        return CannedNode.run("chain", "verify", "--token", "none", "--node", one.address() + "," + other.address());
    }

    @Test
    void aNodeThatDoesNotAnswerIsNotChecked() throws IOException {
        try (CannedNode one = at(5, "aa");
                CannedNode silent = new CannedNode()) {
            CannedNode.Ran ran = verify(one, silent);

            assertThat(ran.exit()).isEqualTo(69);
            assertThat(ran.out()).contains("its chain holds");
            assertThat(ran.err()).contains("not checked: 1 node");
        }
    }

    @Test
    void aBlockThatIsNotGivenIsNoDisagreementAndAnotherOneIs() throws IOException {
        try (CannedNode ahead = at(5, "aa");
                CannedNode behind = at(4, "bb")) {
            assertThat(verify(ahead, behind).exit()).isEqualTo(69);

            ahead.says("/darm/chain/4", 200, "{\"hash\": \"bb\"}");
            assertThat(verify(ahead, behind).exit()).isZero();

            ahead.says("/darm/chain/4", 200, "{\"hash\": \"cc\"}");
            assertThat(verify(ahead, behind).exit()).isEqualTo(74);
        }
    }
}
