package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WithdrawCommandTest {

    @Test
    void theNameOfAFileAloneIsRefusedWithItsWholeName() throws IOException {
        try (CannedNode node = new CannedNode()
                .says("/darm/withdraw", 404, "{}")
                .says("/darm/documents", 200, "{\"documents\": [\"/club/old-poles.pdf\", \"/club/poles.pdf\"]}")) {

            CannedNode.Ran ran = node.darm("withdraw", "--source", "poles.pdf");

            assertThat(ran.exit()).isEqualTo(64);
            assertThat(ran.err()).contains("did you mean /club/poles.pdf?");
        }
    }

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

    @Test
    void itNamesOnlyItsOwnBlocksAndSaysThatAFileWhichIsStillThereComesBack(@TempDir Path notes) throws IOException {
        Path file = Files.writeString(notes.resolve("party.md"), "The party is on Friday.");
        try (CannedNode node = new CannedNode()) {
            Iterator<String> replies =
                    List.of("1, \"blocks\": [36]", "0, \"blocks\": [36, 114]").iterator();
            node.beforeEach(
                    any -> node.says("/darm/withdraw", 200, "{\"documents\": 1, \"left\": " + replies.next() + "}"));

            assertThat(node.darm("withdraw", "--source", file.toString()).out())
                    .contains("withdrawn by block 114", "is learned again when it is fed");
        }
    }

    @Test
    void forgetNamesTheEntriesThatHaveWordsWhichAreNoWholeSentence() throws IOException {
        try (CannedNode node = new CannedNode()
                .says("/darm/memory/" + Claim.of("Eva Roth").id().hex(), 404, "{}")
                .says(
                        "/darm/memory",
                        200,
                        "{\"entries\": [{\"id\": \"c0ffee\", \"text\": \"Name: Eva Roth; Boat: Heron\"}]}")) {
            assertThat(node.darm("forget", "-y", "Eva Roth").err()).contains("c0ffee  Name: Eva Roth; Boat: Heron");
        }
    }
}
