package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rows have a name in one piece and a size in words; columns in a fence need no rule. */
class PlainColumnsTest {

    @Test
    void aNameInTwoColumnsIsOne() {
        assertThat(texts(
                        "club.csv",
                        "Firstname,Lastname,Phone,Contact\nNora,Quill,0770 05,Ivan Quill\n,Vos,0770 06,Piet\n"))
                .containsExactly(
                        "Name: Nora Quill; Phone: 0770 05; Contact: Ivan Quill",
                        "Name: Vos; Phone: 0770 06; Contact: Piet");
    }

    @Test
    void alsoInMarkdownAndWithTheLastNameFirst() {
        assertThat(texts(
                        "club.md",
                        "| Surname | First name | Team |\n|---|---|---|\n| Quill | Nora | Otters |\n| Vos | Piet |\n"))
                .contains("Name: Nora Quill; Team: Otters");
    }

    @Test
    void aWholeNameBesideBothLeavesThemApart() {
        assertThat(texts("club.csv", "Name,First name,Last name\nNora Quill,Nora,Quill\n"))
                .containsExactly("Name: Nora Quill; First name: Nora; Last name: Quill");
    }

    @Test
    void aSizeHasItsWordAndOtherLettersDoNot() {
        assertThat(texts("kit.csv", "Item,Size,Shelf\nVest,L,M\nBuff,one size,S\n"))
                .containsExactly("Item: Vest; Size: L (large); Shelf: M", "Item: Buff; Size: one size; Shelf: S");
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

    @Test
    void commandsInPipesAreNone() {
        assertThat(texts("count.md", "```\ncat a | sort | wc\ncat b | uniq | wc\ncat c | tail | wc\n```\n"))
                .noneMatch(claim -> claim.contains("sort: uniq"));
    }
}
