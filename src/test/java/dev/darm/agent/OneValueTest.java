package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a later sentence takes the place of an earlier one, or both are true. */
class OneValueTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "The spare key hangs in the hall. | The spare key hangs in the shed.",
                "Orla takes her tea without sugar. | Orla takes her tea with sugar.",
                "Sven trinkt Tee mit Honig. | Sven trinkt Tee ohne Honig.",
                "A booking needs at most 10 people. | A booking needs at least 10 people.",
                "Tamsin has 2 sons. | Tamsin has 1 son.",
                "Kite has 1 TB of disk. | Kite has 500 GB of disk.",
                "The backup needs 2 hours. | The backup needs 40 minutes.",
                "The archive has 12 TB. | The archive has 8 TB.",
                "My favourite soup is leek soup. | My favourite soup is goulash.",
                "The office plant is called Olga. | The office plant is called Bert.",
                "The shop database runs on host omega. | The shop database runs on host delta.",
                "Choir practice starts at 8 pm. | Choir practice starts at 7 pm.",
                "We no longer meet in the barn but in the school. | We meet in the barn.",
                "Der Schlüssel liegt im Flur. | Der Schlüssel liegt im Keller."
            })
    void aThingHasOneOfThese(String later, String earlier) {
        assertThat(OneValue.replaces(later, earlier)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Jonas is allergic to wasps. | Jonas is allergic to shellfish.",
                "Orla takes her tea without sugar. | Orla takes her tea with milk.",
                "Orla ordered tea without sugar. | Orla ordered tea with sugar.",
                "The hotel has rooms without a balcony. | The hotel has rooms with a balcony.",
                "The lamp works without a battery. | The lamp works with a battery.",
                "A booking needs at most 10 people. | A booking needs at least 2 people.",
                "Mara has a brother called Till. | Mara has a brother called Finn.",
                "Server kestrel hosts the wiki. | Server kestrel hosts the mail.",
                "Tamsin has 3 daughters. | Tamsin has 2 sons.",
                "Yorik now owns 5 guitars. | Yorik owns 2 bikes.",
                "Kite has 500 GB of disk. | Kite has 16 GB of RAM.",
                "Lea speaks Danish. | Lea speaks Dutch.",
                "We paid the roofer 900 euros. | We paid the roofer 400 euros.",
                "The ferry carries bikes and prams. | The ferry carries bikes."
            })
    void ofTheseThereMayBeSeveral(String later, String earlier) {
        assertThat(OneValue.replaces(later, earlier)).isFalse();
    }

    @Test
    void aGuessTakesNobodysRole() {
        assertThat(OneValue.replaces("Emily is the treasurer.", "Ida is the treasurer."))
                .isTrue();
        for (String guess : List.of("Maybe", "Apparently", "Formerly", "Probably"))
            assertThat(OneValue.replaces(guess + " Omar is the treasurer.", "Ida is the treasurer."))
                    .isFalse();
    }
}
