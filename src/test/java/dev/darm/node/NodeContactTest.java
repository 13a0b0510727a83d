package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeContactTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "darm { network.http-port = 9000, data-folder = \"../d/\"${darm.node.name}, gateway.token-file = \"../t\" }",
                "darm.cluster.nodes = [{ name = pi, host = \"127.0.0.1\", port = 1025, http-port = 1026 }]",
                "darm.data-folder = ${darm.encoding.kind}"
            })
    void itIsWhatTheWholeFileSays(String settings) throws IOException {
        Path file = file(settings);

        assertThat(NodeContact.load(file)).isEqualTo(NodeConfig.load(file).contact());
    }

    @Test
    void aSlipElsewhereInTheFileKeepsNobodyFromAskingANodeThatRuns() throws IOException {
        assertThat(NodeContact.load(file("darm.agent.cauton = 0.9")).httpAddress())
                .isEqualTo("http://127.0.0.1:8558");
    }

    @Test
    void aWrongAddressIsNamedWithItsLine() {
        assertThatThrownBy(() -> NodeContact.load(file("darm.network.http-port = 70000")))
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll("pi.conf", "2", "http-port");
    }

    private Path file(String settings) throws IOException {
        return Files.writeString(folder.resolve("pi.conf"), "darm.node.name = pi\n" + settings + "\n");
    }
}
