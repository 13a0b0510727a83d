package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LeaveCommandsTest {

    private static final String LEAVES = "{\"node\": \"node-4\", \"leaves\": true, \"words\": \"node-4 leaves\"}";

    @Test
    void aNodeIsSentToSleepOrAway() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/leave", 200, LEAVES).says("/nap", 200, "{}");

            assertThat(node.darm("fabric", "sleep", "node-4", "--for", "90m").out())
                    .startsWith("node-4 sleeps for 1:30:00. `./darm fabric wake node-4` wakes it.");
            assertThat(node.darm("fabric", "drain", "node-4").out()).startsWith("node-4 has left and stays away.");
        }
    }

    @Test
    void theHintsNameAFolderThatIsNotTheUsualOne() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/leave", 200, LEAVES).says("/nap", 200, "{}");
            String folder = "cluster-configs/home-lab";

            assertThat(node.darm("fabric", "sleep", "node-04", "-d", folder).out())
                    .contains("`./darm fabric wake node-04 -d " + folder + "`");
            assertThat(node.darm("fabric", "drain", "node-04", "-d", folder).out())
                    .contains("`./darm up " + folder + "`", "darm@node-04`", "wake node-04 -d " + folder);
        }
    }

    @Test
    void whoSendsLastCopiesAwayIsToldSo() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/leave", 200, LEAVES);
            assertThat(node.darm("fabric", "drain", "node-4").out()).doesNotContain("only copy");

            node.says("/darm/status", 200, "{\"counts\": {\"documents here only\": 3}}");
            assertThat(node.darm("fabric", "drain", "node-4").out()).contains("It had the only copy of 3 documents");
        }
    }

    @Test
    void aNodeThatIsNeededStaysAndSaysWhy() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/leave", 409, "{\"error\": {\"message\": \"node-4 is needed\", \"expected\": \"others\"}}");

            CannedNode.Ran ran = node.darm("fabric", "sleep", "node-4");

            assertThat(ran.exit()).isEqualTo(64);
            assertThat(ran.err()).contains("node-4 is needed");
        }
    }

    @Test
    void aNapHasItsBounds() throws IOException {
        try (CannedNode node = new CannedNode()) {
            assertThat(node.darm("fabric", "sleep", "node-4", "--for", "1s").err())
                    .contains("from 1m to 7d");
        }
    }

    @Test
    void whoIsAwakeIsNotWoken() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/ready", 200, "{}");

            assertThat(node.darm("fabric", "wake", "node-4").out()).startsWith("node-4 is awake already.");
        }
    }

    @Test
    void whereNothingSaysWhatWakesAMachineThatIsToldWithWhatToWrite() {
        CannedNode.Ran ran = CannedNode.run("fabric", "wake", "node-9", "--node", "127.0.0.1:1", "--token", "none");

        assertThat(ran.exit()).isEqualTo(78);
        assertThat(ran.err())
                .contains("expected 'wake' in its entry of darm.cluster.nodes", "systemctl start darm@node-9");
    }
}
