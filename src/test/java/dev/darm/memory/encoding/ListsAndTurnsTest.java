package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No claim says less than its source in a way that makes it false: half a list, half a number, or an "I" without a name. */
class ListsAndTurnsTest {

    @ParameterizedTest
    @ValueSource(strings = {"mower.md", "mower.txt"})
    void aLeadInIsCompletedByAllOfItsItems(String name) {
        assertThat(ReadClaims.texts(name, """
                To clean the mower:

                1. Pull the spark plug lead. Wait a minute.
                2. Turn the blade by hand
                """))
                .containsExactly(
                        "To clean the mower: Pull the spark plug lead\u2024 Wait a minute; Turn the blade by hand.");
    }

    @Test
    void aListThatIsTooLongForOneClaimShowsWhereItemsAreLeftOut() {
        String far = "The hose must be long enough to reach the " + "very ".repeat(80) + "last bed.";

        assertThat(ReadClaims.placed("a.md", "To water the garden:\n\n- " + far + "\n- Open the tap\n"))
                .containsExactlyInAnyOrder(
                        "3 [To water the garden] " + far,
                        "1 [To water the garden] To water the garden: … Open the tap");
    }

    @Test
    void aLabelWithinAListDoesNotTakeTheItemsBehindItsOwn() {
        assertThat(ReadClaims.texts("Agenda.md", """
                - Roof repair
                    - Offers:
                        - Hansen
                - Coffee break
                - Closing words
                """))
                .containsExactlyInAnyOrder(
                        "Agenda / Roof repair / Offers: Hansen", "Agenda: Coffee break; Closing words");
    }

    @Test
    void whoSpeaksInMinutesIsNamedWhereASentenceNeedsIt() {
        assertThat(ReadClaims.texts("a.md", """
                - Ines: Do we have quotes? The roof costs 9000 euros.
                - Olaf: I like the plan. The gutter is fine. I will phone the roofer.
                """))
                .containsExactly(
                        "Ines: The roof costs 9000 euros.",
                        "Olaf: I like the plan.",
                        "The gutter is fine.",
                        "Olaf: I will phone the roofer.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.md   | The rent is $25<sup>1</sup> a month.             | The rent is $25¹ a month.
            a.md   | The hose bears 6 bar<sup>see note</sup> at most. | The hose bears 6 bar see note at most.
            a.md   | We meet on the 3<sup>rd</sup> floor.             | We meet on the 3rd floor.
            a.md   | The ![mark](m.svg){width=20} is on the pump.     | The mark is on the pump.
            a.md   | Das Lager liegt in der Hauptstr. 3 in Aalen.     | Das Lager liegt in der Hauptstr\u2024 3 in Aalen.
            a.md   | The lift takes max. 8 people.                    | The lift takes max\u2024 8 people.
            a.md   | Das Dach kostet 2 Mio. Euro inkl. Steuern.       | Das Dach kostet 2 Mio\u2024 Euro inkl\u2024 Steuern.
            a.md   | **Decision:**~~Not approved                      | Decision: Not approved
            a.md   | **Berth**~2 boats share one mooring              | Berth: 2 boats share one mooring
            NAS.md | - cheap disks                                    | NAS: cheap disks
            a.md   | % Garden rules~~- no dogs                        | Garden rules: no dogs
            """)
    void nothingIsCutOffOrGluedOn(String name, String lines, String claim) {
        assertThat(ReadClaims.texts(name, lines.replace('~', '\n'))).containsExactly(claim);
    }
}
