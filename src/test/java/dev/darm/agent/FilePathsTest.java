package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Who asks where a file is wants its path. */
class FilePathsTest {

    @Test
    void thePathGoesBeforeASentenceThatOnlyHasTheWordsOfTheQuestion() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("lantern.md", """
                    # Lantern

                    Lantern will keep backups of all open notes. Backups are stored in `~/.cache/lantern/saved` until a note is closed.

                    The key of the shed hangs behind the kitchen door. The printed logs of the boiler lie in the cellar.

                    The tax folder is on the top shelf in the study.

                    Scans from the tax folder are in ~/Documents/tax.
                    """);

            assertThat(agent.ask("Where does lantern keep its backups?").text()).contains("~/.cache/lantern/saved");
            assertThat(agent.ask("Where are the printed logs of the boiler?").text())
                    .contains("in the cellar");
            assertThat(agent.ask("Where is the tax folder?").text()).contains("top shelf");
        }
    }
}
