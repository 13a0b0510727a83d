package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuationsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Do not run the pump without the sieve. This may damage the impeller.",
                "Keep the lid of the bin shut. Otherwise the fox gets in.",
                "The hose must be drained in autumn. Failure to do so voids the warranty.",
                "Never oil the belt. Doing so makes it slip.",
                "Rinse the filter each week. This prevents mould.",
                "The orchard group will meet in the barn. The first Monday in every month at 6:30 PM.",
                "The choir sings in the chapel. Every other Friday at 19:30."
            })
    void aReasonOrATimeIsOneClaimWithTheSentenceBefore(String both) {
        assertThat(ReadClaims.texts("note.md", "The hall is open. " + both + " The bar is closed."))
                .containsExactly("The hall is open.", both.replace(". ", "\u2024 "), "The bar is closed.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The trip was wet. Otherwise it was a fine week.",
                "If the light is green, you must wait. Otherwise the door opens.",
                "Use the side door. This can be found behind the bins.",
                "You should perhaps drain the hose. Otherwise it may burst.",
                "We came home late. Tuesday 4 May.",
                "We came home late. On Monday we slept.",
                "- [ ] Paint the shed. Ivo has moved to Celle."
            })
    void othersStayApart(String both) {
        assertThat(ReadClaims.texts("note.md", both)).hasSize(2);
    }

    @Test
    void aShortRemarkStaysWithItsTask() {
        assertThat(ReadClaims.texts("note.md", "- [x] Find a book for grandpa.\n  Try Treasure Island."))
                .containsExactly("Done: Find a book for grandpa\u2024 Try Treasure Island.");
    }

    @Test
    void theNextTaskIsNotDoneWithTheOneBefore() {
        assertThat(ReadClaims.texts("note.md", "- [x] Call the vet. Pay the bill in May."))
                .containsExactly("Done: Call the vet.", "Pay the bill in May.");
    }
}
