package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {

    @ParameterizedTest
    @CsvSource({
        "Wann findet das Sommerfest des Vereins statt?, Wo findet das Sommerfest des Vereins statt?",
        "\u00BFA qui\u00E9n llama el tesorero?, \u00BFQui\u00E9n llama a el tesorero?",
        "Was steht vor dem Sommerfest an?, Was steht nach dem Sommerfest an?",
        "Wie lange l\u00E4uft die Pumpe?, Wie l\u00E4uft die Pumpe?",
        "Combien de temps tourne la pompe?, Combien de fois tourne la pompe?",
        "Quand a lieu la f\u00EAte du club?, O\u00F9 a lieu la f\u00EAte du club?",
        "\u00BFCu\u00E1ndo es la fiesta del club?, \u00BFD\u00F3nde es la fiesta del club?"
    })
    void theAnswerToOneQuestionWordIsNoneToAnother(String taught, String other) {
        ClaimTerms answer = ClaimTerms.of(Claim.of("12. Juni"), "");

        assertThat(Question.of(taught).coveredBy(Question.of(taught), answer)).isTrue();
        assertThat(Question.of(other).coveredBy(Question.of(taught), answer)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "Wie lange h\u00E4lt der Akku?, h\u00E4lt Akku",
        "Pour combien de temps les membres sont-ils \u00E9lus ?, membres \u00E9lus",
        "\u00BFCu\u00E1ntos huevos lleva la tortilla?, huevos tortilla",
        "Quel temps fait-il sur la c\u00F4te ?, temps c\u00F4te",
        "Wer liest meinen Antrag?, liest Antrag",
        "Wie lange?, lange"
    })
    void aTurnOfPhraseThatOnlyAsksIsNotLookedFor(String question, String words) {
        assertThat(String.join(" ", Question.of(question).words().values())).isEqualTo(words);
    }

    @Test
    void wordsThatAreNotLookedForStillTellTwoQuestionsApart() {
        Question coming = Question.of("Wann kommen die Gäste?");
        Question going = Question.of("Wann gehen die Gäste?");

        assertThat(coming.terms()).isEqualTo(going.terms());
        assertThat(coming.turns()).isNotEqualTo(going.turns());
    }
}
