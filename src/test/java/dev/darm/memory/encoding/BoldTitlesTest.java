package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines in bold print that head a paragraph, and those that say something themselves. */
class BoldTitlesTest {

    @ParameterizedTest
    @ValueSource(strings = {"Roof", "Budget 2026", "Tournoi de la saison 2026-27"})
    void aTitleHeadsItsParagraphAndIsNoClaim(String title) {
        assertThat(placed("a.md", "## Other\n\n**" + title + "**\n\nOlga will ask for offers.\n\nWe closed at nine.\n"))
                .containsExactly("5 [Other › " + title + "] Olga will ask for offers.", "7 [Other] We closed at nine.");
    }

    @Test
    void amongSeveralNoneIsAClaim() {
        assertThat(texts("a.md", """
                **Besoins**

                - Il faut deux filets neufs.

                **Plans for the season 2026**

                Olga will ask for offers.

                **Roof**

                Piet has a ladder.
                """))
                .containsExactly(
                        "Besoins: Il faut deux filets neufs.", "Olga will ask for offers.", "Piet has a ladder.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dogs stay outside",
                "Entry 5 euros",
                "Founded in 1998",
                "Tower built 1975",
                "Gate code 2019",
                "Port 2049",
                "Bitte die Tür immer abschließen",
                "La piscine ferme pendant les vacances",
                "Next concert March 2027",
                "Le local est sous la mairie"
            })
    void whatSaysSomethingStaysAClaim(String words) {
        assertThat(texts("a.md", "## Other\n\n**" + words + "**\n\nOlga will tell all.\n"))
                .anyMatch(claim -> claim.endsWith(words));
    }

    @Test
    void theLineBelowTheTitleOfADocumentStillSaysWhatThatIs() {
        assertThat(texts("a.md", "# wick\n\n**Tiny library for old lanterns**\n\nIt has no needs.\n"))
                .contains("wick: Tiny library for old lanterns");
    }
}
