package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose process is killed comes back with no hand, and who looks is told why it was gone. */
@Tag("process")
class ComeBackIT {

    private static final Duration PATIENCE = Duration.ofSeconds(200);

    @TempDir
    Path temp;

    @Test
    void aKilledNodeComesBackAndOneThatCannotSaysWhy() throws Exception {
        LocalCluster cluster = LocalCluster.write(temp, 1, "");
        try (cluster) {
            ok(cluster.up());

            ProcessHandle first = killAlone(cluster);
            awaitReady(cluster);
            assertThat(cluster.process(0).orElseThrow().pid()).isNotEqualTo(first.pid());
            assertThat(cluster.log(0)).contains("node-1 is down: was killed (SIGKILL)", "starts again in 2 s");

            // a supervisor that was killed is missed by nobody but the next `up`, which gives the node another
            ProcessHandle node = cluster.process(0).orElseThrow();
            ProcessHandle supervisor = cluster.supervisor(0).orElseThrow();
            supervisor.destroyForcibly();
            supervisor.onExit().join();
            assertThat(ok(cluster.up()).out()).contains("node-1 runs already (process " + node.pid() + ")");
            killAlone(cluster);
            awaitReady(cluster);

            Files.writeString(cluster.file(0), Files.readString(cluster.file(0)) + "darm.ledger.keep-block = 3\n");
            killAlone(cluster);
            await().atMost(PATIENCE).until(() -> cluster.supervisor(0).isEmpty());
            assertThat(cluster.log(0)).contains("it is not started again before that is put right");

            Files.writeString(
                    cluster.file(0), Files.readString(cluster.file(0)).replace("keep-block =", "keep-blocks ="));
            LocalCluster.Ran status = cluster.tell("status");
            assertThat(status.exit()).as(status::toString).isEqualTo(69);
            assertThat(status.out()).contains("node-1     is down: ", "Unknown key 'darm.ledger.keep-block'");
            ok(cluster.up());
            assertThat(ok(LocalCluster.darm("down", cluster.folder.toString())).out())
                    .contains("node-1 stopped.");
            assertThat(cluster.process(0)).isEmpty();
            assertThat(cluster.supervisor(0)).isEmpty();
        }
    }

    /** {@code kill -9} of the node's process, which is then gone. */
    private static ProcessHandle killAlone(LocalCluster cluster) throws Exception {
        ProcessHandle node = cluster.process(0).orElseThrow();
        node.destroyForcibly();
        node.onExit().join();
        return node;
    }

    private static void awaitReady(LocalCluster cluster) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> cluster.call(0, "GET", "/ready", "", Map.of()).statusCode() == 200);
    }
}
