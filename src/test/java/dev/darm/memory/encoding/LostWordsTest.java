package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Words that are no claim by themselves, and without which the claims beside them would mislead. */
class LostWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The shop opens on Sundays. Not anymore.    | The shop opens on Sundays\u2024 Not anymore.
        - The fair is planned for May. Cancelled.  | The fair is planned for May\u2024 Cancelled.
        May we borrow the trailer? Runa, no.       | May we borrow the trailer\uFF1F Runa, no.
        The shop opens on Sundays. Thanks!         | The shop opens on Sundays.
        The shop belongs to Dr. Halvik.            | The shop belongs to Dr. Halvik.
        """)
    void aWordOrTwoAtTheEndStayWithTheSentenceBefore(String text, String claim) {
        assertThat(ReadClaims.texts("a.txt", text)).containsExactly(claim);
        assertThat(ReadClaims.texts("a.md", text + "\n"))
                .singleElement()
                .asString()
                .endsWith(claim);
    }

    @Test
    void commandsKeepTheFewWordsAboveThem() {
        assertThat(ReadClaims.placed("a.md", """
                # Heron

                ```bash
                # Check status
                hutctl status 77

                # Start/stop
                hutctl start 77
                hutctl stop 77
                # reboot
                Rebooting now
                ```
                """))
                .containsExactly(
                        "4 [Heron › Check status] Heron / Check status: hutctl status 77",
                        "7 [Heron › Start/stop] Heron / Start/stop: hutctl start 77; hutctl stop 77");
    }

    @Test
    void aDashAmongTicksIsNoAndAmongOtherValuesNothing() {
        assertThat(ReadClaims.texts("a.md", """
                | Plan | Export | Seats |
                |---|---|---|
                | Basic | — | 3 |
                | Gold | ✓ | — |
                """))
                .satisfiesExactly(
                        basic -> assertThat(basic).endsWith("Plan: Basic; Export: no; Seats: 3"),
                        gold -> assertThat(gold).endsWith("Plan: Gold; Export: ✓"));
    }

    @Test
    void aListBelowAHeadingHasAlsoTheItemsThatPassForSentences() {
        assertThat(ReadClaims.placed("a.md", """
                # Pancakes

                ## Ingredients

                - Salt
                - 200 g flour
                - Milk
                """))
                .containsExactly(
                        "5 [Pancakes › Ingredients] Pancakes: Ingredients: Salt; 200 g flour; Milk",
                        "6 [Pancakes › Ingredients] Pancakes / Ingredients: 200 g flour");
    }

    @Test
    void aBoxWhoseBracketsAreEscapedIsNotTicked() {
        assertThat(ReadClaims.texts("a.md", "* \\[ \\] The roof is mended\n"))
                .singleElement()
                .asString()
                .endsWith("To do: The roof is mended");
    }
}
