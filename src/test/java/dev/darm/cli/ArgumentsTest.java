package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgumentsTest {

    @Test
    void aWordBehindAnAtSignNamesNoFile(@TempDir Path temp) throws IOException {
        String word = "@" + Files.writeString(temp.resolve("garage"), "not for the ledger");
        try (CannedNode node = new CannedNode()) {
            node.darm("branch", "append", "log", word);

            assertThat(node.latest("/darm/branches/records").path("values"))
                    .singleElement()
                    .satisfies(value -> assertThat(value.asText()).isEqualTo(word));
        }
    }
}
