package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** AsciiDoc that was read otherwise than Asciidoctor reads it. */
class AsciiDocPagesTest {

    private static List<String> texts(String page) {
        return ReadClaims.texts("lamp.adoc", page);
    }

    @Test
    void aRuleThatIsAsLongAsTheLineAboveItOpensCodeWithinAnExample() {
        assertThat(texts("""
                ====
                It is lit with
                --------------
                lamp --ignite!
                --------------
                ====

                The wick is cut straight.
                """)).contains("The wick is cut straight.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2019+\n-----", "ifndef::short[]\nCare of it\n----------"})
    void anUnderlinedHeadingOpensNoCode(String heading) {
        assertThat(texts(heading + "\n\nThe wick is cut straight.\n")).containsExactly("The wick is cut straight.");
    }

    @Test
    void aRuleBelowTheWordsThatGoOnWithAnItemOpensCode() {
        assertThat(texts("* Light it\n+\nRun:\n----\nlamp on\n----\n\nThe wick is cut straight.\n"))
                .contains("The wick is cut straight.");
    }

    @Test
    void anEmptyValueAndOneOverTwoLinesShiftNoOther() {
        assertThat(texts(",===\nLamp,Size,Oil\n\n,5,\"thin,\nclear\"\nStorm,6,thick\n,===\n"))
                .anyMatch(one -> one.contains("Size: 5; Oil: thin, clear"))
                .anyMatch(one -> one.contains("Lamp: Storm; Size: 6; Oil: thick"));
    }

    @Test
    void aTermIsItsNameWithoutItsAnchor() {
        assertThat(texts("[[height]]*height* _millimetres_::\nThe flame is kept so high.\n"))
                .containsExactly("`height millimetres`: The flame is kept so high.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '^', textBlock = """
            The lamp reads +wick.conf+ at start.                     # The lamp reads `wick.conf` at start.
            The lamp adds 1 + 2 + 3 and knows C++ and g++.           # The lamp adds 1 + 2 + 3 and knows C++ and g++.
            The lamp counts by {pp}i or i{pp} at night.              # The lamp counts by ++i or i++ at night.
            The lamp prints `+{nbsp}&lt;+` and +[[bin]]+.            # The lamp prints `{nbsp}&lt;` and `[[bin]]`.
            The lamp needs <<oil,~thin oil>> in winter.              # The lamp needs thin oil in winter.
            The lamp is lit as <<lighting,>> says.                   # The lamp is lit as lighting says.
            The lamp burns link:oil.html[thin~oil,window=_blank].    # The lamp burns thin oil.
            The lamp is written in {cpp}.                            # The lamp is written in C++.
            The lamp then says "`out of oil`".                       # The lamp then says "out of oil".
            The lamp then says ``out of oil''.                       # The lamp then says "out of oil".
            The lamp goes out on +pass:[&lt;Ctrl-D&gt;]+.            # The lamp goes out on `<Ctrl-D>`.
            The lamp prints `wick[...]` and `[[user]]`.              # The lamp prints `wick[...]` and `[[user]]`.
            The lamp burns https://example.org/oil[thin~lamp oil].   # The lamp burns thin lamp oil.
            The lamp needs <<oil,thin~lamp oil>> in winter.          # The lamp needs thin lamp oil in winter.
            :oil: paraffin~:fuel: thin {oil}~~The lamp burns {fuel}. # The lamp burns thin paraffin.
            """)
    void marksWithinASentenceLeaveItsWords(String written, String read) {
        assertThat(texts(written.replace('~', '\n') + "\n")).containsExactly(read);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":===\nLamp:Oil\n\nStorm:thin, clear\n:===",
                "[format=\"dsv\",options=\"header\"]\n|===\nLamp:Oil\nStorm:thin, clear\n|===",
                ",===\nLamp,Oil\n\nStorm,\"thin, clear\"\n,===",
                "|===\n|Lamp|Oil\n\nifdef::winter[]\n|Storm|thin, clear\nendif::[]\n// checked in May\n|==="
            })
    void aTableMayPartItsValuesOtherwiseThanByBars(String table) {
        assertThat(texts(table + "\n"))
                .singleElement()
                .asString()
                .contains("Lamp: Storm; Oil: thin, clear")
                .doesNotContain("endif", "May");
    }
}
