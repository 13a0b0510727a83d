package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"8553", "25523"})
    void noNodeMayHaveThePortOfTheEncoder(String port, @TempDir Path folder) throws IOException {
        Deployment local = Deployment.load(Path.of("cluster-configs/local"));
        local.requireEncoderPort();
        for (String file : List.of("deployment.conf", "node-1.conf", "node-3.conf"))
            Files.writeString(
                    folder.resolve(file),
                    Files.readString(local.folder().resolve(file)).replace(port, "8560"));

        assertThatThrownBy(Deployment.load(folder)::requireEncoderPort)
                .isInstanceOf(Failure.class)
                .hasMessageContainingAll("node-3 has port 8560", "darm.encoding.sentences.url");
    }
}
