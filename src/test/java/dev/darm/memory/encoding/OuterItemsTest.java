package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The beginning of an item reaches the words that depend on it, and no others. */
class OuterItemsTest {

    @Test
    void aLongItemStillLeadsInWhatItForbids() {
        assertThat(ReadClaims.placed("a.md", """
                        # Camp

                        - The kitchen is open to all guests from seven in the morning
                          until late. Guests must never:
                          - Leave the gas on overnight
                          - Use the big oven
                        - The showers close at ten.
                        """))
                .containsExactly(
                        "3 [Camp] The kitchen is open to all guests from seven in the morning until late.",
                        "4 [Camp] Guests must never: Leave the gas on overnight; Use the big oven",
                        "7 [Camp] The showers close at ten.");
    }

    @Test
    void theNameOfAnItemStandsBeforeEachOfItsSentencesThatLacksIt() {
        assertThat(ReadClaims.texts("a.md", """
                        - **Lava Field:** The plain is full of moss.  Parking costs 5 euros. The lava
                          field closes at dusk. Dogs are not allowed.
                        - Common Myth: The road is narrow. Buses take it daily.
                        """))
                .containsExactly(
                        "Lava Field: The plain is full of moss.",
                        "Lava Field: Parking costs 5 euros.",
                        "The lava field closes at dusk.",
                        "Lava Field: Dogs are not allowed.",
                        "Common Myth: The road is narrow.",
                        "Buses take it daily.");
    }

    @Test
    void aReplyKeepsItsQuestion() {
        assertThat(ReadClaims.texts("a.md", "- Is the dog allowed? No, the landlord forbids it.\n"))
                .containsExactly("Is the dog allowed\uFF1F No, the landlord forbids it.");
    }

    @Test
    void aQuestionAmongItemsHeadsNoneOfThem() {
        String text = "# Site\n\n1. Do we need a landing page?\n2. The logo is ready.\n\n"
                + "## Fees\n\nWho pays the rent?\n\nThe club pays it.\n\nWho keeps the keys?\n\nIvo keeps them.\n";

        assertThat(ReadClaims.placed("a.md", text)).contains("4 [Site] The logo is ready.");
    }

    @Test
    void wrappedProseGetsNoFullStopAtTheEndOfALine() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "We agreed that the club will never pay\nMiller for the roof. We don't have much else planned\n"))
                .startsWith("We agreed that the club will never pay Miller for the roof.");
    }

    @Test
    void listsOfFrontMatterKeepAllTheirItems() {
        assertThat(ReadClaims.texts("a.md", """
                        ---
                        title: Plait
                        ingredients:
                        - 500g flour

                        - 2 eggs
                        directions:
                        - Bake the dough for 25 minutes.
                        - "For the icing: stir the sugar into the juice."
                        ---
                        """))
                .containsExactly(
                        "Plait: ingredients: 500g flour, 2 eggs",
                        "Plait: directions: Bake the dough for 25 minutes.",
                        "Plait: directions: For the icing: stir the sugar into the juice.");
    }

    @Test
    void aLeadInHeadsStepsOfWhichOneHasItems() {
        assertThat(ReadClaims.placed("a.md", """
                        Tasks of the manager:

                        1. Add the newcomer to the mailing list.
                        2. Show these things:
                           - the kitchen
                           - the safe
                        """))
                .contains("3 [Tasks of the manager] Add the newcomer to the mailing list.");
    }
}
