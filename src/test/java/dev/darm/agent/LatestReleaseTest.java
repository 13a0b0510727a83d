package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "The latest version" is looked up in a changelog, where no sentence says so of itself. */
class LatestReleaseTest {

    private static final String LOOKED_UP = "is the highest version";

    @SuppressWarnings("NullAway.Init")
    private AgentWithNotes agent;

    @BeforeEach
    void start() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("quillbase/CHANGELOG.md", """
                # Changelog

                ## [Unreleased]

                - Added a dark mode.

                ## [2.9.1] - 2025-09-20

                - The latest Node is now supported.

                ## [2.10.0] - 2025-09-03

                - Fixed a crash on empty files.

                ## [2.10.0-rc1] - 2025-08-01

                - Added export to CSV.
                """);
    }

    @AfterEach
    void stop() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What is the latest version?",
                "When was the last release of Quillbase?",
                "What changed in the newest Quillbase release?"
            })
    void theHighestVersionIsGivenWithItsChanges(String question) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.reason()).startsWith("2.10.0 " + LOOKED_UP);
        assertThat(answer.text() + answer.nearest())
                .contains("2025-09-03", "empty files")
                .doesNotContain("CSV", "Node", "dark mode");
    }

    @Test
    void ofTwoChangelogsTheQuestionMustNameOne() throws IOException {
        agent.learn("inkwell/CHANGES.md", "# Changes\n\n## v7.0\n\n- Removed the old importer.\n");

        assertThat(agent.ask("What is the latest version?").reason()).doesNotContain(LOOKED_UP);
        assertThat(agent.ask("What is the latest version of Inkwell?").reason()).startsWith("7.0 ");
        assertThat(agent.ask("What is the latest version of Node?").reason()).doesNotContain(LOOKED_UP);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        v1.1.1w             | v1.1.1             | 1.1.1w
        2.0.0               | 1.9.0 (2025-01-01) | 2.0.0
        v3 Aurora           | v2.5               | 3
        v3.0.0 (unreleased) | v2.0.0             | 2.0.0
        """)
    void headingsOfOtherFormsCountAndOneThatIsToComeDoesNot(String top, String below, String latest)
            throws IOException {
        agent.learn(
                "inkwell/NEWS.md",
                "## %s\n\n- Added a ruler to the page.\n\n## %s\n\n- Removed the old importer.\n"
                        .formatted(top, below));

        assertThat(agent.ask("What is the latest version of Inkwell?").reason()).startsWith(latest + " " + LOOKED_UP);
    }

    @Test
    void aFolderFurtherUpOrWithMoreWordsNamesNoProgramAndASentenceThatSaysItGoesFirst() throws IOException {
        agent.learn("python/inkwell-plugin/CHANGES.md", "# Changes\n\n## v7.0\n\n- Removed the old importer.\n");
        agent.learn("notes.md", "The latest version of Quillbase is 3.1.");

        assertThat(agent.ask("What is the latest version of Python?").reason()).doesNotContain(LOOKED_UP);
        assertThat(agent.ask("What is the latest version of Inkwell?").reason()).doesNotContain(LOOKED_UP);
        assertThat(agent.ask("What is the latest version of Quillbase?").text()).contains("3.1");
        assertThat(agent.ask("What is the latest release: ").reason()).doesNotContain(LOOKED_UP);
    }

    @Test
    void aManualWithSectionsOnVersionsIsNoChangelog() throws IOException {
        agent.learn("inkwell/upgrading.md", "# Inkwell\n\n## Version 3.0\n\nThe old importer must be turned off.\n");

        assertThat(agent.ask("What is the latest version of Inkwell?").reason()).doesNotContain(LOOKED_UP);
    }
}
