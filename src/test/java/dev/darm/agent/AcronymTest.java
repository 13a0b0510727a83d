package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcronymTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What does RCD stand for?             | RCD = "residual current device"                    | true
            What is RCD short for?               | Test the residual-current device (RCD) each month. | true
            What is RCD?                         | RCD stands for Residual Current Device.            | true
            What does LCV mean in the log?       | LCV: low-side cutoff voltage                       | true
            What does SOC stand for?             | The SOC (state of charge) is shown.                | true
            What does BMF stand for?             | BMF (Bureau of Mines and Forests) wrote to us.     | true
            Wofür steht TÜV?                     | Der Technische Überwachungs-Verein (TÜV) prüft.    | true
            What is AC?                          | The AC is always cold.                             | false
            What does RCD stand for?             | Red cables dangle above the RCD.                   | false
            What does RCD stand for?             | The RCD (replaced in May) hangs in the hall.       | false
            What does RCD stand for?             | The ERCD (residual current device) is new.         | false
            """)
    void itsLongFormStandsRightBesideIt(String question, String claim, boolean told) {
        assertThat(Acronym.askedBy(question).orElseThrow().isSpeltOutIn(claim)).isEqualTo(told);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"What does the RCD cost?", "What is RCD testing?", "Where is the RCD?", "What does Ada mean?"})
    void otherQuestionsAskForNone(String question) {
        assertThat(Acronym.askedBy(question)).isEmpty();
    }
}
