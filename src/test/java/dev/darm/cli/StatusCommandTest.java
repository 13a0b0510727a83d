package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.deployment.Deployment;
import dev.darm.node.NodeConfig;
import dev.darm.node.keys.KeyFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusCommandTest {

    @Test
    void aNodeThatIsNotReadySaysWhy() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/status", 200, """
                    {"node": "node-1", "ready": false, "uptimeSeconds": 90, "height": 3, "members": [], "absent": [],
                     "validators": [], "round": 0, "step": "idle", "counts": {"documents": 7, "stm claims": 2}}\
                    """);
            node.says("/ready", 500, "Health Check Failed: Check [darm] failed: the ledger has not answered for 75 s");

            CannedNode.Ran ran = node.darm("status", "--all");

            assertThat(ran.exit()).isZero();
            assertThat(ran.out().lines())
                    .startsWith(
                            "node-1     not ready, up 90 s, height 3, 0 of 0 members reachable",
                            "           the ledger has not answered for 75 s")
                    .contains(
                            "memory     0 claims agreed on, from 7 documents; 2 claims in short-term memory",
                            "documents                    7");
            assertThat(node.darm("status").out()).doesNotContain("validators");
        }
    }

    @Test
    void whileNoNodeIsReadyTheFurthestSpeaksAndATwinAndAWrongClockAreToldOf() throws IOException {
        String status = """
                {"node": "%s", "ready": false, "height": %d, "clock": "set the clock right", "counts": {}, "members": [
                 {"name": "node-4", "address": "a:1", "status": "Up", "reachable": true},
                 {"name": "node-4", "address": "b:1", "status": "Up", "reachable": true},
                 {"name": "node-3", "address": "c:1", "status": "Up", "reachable": false},
                 {"name": "node-3", "address": "d:1", "status": "Up", "reachable": true}]}""";
        try (CannedNode behind = new CannedNode().says("/darm/status", 200, status.formatted("node-1", 3));
                CannedNode ahead = new CannedNode().says("/darm/status", 200, status.formatted("node-2", 67))) {

            CannedNode.Ran ran = CannedNode.run("status", "--node", behind.address() + "," + ahead.address());

            assertThat(ran.out())
                    .contains("chain      height 67", "only what node-2 has read", "set the clock right")
                    .contains("node-4 (a:1, b:1) runs twice")
                    .containsOnlyOnce("runs twice");
        }
    }

    @Test
    void aSeatWithoutANodeIsNamedAndWhatWasWithdrawnIsNotCountedAsAgreedOn() throws IOException {
        try (CannedNode node = new CannedNode().says("/darm/status", 200, """
                {"node": "node-1", "ready": true, "absent": ["node-2"], "counts": {"ltm claims": 10, "ltm withdrawn": 3},
                 "members": [{"name": "node-1", "status": "Up", "reachable": true}],
                 "validators": [{"name": "node-1"}, {"name": "node-2"}, {"name": "node-3"}]}""")) {

            assertThat(node.darm("status").out())
                    .contains("seats      node-3 has one", "7 claims agreed on (and 3 that were withdrawn)")
                    .containsOnlyOnce("has one");
        }
    }

    @Test
    void documentsWithOneCopyOrNoneAreToldOfByWhicheverNodeKnows() throws IOException {
        String status = """
                {"node": "%s", "ready": true, "members": [], "counts": {"documents here only": %d, "documents lost": %d}}""";
        try (CannedNode wiped = new CannedNode().says("/darm/status", 200, status.formatted("node-1", 0, 0));
                CannedNode other = new CannedNode().says("/darm/status", 200, status.formatted("node-2", 5, 1))) {

            assertThat(CannedNode.run("status", "--node", wiped.address() + "," + other.address())
                            .out())
                    .contains(
                            "no node in reach keeps 1 document; the log of node-2",
                            "node-2 has the only copy of 5 documents");
            assertThat(wiped.darm("status").out()).doesNotContain("copies");
        }
    }

    @Test
    void aNodeThatSleepsIsNotTakenForOneThatHangs() throws IOException {
        try (CannedNode node = new CannedNode();
                CannedNode asleep = new CannedNode()) {
            node.says("/darm/status", 200, """
                    {"node": "node-1", "ready": true, "uptimeSeconds": 90, "height": 3, "members": [], "absent": [],
                     "validators": [], "round": 0, "step": "idle", "counts": {}}\
                    """);
            asleep.says("/nap", 200, "{\"until\": \"2026-12-24T10:26:35.494Z\", \"node\": \"node-4\"}");

            CannedNode.Ran ran = CannedNode.run("status", "--node", node.address() + "," + asleep.address());

            assertThat(ran.out()).contains("node-4     sleeps until ").contains("`./darm fabric wake node-4` wakes it");
        }
    }

    @Test
    void aNodeWhoseKeyWasLostAndMadeAnewIsNotCalledWell(@TempDir Path folder) throws IOException {
        try (CannedNode node = new CannedNode()) {
            Files.writeString(
                    folder.resolve("node-1.conf"),
                    "darm { node.name = node-1, cluster { name = one, nodes = [{ name = node-1, host = \"127.0.0.1\", port = 25999, http-port = %s }] } }"
                            .formatted(node.address().replace("127.0.0.1:", "")));
            Deployment deployment = Deployment.load(folder);
            Preparation.keys(deployment);
            NodeConfig config = deployment.nodes().getFirst();
            String seat = KeyFolder.validatorKey(config.keysFolder(), "node-1")
                    .publicKey()
                    .hex();
            node.says("/darm/status", 200, """
                    {"node": "node-1", "ready": true, "uptimeSeconds": 90, "height": 3, "members": [], "absent": [],
                     "validators": [{"name": "node-1", "key": "%s"}], "round": 0, "step": "idle", "counts": {}}\
                    """.formatted(seat));
            assertThat(CannedNode.run("status", "-d", folder.toString()).out()).doesNotContain("no vote");

            Files.delete(config.validatorFile());
            Preparation.keys(deployment);

            assertThat(CannedNode.run("status", "-d", folder.toString()).out())
                    .contains("node-1 has no vote: " + config.validatorFile())
                    .contains("./darm validators join node-1");
        }
    }
}
