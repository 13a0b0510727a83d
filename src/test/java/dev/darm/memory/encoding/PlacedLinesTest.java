package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Passage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same line in two notes is two facts, unless it names what it speaks of. */
class PlacedLinesTest {

    private static final String SETTINGS =
            "| Setting | Value | Since |\n|---|---|---|\n| Login | keeper | 2024 |\n| Port | 8080 | 2025 |\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Admin Login: keeper",
                "- Backup Day: every Friday",
                "Server IP: 10.0.0.7\nAdmin Login: keeper\nOwner: Ruben",
                SETTINGS
            })
    void whatNamesNothingIsAFactOfItsNote(String lines) {
        assertThat(texts("a.md", "# Kettle server\n\n" + lines))
                .isNotEmpty()
                .allMatch(claim -> claim.startsWith("Kettle server: ") && claim.lastIndexOf("Kettle") == 0)
                .hasSameSizeAs(texts("b.md", "# Teapot server\n\n" + lines));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ivo Renshaw: 0151 2345",
                "Anna Smith: 0151 2345",
                "Tern Relay: 4410",
                "| Name | Room | Phone |\n|---|---|---|\n| Ivo Renshaw | 4 | 2345 |\n"
            })
    void twoSourcesOfWhatHasANameStillMeet(String lines) {
        assertThat(texts("a.md", "# Staff\n\n" + lines)).isNotEmpty().isEqualTo(texts("b.md", "# Phones\n\n" + lines));
    }

    @Test
    void codeStaysAsItIs() {
        assertThat(ReadClaims.reading("a.md", "# Kettle server\n\n```\nAdmin Login: keeper\n```\n")
                        .parts()
                        .getFirst()
                        .passages())
                .extracting(Passage::text)
                .endsWith("```\nAdmin Login: keeper\n```");
    }

    @Test
    void aNoteThatIsWrittenOutAndFedAgainSaysTheSame() {
        String note = "# Kettle server\n\nAdmin Login: keeper\n\n" + SETTINGS;
        StringBuilder again = new StringBuilder("# Kettle server");
        ReadClaims.reading("a.md", note)
                .parts()
                .getFirst()
                .passages()
                .forEach(passage -> again.append("\n\n").append(passage.text()));

        assertThat(texts("a.md", again.toString())).isEqualTo(texts("a.md", note));
    }

    @Test
    void marksInAHeadingAreNotReadAsThoseOfTheLine() {
        assertThat(texts("a.md", "# Kettle & Teapot\n\nAdmin Login: keeper\nBackup Day: Friday"))
                .containsExactly("Kettle Teapot: Admin Login: keeper", "Kettle Teapot: Backup Day: Friday");
        assertThat(texts("a.md", "# 1. Setup\n\nAdmin Login: keeper")).containsExactly("Admin Login: keeper");
    }
}
