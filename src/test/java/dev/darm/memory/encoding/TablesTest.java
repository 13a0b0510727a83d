package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In whatever markup a table is written, each value stands under its own head. */
class TablesTest {

    static List<Arguments> oneTable() {
        return List.of(
                Arguments.of(
                        "a.md",
                        "| Lamp | Oil | Wick |\n|---+---+---|\n| Storm | none | none |\n| Table | olive | flat |\n| Hand | olive | round |"),
                Arguments.of("a.md", """
                        <table>
                        <tr><th>Lamp<th>Oil<th>Wick</tr>
                        <tr><td>Storm</td><td colspan="2">none</td></tr>
                        <tr><td>Table</td><td rowspan=2>olive</td><td>flat</td></tr>
                        <tr><td>Hand</td><td>round</td></tr>
                        </table>"""),
                Arguments.of(
                        "a.adoc",
                        "[options=\"header\"]\n|===\n|Lamp|Oil|Wick\n|Storm 2+|none\n|Table .2+|olive|flat\n|Hand|round\n|==="),
                Arguments.of(
                        "a.adoc",
                        "[%header,cols=\"1,2*\"]\n|===\n|Lamp\n|Oil\n|Wick\n|Storm|none|none\n|Table|olive|flat\n|Hand|olive|round\n|==="),
                Arguments.of("a.wiki", """
                        {| class="wikitable"
                        ! Lamp !! Oil !! Wick
                        |-
                        | [[Storm lamp|Storm]] || colspan="2" | none
                        |-
                        | Table
                        | rowspan="2" | olive
                        | flat
                        |-
                        | Hand || ''round''
                        |}"""),
                Arguments.of(
                        "a.org",
                        "#+OPTIONS: toc:nil\n|---|\n| Lamp | Oil | Wick |\n|---+---+---|\n| Storm | none | none |\n| Table | olive | flat |\n|---|\n| Hand | olive | round |"),
                Arguments.of(
                        "a.rst",
                        ".. csv-table:: Lamps\n   :header: \"Lamp\", \"Oil\", \"Wick\"\n\n   \"Storm\", none, none\n   Table, \"olive\", flat\n   Hand, olive, round"),
                Arguments.of("a.rst", """
                        .. list-table ::
                          :header-rows: 1

                          * - Lamp
                            - Oil
                            - Wick
                          * - Storm
                            - none
                            - none
                          * - Table
                            - olive
                            - flat
                          * - Hand
                            - olive
                            - round"""),
                Arguments.of(
                        "a.rst",
                        "======= ======= =====\nLamp\tOil\tWick\n======= ======= =====\nStorm\tnone\tnone\nTable\tolive\tflat\nHand\tolive\tround\n======= ======= ====="));
    }

    @ParameterizedTest
    @MethodSource
    void oneTable(String name, String text) {
        assertThat(texts(name, text))
                .containsExactly(
                        "Lamp: Storm; Oil: none; Wick: none",
                        "Lamp: Table; Oil: olive; Wick: flat",
                        "Lamp: Hand; Oil: olive; Wick: round");
    }

    static List<Arguments> withoutAHead() {
        return List.of(
                Arguments.of(
                        "a.md",
                        "<table>\n<tr><td>Car</td><td>&pound;15</td></tr>\n<tr><td>Bike</td><td>&pound;7</td></tr>\n</table>"),
                Arguments.of("a.wiki", "{|\n! Car\n| £15\n|-\n! Bike\n| £7\n|}"),
                Arguments.of("a.rst", ".. csv-table::\n\n   Car, £15\n   Bike, £7"));
    }

    @ParameterizedTest
    @MethodSource
    void withoutAHead(String name, String text) {
        assertThat(texts(name, text)).containsExactly("Car — £15", "Bike — £7");
    }

    @Test
    void aBarByItsNamePartsNoCells() {
        assertThat(texts("a.md", "| Key | Type | Default |\n|---|---|---|\n| size | int &vert; str | 5 |"))
                .containsExactly("Key: size; Type: int | str; Default: 5");
    }

    @Test
    void spansDoNotMakeASmallTableLarge() {
        TableGrid grid = new TableGrid();
        grid.add("lamp ".repeat(100), "100", "1000");
        long chars = 0;
        for (int row = 0; row < 1000; row++)
            chars += String.join("", grid.endRow()).length();

        assertThat(chars).isLessThan(10_000);
    }

    @Test
    void norDoCellsMoveWhereRowsAreLeftOut() {
        TableGrid grid = new TableGrid();
        grid.add("lamp ".repeat(100), "1", "40");
        for (int row = 0; row < 40; row++) {
            grid.add("S", "", "");

            assertThat(grid.endRow().indexOf("S")).isNotZero();
        }
    }
}
