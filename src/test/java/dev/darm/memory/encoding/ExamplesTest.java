package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExamplesTest {

    private static final String PROGRAM = "```java\nvoid main() {\n    lamp.on();\n    lamp.dim(4);\n}\n```\n";

    private static List<String> claims(String text) {
        return ReadClaims.texts("a.md", text);
    }

    @Test
    void theWordsThatLeadToAProgramAreLearnedWithoutIt() {
        assertThat(claims("# Lamp\n\nDim it from Java like so:\n\n" + PROGRAM))
                .containsExactly("Lamp: Dim it from Java like so: \u2026");
        assertThat(claims("# Lamp\n\n## Dimming\n\nExample:\n\n" + PROGRAM))
                .containsExactly("Lamp / Dimming: Example: \u2026");
    }

    @Test
    void soAreThoseOfAStep() {
        assertThat(claims("1. Plug in the lamp.\n2. Write the main class:\n\n" + PROGRAM.indent(3)))
                .contains("Write the main class: \u2026");
    }

    @Test
    void aHeadingLeadsToCodeUnlessASentenceDoes() {
        assertThat(claims("# Lamp\n\n## Dimming\n\n" + PROGRAM)).containsExactly("Lamp / Dimming: \u2026");
        assertThat(claims("# Lamp\n\n## Dimming\n\nThe lamp has ten levels.\n\n" + PROGRAM))
                .containsExactly("The lamp has ten levels.");
    }

    @Test
    void aCommandOfAnUnknownProgramIsLearnedAndSoIsOneThatIsIndented() {
        assertThat(claims("# Lamp\n\n## Start the server\n\n```\nbin/lampd\n```\n\n## Build\n\n    $ lampc all\n"))
                .containsExactly("Lamp / Start the server: bin/lampd", "Lamp / Build: lampc all");
    }

    @Test
    void columnsAndPasswordsAreNotPutIntoALine() {
        assertThat(claims("# Lamp\n\n## State\n\n```\nNAME     LEVEL\nhall     4\n```\n"))
                .containsExactly("Lamp / State: \u2026");
        assertThat(claims("# Lamp\n\n## Login\n\n```ini\nuser = keeper\npassword = tulip\n```\n"))
                .anyMatch(claim -> claim.endsWith("user \u2014 keeper"))
                .noneMatch(claim -> claim.contains("tulip"));
    }

    @Test
    void settingsAreRecordsOnTheirOwnLines() {
        assertThat(ReadClaims.placed("a.md", """
                        # Lamp

                        ## Compose

                        ```yaml
                        lamp:
                          port: 3100
                          api_key: tulip
                        ```

                        ```toml
                        [night]
                        level = 2
                        ```
                        """))
                .contains(
                        "7 [Lamp › Compose › lamp] Lamp / Compose / lamp: port \u2014 3100",
                        "13 [Lamp › Compose › night] Lamp / Compose / night: level \u2014 2")
                .noneMatch(claim -> claim.contains("tulip"));
    }

    @Test
    void proseThatIsOnlyIndentedIsProse() {
        assertThat(claims("# Lamp\n\n    The lamp goes out by itself when nobody\n    has moved for ten minutes.\n"))
                .containsExactly("The lamp goes out by itself when nobody has moved for ten minutes.");
    }

    @Test
    void theValuesOfAnExampleAreNobodysSettings() {
        assertThat(
                        claims(
                                "# Lamp\n\nA file may look like this:\n\n```yaml\nlamp:\n  port: 3100\n  level: 2\n  shade: red\n```\n"))
                .noneMatch(claim -> claim.contains("3100"));
    }
}
