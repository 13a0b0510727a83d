package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of a running deployment change by the commands that users have, and only to what its nodes know. */
@Tag("process")
class RulesIT {

    @TempDir
    Path temp;

    @Test
    void anOperatorChangesTheRulesAndIsToldWhatCannotBe() throws Exception {
        LocalCluster cluster =
                LocalCluster.write(temp, 1, "darm.knowledge.contradiction { reader = 1, newest-reader = 1 }\n");
        try (LocalCluster closing = cluster) {
            ok(cluster.up());
            assertThat(ok(cluster.tell("rules", "list")).out())
                    .containsPattern("consolidation.tau-c +0.67\n")
                    .contains("No other rules are decided.");

            assertThat(ok(cluster.tell("rules", "propose", "--set", "consolidation.tau-c=0.75", "--in", "2"))
                            .out())
                    .contains("consolidation.tau-c = 0.75, before 0.67", "it is in force from height 2 on");
            cluster.learn(0, "notes.md", "The lantern of the lighthouse burns whale oil.\n");
            LocalCluster.awaitCommands()
                    .atMost(Duration.ofSeconds(150))
                    .untilAsserted(
                            () -> assertThat(ok(cluster.tell("rules", "list")).out())
                                    .containsPattern("consolidation.tau-c +0.75\n"));

            LocalCluster.Ran fixed = cluster.tell("rules", "propose", "--set", "consolidation.ballot-window=20");
            assertThat(fixed.exit()).as(fixed::toString).isEqualTo(64);
            assertThat(fixed.err())
                    .contains("a chain keeps for ever what its genesis says of consolidation.ballot-window");
            LocalCluster.Ran wrong = cluster.tell("rules", "propose", "--set", "consolidation.tau=1");
            assertThat(wrong.err()).contains("there is no rule \"consolidation.tau\"");
            LocalCluster.Ran lacking = cluster.tell("rules", "propose", "--set", "knowledge.contradiction.reader=2");
            assertThat(lacking.exit()).as(lacking::toString).isNotZero();
            assertThat(lacking.err()).contains("this node does not know version 2 of the claim reader");
        }
    }

    @Test
    void aBuildOfBeforeSaysWhatItLacksAndGoesOnOnceUpgraded() throws Exception {
        LocalCluster cluster = LocalCluster.write(temp, 1, "darm.knowledge.contradiction.reader = 1\n");
        String today = Files.readString(cluster.file(0));
        try (LocalCluster closing = cluster) {
            ok(cluster.up());
            ok(cluster.tell("rules", "propose", "--set", "knowledge.contradiction.reader=2", "--in", "4"));
            AtomicInteger documents = new AtomicInteger();
            await().atMost(Duration.ofSeconds(150))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> {
                        int number = documents.incrementAndGet();
                        cluster.learn(0, number + ".md", "The lantern of lighthouse " + number + " burns whale oil.\n");
                        assertThat(cluster.get(0, "/darm/chain").path("height").asLong())
                                .isGreaterThan(4);
                    });
            cluster.kill(0);

            Files.writeString(cluster.file(0), today + "darm.knowledge.contradiction.newest-reader = 1\n");
            cluster.up("--timeout", "2s");
            String lack = "version 2 of the claim reader, of which it has 1 to 1";
            await().ignoreExceptions().atMost(Duration.ofSeconds(150)).untilAsserted(() -> {
                HttpResponse<String> ready = cluster.call(0, "GET", "/ready", "", Map.of());
                assertThat(ready.statusCode()).isNotEqualTo(200);
                assertThat(ready.body()).contains("this build cannot read the chain beyond height", lack);
            });
            assertThat(cluster.tell("status").out()).contains("stopped at height", lack);
            assertThat(cluster.log(0)).contains("this build does not know the rules of height", lack);
            cluster.kill(0);

            Files.writeString(cluster.file(0), today);
            ok(cluster.up());
            cluster.learn(0, "keeper.md", "The keeper of the lighthouse is called Ida.\n");
            assertThat(ok(cluster.tell("chain", "verify")).out()).contains("its chain holds");
        }
    }
}
