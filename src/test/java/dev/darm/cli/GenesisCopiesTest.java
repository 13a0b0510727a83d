package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.cli.deployment.Deployment;
import dev.darm.ledger.chain.Chain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A genesis that is lost beside a chain. */
@SuppressWarnings("NullAway.Init")
class GenesisCopiesTest {

    private Deployment deployment;
    private Path genesis;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("node-1.conf"),
                "darm { node.name = node-1, cluster { name = one, nodes = [{ name = node-1, host = \"127.0.0.1\", port = 25999, http-port = 25998 }] } }");
        deployment = Deployment.load(folder);
        Preparation.of(deployment);
        genesis = deployment.nodes().getFirst().genesisFile();
        Files.createDirectories(deployment.nodes().getFirst().dataFolder().resolve(Chain.FOLDER));
    }

    @Test
    void isPutBack() throws IOException {
        String before = Files.readString(genesis);
        GenesisCopies.keep(deployment);
        Files.delete(genesis);

        assertThat(Preparation.of(deployment)).singleElement().asString().contains("put back");
        assertThat(genesis).hasContent(before);
    }

    @Test
    void isNotMadeAnewWhereThereIsNoCopy() throws IOException {
        Files.delete(genesis);

        assertThatThrownBy(() -> Preparation.of(deployment)).hasMessageContaining("chain backup");
        assertThat(genesis).doesNotExist();
    }
}
