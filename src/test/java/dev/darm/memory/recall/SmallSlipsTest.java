package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SmallSlipsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            how ofen does the pump run      | how often does the pump run
            whos the owner?                 | who is the owner?
            Wher is teh key?                | where is the key?
            whne deos the ferry leave?      | when does the ferry leave?
            how mnay boats sail withuot it? | how many boats sail without it?
            """)
    void aQuestionAsksWhatWasMeant(String typed, String meant) {
        assertThat(Question.of(typed).text()).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Where is the form?",
                "What is the dose?",
                "Who is Teh?",
                "Does it run on dos?",
                "What does `fomr` do?",
                "What is in /srv/teh?",
                "What is in the util package?",
                "Wen lives where?",
                "Wat"
            })
    void wordsNamesAndCodeStay(String question) {
        assertThat(Question.of(question).text()).isEqualTo(question);
    }
}
