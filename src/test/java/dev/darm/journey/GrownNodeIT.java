package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.darm.bench.GrownFolder;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.GenesisFile;
import dev.darm.node.keys.KeyFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with all that a long life brings, in the heap and with the stacks that nodes are shipped with. */
@Tag("long")
@Tag("thorough")
@Tag("process")
class GrownNodeIT {

    private static final int DOCUMENTS = 7_300;
    private static final int CLAIMS = 66_000;

    @TempDir
    Path folder;

    @Test
    void nodesWithSixtySixThousandClaimsCatchUpAndComeBackWhenKilled() throws Exception {
        try (LocalCluster cluster = LocalCluster.write(folder, 2, "")) {
            Files.writeString(cluster.file(1), "darm.node.roles = [edge]\n", StandardOpenOption.APPEND);
            ok(cluster.up());
            ok(LocalCluster.darm("down", cluster.folder.toString()));
            int claims = grow(cluster);
            assertThat(claims).isGreaterThan(CLAIMS);

            ok(cluster.up());
            assertThat(held(cluster, 0)).isEqualTo(claims);
            await().atMost(Duration.ofMinutes(8))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(held(cluster, 1)).isEqualTo(claims));

            cluster.learn(0, "otter.md", "The otter proxy listens on port 7730.\n");
            damage(cluster.data(0).resolve("index/lexical"));
            cluster.kill(0);
            cluster.kill(1);
            ok(cluster.up());
            // what had only just been taken in is read now
            for (int node = 0; node < 2; node++) {
                int asked = node;
                await().atMost(Duration.ofMinutes(4))
                        .untilAsserted(() -> assertThat(answer(cluster, asked)).contains("7730"));
                assertThat(held(cluster, node)).isGreaterThan(claims);
            }
        }
    }

    private int grow(LocalCluster cluster) throws Exception {
        Path shared = folder.resolve("data");
        String name = cluster.names.getFirst();
        Path file = shared.resolve("genesis.json");
        Genesis genesis = GenesisFile.read(file.toString(), Files.readString(file));
        SigningKey key = KeyFolder.validatorKey(shared.resolve("keys"), name);
        return GrownFolder.grow(cluster.data(0), genesis, key, name, DOCUMENTS);
    }

    private static String answer(LocalCluster cluster, int node) throws Exception {
        return cluster.ask(node, "Which port does the otter proxy listen on?").toString();
    }

    private static int held(LocalCluster cluster, int node) throws Exception {
        return cluster.status(node).path("counts").path("ltm held").asInt();
    }

    private static void damage(Path index) throws Exception {
        try (Stream<Path> files = Files.list(index)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) Files.writeString(file, "damaged");
        }
    }
}
