package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Motions that are put as questions; for the others see {@link JoinedSentencesTest}. */
class MotionsTest {

    @ParameterizedTest
    @ValueSource(strings = {" ", "\n", "\n\n"})
    void aQuestionIsOneClaimWithItsResult(String gap) {
        for (String question : new String[] {"Should the fee be raised to 70 euros", "Motion: Do we move to Celle"})
            for (String result : new String[] {
                "Rejected, 3 to 9.",
                "Vote: passed 7 to 1.",
                "Result: the motion passed.",
                "The motion failed by one vote."
            })
                assertThat(ReadClaims.texts("note.md", question + "?" + gap + result))
                        .containsExactly(question + "\uFF1F " + result);
    }

    @Test
    void whoSecondedMayStandBetweenThem() {
        assertThat(ReadClaims.texts("note.md", "Shall we sell the boat? Seconded by Una. Carried with two against."))
                .containsExactly("Shall we sell the boat\uFF1F Seconded by Una\u2024 Carried with two against.");
    }

    @Test
    void whatFollowsAResultKeepsItsLine() {
        String minutes = """
                - Shall we sell the old boat?
                  - Rejected, 3 to 9.
                - The bar opens at six.

                Motion: The club buys a second kiln.

                Result: rejected, 2 to 9.
                Ivo will look for a used one.
                """;

        assertThat(ReadClaims.placed("note.md", minutes))
                .containsExactly(
                        "1 [] Shall we sell the old boat\uFF1F Rejected, 3 to 9.",
                        "3 [] The bar opens at six.",
                        "5 [] Motion: The club buys a second kiln\u2024 Result: rejected, 2 to 9.",
                        "8 [] Ivo will look for a used one.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Shall we sell the old boat? Carried the oars to the shed.",
                "Shall we sell the old boat?\n\nThe budget was approved.",
                "Shall we sell the old boat?\n\nApproved by the board: a new flag.",
                "Shall we sell the old boat?\n\n# Budget\n\nRejected, 3 to 9.",
                "- Shall we sell the old boat?\n- Rejected: a new flag.",
                "  - Shall we sell the old boat?\n  - The proposal was rejected to buy a flag.",
                "Shall we sell the old boat?\n\nThe motion passed in May on the flag is void.",
            })
    void aQuestionWithoutItsResultIsNotLearned(String minutes) {
        assertThat(ReadClaims.texts("note.md", minutes)).noneMatch(claim -> claim.contains("boat"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Shall we sell the boat?\nApproved unanimously the minutes of March.",
                "Shall we sell the boat?\n\nApproved: 3 votes for the new roof.",
                "Shall we sell the boat?\nResult: the budget for the roof was approved.",
                "Motion: Sell the boat.\nDecision: new flag approved.",
                "Motion: Sell the boat. Una seconded an amendment to keep it. Approved, 7 to 2.",
                "Rejected, 1 to 9.\nMotion: Sell the boat.\n\nApproved, 8 to 2.\nMotion: Buy a kiln."
            })
    void theResultOfAnotherMatterIsNotThatOfTheMotion(String minutes) {
        assertThat(ReadClaims.texts("note.txt", minutes)).noneMatch(claim -> claim.matches("(?i).*boat.*approved.*"));
    }
}
