package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Headings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** reStructuredText that was read otherwise than Docutils reads it. */
class SphinxPagesTest {

    private static List<String> texts(String page) {
        return ReadClaims.texts("lamp.rst", page);
    }

    private static String headingOf(String words, String page) {
        return ReadClaims.of("lamp.rst", page).stream()
                .filter(one -> one.claim().text().contains(words))
                .findFirst()
                .orElseThrow()
                .heading();
    }

    @Test
    void aTitleBetweenTwoRulesStandsAboveOneWithTheSameRuleBelowIt() {
        String page = """
                ===============
                 Storm lantern
                ===============

                Filling
                =======

                The tank holds half a litre.

                Trimming
                ========

                The wick is cut straight.
                """;

        assertThat(headingOf("wick", page)).endsWith(Headings.join(List.of("Storm lantern", "Trimming")));
        assertThat(texts(page)).containsExactly("The tank holds half a litre.", "The wick is cut straight.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Trimming\n````````", "Trimming\n''''''''", "Trimming\n::::::::", "Trimming\n@@@@", "rm\n--"})
    void anyPunctuationUnderlines(String title) {
        String page =
                "Filling\n=======\n\nThe tank holds half a litre.\n\n" + title + "\n\nThe wick is cut straight.\n";

        assertThat(headingOf("wick", page))
                .endsWith(Headings.join(
                        List.of("Filling", title.lines().findFirst().orElseThrow())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lamp.rst | ::
            lamp.rst | .. code-block:: text
            lamp.md  | It has these options.
            """)
    void theHelpOfAProgramIsReadWhereItIsIndented(String name, String before) {
        String page = """
                Usage
                -----

                %s

                    usage: lamp [-h] [--dim] [--off]
                                [--wick LENGTH]

                    optional arguments:
                      -h, --help      show this help
                      --dim           Lower the flame
                      --off           Put the lamp out
                      --wick LENGTH   Trim the wick to so many
                                      millimetres

                The lamp burns paraffin.
                """.formatted(before);

        assertThat(ReadClaims.texts(name, page))
                .contains(
                        "--dim: Lower the flame.",
                        "--wick LENGTH: Trim the wick to so many millimetres.",
                        "The lamp burns paraffin.");
    }

    @Test
    void tildesBelowATitleOpenNoCode() {
        assertThat(texts("""
                Care
                ~~~~

                You must never do the following:

                * Fill the lamp while it burns.
                * Leave the lamp near a curtain.
                """))
                .filteredOn(one -> one.contains("curtain"))
                .singleElement()
                .asString()
                .contains("never");
    }

    @Test
    void aLabelTakesNothingAlongThatIsIndentedBehindIt() {
        assertThat(texts("""
                Settings
                ========

                    **height**
                        The flame is kept at this many millimetres.

                .. _cooling:

                    **cooling**
                        The glass is left alone for this many seconds.

                ..
                   The comment says that nobody reads it.
                """))
                .contains("Settings: cooling: The glass is left alone for this many seconds.")
                .noneMatch(one -> one.contains("nobody"));
    }

    @Test
    void aSettingKeepsItsDefaultBehindWhatItIs() {
        String page = """
                .. confval:: height

                   :type: integer
                   :default: ``12``

                   How high the flame is kept, in millimetres

                .. confval:: oil
                   :default: paraffin

                   The lamp burns one of these oils:

                   - paraffin
                   - rapeseed
                """;

        assertThat(texts(page))
                .anyMatch(one -> one.contains("in millimetres"))
                .anyMatch(one -> one.contains("rapeseed"))
                .noneMatch(one -> one.contains("integer"));
        assertThat(headingOf("default is `12`", page)).endsWith("height");
        assertThat(headingOf("default is paraffin", page)).endsWith("oil");
    }

    @Test
    void codeNeitherTakesNorDefinesASubstitutionAndATitleMayBeOne() {
        String page = """
                .. |v| replace:: Storm lantern

                |v|
                ===

                The lamp is sold as |v| everywhere. Its name is printed by::

                   echo |v| done

                The page could also say::

                   .. |v| replace:: Candle
                """;

        assertThat(headingOf("sold as Storm lantern", page)).endsWith("Storm lantern");
        assertThat(texts(page)).anyMatch(one -> one.contains("echo |v| done"));
    }

    @Test
    void whatIsWrittenBelowAMethodOfTheSourceIsRead() {
        assertThat(texts("""
                .. autoclass:: lamp.Wick
                   :members: trim,
                      light

                .. automethod:: snuff

                   A lamp that is already dark raises no error.
                """)).singleElement().asString().contains("raises no error");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            The lamp needs |oil| in winter.             # The lamp needs thin paraffin in winter.
            |bulb| The lamp needs oil.                  # The lamp needs oil.
            The lamp is lit by pressing |bulb| twice.   # The lamp is lit by pressing bulb twice.
            The lamp prints ``a |oil| b`` at start.     # The lamp prints `a |oil| b` at start.
            The lamp keeps :attr:`wick_` and oil\\_.   # The lamp keeps `wick_` and oil_.
            The oil freezes at 5 |deg|.                 # The oil freezes at 5 \u00B0.
            The lamp needs |unknown| in winter.         # The lamp needs |unknown| in winter.
            The lamp is made by Feuerhand_ [1]_.        # The lamp is made by Feuerhand.
            The lamp calls __init__ and ``wick_`` once. # The lamp calls __init__ and `wick_` once.
            The lamp takes **height=**\\ *MM* at start. # The lamp takes height=MM at start.
            """)
    void marksWithinASentenceLeaveItsWords(String written, String read) {
        assertThat(texts(written + """


                __ https://example.org/lamp

                | |bulb| |bulb|

                .. |oil| replace:: thin
                   paraffin
                .. |bulb| image:: bulb.png
                .. |deg| unicode:: &#xB0;
                """)).containsExactly(read);
    }
}
