package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Pages on options and settings, in the markup of Pandoc, Sphinx and AsciiDoc, that lost words or gave them to another option. */
class ReferencePagesTest {

    @Test
    void aDefinitionBehindAnEmptyLineKeepsItsOptionAndSoDoesWhatFollows() {
        String page = """
                # OPTIONS

                **\\--dim**

                :   Burn lower after midnight

                **-w**, **\\--wick** *\\<MM\\>*

                :   Set the length of the wick

                The default is twelve millimetres.

                **-q**, **\\--quiet**

                :   Do not crackle at all
                """;

        assertThat(ReadClaims.placed("lamp.md", page))
                .anyMatch(one -> one.startsWith("9 ") && one.endsWith("-w, --wick <MM>: Set the length of the wick"))
                .anyMatch(one -> one.contains("twelve millimetres") && one.contains("-w, --wick <MM>]"))
                .noneMatch(one -> one.contains("twelve millimetres") && one.contains("--dim"));
    }

    private static final String MANUAL = """
            LAMP(1)                General Commands Manual                LAMP(1)

            CONFIGURATION
                   The settings of the lamp stand in one file, and do not depend on each other in\u2010
                   directly either.

                   no_trim_wick       If set to 1, the lamp won't trim
                   its wick at night
            """;

    @Test
    void anExplanationMayGoOnBelowTheNameOfItsSetting() {
        assertThat(ReadClaims.texts("lamp.txt", MANUAL))
                .contains("no_trim_wick: If set to 1, the lamp won't trim its wick at night.");
    }

    @Test
    void theEndOfAPartedWordIsNotToldAsLeftOut() {
        assertThat(TextCoverage.of("lamp.txt", MANUAL, ReadClaims.reading("lamp.txt", MANUAL))
                        .leftOut())
                .noneMatch(line -> line.number() == 5);
    }

    @Test
    void anItemIsNoTerm() {
        assertThat(ReadClaims.texts("a.md", "- The lamp is blue\n\n: The boiler is red.\n"))
                .noneMatch(one -> one.contains("blue") && one.contains("red"));
    }

    @Test
    void anItemThatLeadsToIndentedCodeIsAClaim() {
        String steps = """
                # Lamp

                1.  Start the lamp as root, because only root may open the valve of the
                    oil tank in the cellar:

                        lamp --valve cellar

                2.  Wait until the flame stands still.
                """;

        assertThat(ReadClaims.texts("a.md", steps)).anyMatch(one -> one.contains("only root may open the valve"));
    }

    @Test
    void aDirectiveOfAProjectsOwnIsReadUnderItsArgument() {
        String page = """
                Lamp
                ====

                .. setting:: wick_length
                    :default: 12

                    A longer wick gives more light and more soot.

                .. fixme:: Soot

                    The lamp should sweep its own chimney one day.
                """;

        assertThat(ReadClaims.placed("a.rst", page))
                .anyMatch(one -> one.contains("wick_length") && one.contains("more soot"))
                .noneMatch(one -> one.contains("chimney"));
    }

    @Test
    void aNameKeepsItsUnderscoresThoughTheyAreEscaped() {
        assertThat(ReadClaims.texts("a.rst", "The lamp stops with ERR\\_NO\\_OIL, and prints ``a\\_b`` then.\n"))
                .containsExactly("The lamp stops with ERR_NO_OIL, and prints `a\\_b` then.");
    }

    @Test
    void aHintOfMdBookIsNoCode() {
        String hint =
                "# Lamp\n\n```admonish warning title=\"Soot\"\nThe [chimney](a.md) needs sweeping every spring.\n```\n";

        assertThat(ReadClaims.placed("a.md", hint))
                .containsExactly("4 [Lamp \u203A Soot] The chimney needs sweeping every spring.");
    }

    @Test
    void theMarksBehindAHeadingOfAsciiDocAreNoPartOfIt() {
        assertThat(ReadClaims.placed("a.adoc", "= Lamp\n\n== Oil ==\n\nThe tank of the lamp holds two litres.\n"))
                .containsExactly("5 [Lamp \u203A Oil] The tank of the lamp holds two litres.");
    }
}
