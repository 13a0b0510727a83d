package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Home / Shop: To do: Pay the rent | Home \u203A Shop | Pay the rent
        Errands: Done: Pay the rent | Errands | Pay the rent
        Kettle: Login: keeperfox | Kettle | Login: keeperfox
        Room 1: two beds | Rooms 2021 | Room 1: two beds
        """)
    void onlyHeadingsAndBoxesAreNoWordsOfTheAuthor(String claim, String heading, String own) {
        assertThat(OwnWords.id(Claim.of(claim), heading))
                .isEqualTo(Claim.of(own).id());
    }
}
