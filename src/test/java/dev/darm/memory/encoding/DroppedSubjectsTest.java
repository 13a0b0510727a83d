package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DroppedSubjectsTest {

    @Test
    void eachSentenceWithoutASubjectGetsThatOfItsItem() {
        String tools = """
                # Tools

                - Plate press. It stands in the cellar. Costs 5 euros an hour.
                - The kiln is a Rohde TE. Needs a key from Una.
                  Costs 3 euros a firing.
                - 3D scanner: Revo Mini. Free to use. Spray costs 4 euros a can. Takes a day to dry.
                """;

        assertThat(ReadClaims.texts("tools.md", tools))
                .contains(
                        "Tools: Plate press: Costs 5 euros an hour.",
                        "Tools: The kiln: Needs a key from Una.",
                        "Tools: The kiln: Costs 3 euros a firing.",
                        "3D scanner: Free to use.",
                        "Spray costs 4 euros a can.",
                        "Spray: Takes a day to dry.");
    }

    /** Else the first two would be one claim and its denial. */
    @Test
    void anItemThatBeginsWithItsVerbIsOnTheItemAbove() {
        String cards = """
                # Cards

                - **Guest**
                  - is not counted among the members of the club
                  - needs a member who signs for the visit
                  - the warden keeps the list of all guests
                - **Patron**
                  - is counted among the members of the club
                  - has a locker of its own in the boathouse
                """;

        assertThat(ReadClaims.texts("cards.md", cards))
                .contains(
                        "Cards / Guest: is not counted among the members of the club",
                        "Cards / Guest: needs a member who signs for the visit",
                        "the warden keeps the list of all guests",
                        "Cards / Patron: is counted among the members of the club",
                        "Cards / Patron: has a locker of its own in the boathouse");
    }

    @Test
    void aNameReachesBeyondTheSecondSentenceOfAShortParagraph() {
        assertThat(ReadClaims.texts("note.md", "Una Roche is our vet. Lives in Visby. Speaks Danish and Polish."))
                .containsExactly(
                        "Una Roche is our vet.", "Una Roche: Lives in Visby.", "Una Roche: Speaks Danish and Polish.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- The weather is fine. Was out with Ivo all day.",
                "- The roof is leaking. Must call the roofer.",
                "- The roof is leaking. Costs of repair are high.",
                "- The roof is leaking. Seems to be the gutter.",
                "- The roof is leaking. Is the ladder here? Needs a look.",
                "- The problem is the pump. Needs a new seal.",
                "- The shed is red. We keep petrol there. Costs 2 euros a litre.",
                "- The shed has a mower. Runs on petrol.",
                "- Usually takes two hours. Costs 2 euros. Needs a key.",
                "- Ivo: The saw is blunt. Needs a new blade.",
                "- Note: a blunt saw. Needs a new blade.",
                "- The hall is closed. Works on the roof will begin in May."
            })
    void noneIsGivenWhereItMayBeAnother(String item) {
        assertThat(ReadClaims.texts("note.md", item).getLast()).doesNotContain(": ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- The key is in the red van. Runs on diesel.",
                "- Una Roche owns the grey horse. Eats hay only. Weighs 500 kg.",
                "- Mila likes the Thai place. Opens at five. Closed on Mondays.",
                "- Our landlord is looking for a tenant. Must be employed and quiet.",
                "- The boiler needs servicing. Costs 90 euros.",
                "- The guest is the owner of the grey horse. Eats hay only.",
                "- The concert is a benefit. Seats cost 20 euros.",
                "- Ivo - new drill. Weighs 2 kg."
            })
    void noneIsGivenWhereTheItemNamesASecondThing(String item) {
        assertThat(ReadClaims.texts("note.md", item).getLast()).doesNotContain(": ");
    }
}
