package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReversalTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Which server replicates to Heron?   | Heron replicates to Ibis.                  | true
            Which server replicates from Heron? | Heron replicates to Ibis.                  | false
            Which team manages Apollo?          | Apollo manages the project Borage.         | true
            Which team manages Apollo?          | Apollo manager: Tilda Berg                 | false
            Which server does Ibis back up?     | The server Ibis is backed up by Heron.     | false
            Which server does Ibis back up?     | The server Heron backs up the server Ibis. | true
            """)
    void twoNamesAreTurnedRoundOnlyByTheSameVerb(String question, String claim, boolean reversed) {
        assertThat(Reversal.is(question, claim)).isEqualTo(reversed);
    }
}
