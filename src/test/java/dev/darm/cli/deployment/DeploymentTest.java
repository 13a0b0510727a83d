package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DeploymentTest {

    @Test
    void theSentenceEncoderStandsBesideTheNodesWhereTheyAskForOneOnThisMachine() {
        Deployment local = Deployment.load(Path.of("cluster-configs/local"));
        Deployment pods = Deployment.load(Path.of("cluster-configs/kubernetes"));

        assertThat(local.allProcesses())
                .extracting(NodeProcess::name)
                .containsExactly("node-1", "node-2", "node-3", "node-4", "encoder");
        assertThat(local.encoder().map(NodeProcess::program)).contains(new Program.SentenceEncoder(8560));
        assertThat(pods.encoder()).isEmpty();
    }
}
