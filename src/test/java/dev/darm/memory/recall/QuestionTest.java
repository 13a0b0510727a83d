package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {

    @ParameterizedTest
    @CsvSource({
        "Wann findet das Sommerfest des Vereins statt?, Wo findet das Sommerfest des Vereins statt?",
        "Was steht vor dem Sommerfest an?, Was steht nach dem Sommerfest an?",
        "Quand a lieu la f\u00EAte du club?, O\u00F9 a lieu la f\u00EAte du club?",
        "\u00BFCu\u00E1ndo es la fiesta del club?, \u00BFD\u00F3nde es la fiesta del club?"
    })
    void theAnswerToOneQuestionWordIsNoneToAnother(String taught, String other) {
        ClaimTerms answer = ClaimTerms.of(Claim.of("12. Juni"), "");

        assertThat(Question.of(taught).coveredBy(Question.of(taught), answer)).isTrue();
        assertThat(Question.of(other).coveredBy(Question.of(taught), answer)).isFalse();
    }
}
