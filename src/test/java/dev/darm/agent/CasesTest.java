package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CasesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Which port is used in production? | The API listens on port 80 in staging.         | true
            Which port is used in production? | The staging API listens on port 80.            | true
            Which port is used in production? | In staging and prod it listens on port 80.     | false
            Which port is used in production? | The API listens on api.example.dev:443.        | false
            Which port is used in production? | The dev team chose port 443.                   | false
            Does it run on Linux?             | It runs only on Windows.                       | false
            Which port is used?               | The API listens on port 80 in staging.         | false
            """)
    void aSentenceIsOnAnotherCaseWhereItNamesOneAndLeavesOursOpen(String question, String sentence, boolean differ) {
        assertThat(Cases.differ(question, sentence)).isEqualTo(differ);
    }
}
