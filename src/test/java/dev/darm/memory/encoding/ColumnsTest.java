package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows have their size in words; columns in a fence need no rule. */
class ColumnsTest {

    @Test
    void aSizeHasItsWordAndOtherLettersDoNot() {
        assertThat(texts("kit.csv", "Item,Size,Shelf\nVest,L,M\nBuff,one size,S\n"))
                .containsExactly("Item: Vest; Size: L (large); Shelf: M", "Item: Buff; Size: one size; Shelf: S");
    }

    @Test
    void alsoInMarkdown() {
        assertThat(texts("kit.md", "| Item | Size |\n|---|---|\n| Vest | M |\n| Hoodie | XL |\n"))
                .contains("Item: Vest; Size: M (medium)", "Item: Hoodie; Size: XL");
    }

    @Test
    void barsBelowEachOtherInAFenceAreATable() {
        assertThat(texts("organs.md", """
                The two differ:

                ```
                Part   | Alto | Tenor
                Voices | 8    | 10
                Pedals | 2    | 3
                ```
                """))
                .contains("Part: Voices; Alto: 8; Tenor: 10", "Part: Pedals; Alto: 2; Tenor: 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cat a | sort | wc\ncat b | uniq | wc\ncat c | tail | wc",
                "Anna | Monday  | Kitchen\nPiet | Tuesday | Garden\nRosa | Friday  | Cellar"
            })
    void commandsInPipesAndRowsWithoutAHeadStayAsTheyAre(String lines) {
        assertThat(ReadClaims.reading("a.md", "```\n" + lines + "\n```\n").toString())
                .contains(lines);
    }
}
