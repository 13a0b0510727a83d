package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Words that are no claim by themselves, and without which the claims beside them would mislead. */
class LostWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The shop opens on Sundays. Not anymore.    | The shop opens on Sundays\u2024 Not anymore.
        - The fair is planned for May. Cancelled.  | The fair is planned for May\u2024 Cancelled.
        May we borrow the trailer? Runa, no.       | May we borrow the trailer\uFF1F Runa, no.
        The shop opens on Sundays. Thanks!         | The shop opens on Sundays.
        The shop belongs to Dr. Halvik.            | The shop belongs to Dr. Halvik.
        """)
    void aWordOrTwoAtTheEndStayWithTheSentenceBefore(String text, String claim) {
        assertThat(ReadClaims.texts("a.txt", text)).containsExactly(claim);
        assertThat(ReadClaims.texts("a.md", text + "\n"))
                .singleElement()
                .asString()
                .endsWith(claim);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The sauna is open on Sundays.           | (cancelled)
        The choir goes to Celle on 9 August.    | (postponed to 16 August)
        The locksmith can be reached at 555 77. | No longer valid.
        The piano tuner comes on 4 April.       | Update: 11 April.
        The fair is planned for May.            | Cancelled due to rain.
        The fee is 12 euros.                    | Correction: 12.50 euros
        Das Fest ist am Samstag.                | (fällt aus)
        Le cours a lieu le mardi.               | Annulé pour cause de neige.
        """)
    void aRemarkThatTakesASentenceBackStaysWithIt(String sentence, String remark) {
        for (String file : new String[] {"a.txt", "a.md"})
            assertThat(ReadClaims.texts(file, sentence + " " + remark + "\n"))
                    .singleElement()
                    .asString()
                    .contains(sentence.substring(0, sentence.length() - 1) + "\u2024 " + remark);
    }

    @ParameterizedTest
    @CsvSource({
        "The shop opens on Sundays. Update the sign in March.",
        "The shop opens on Sundays. Expired vouchers are not taken.",
        "The shop opens on Sundays. Cancelled orders are paid back.",
        "The shop opens on Sundays. Cancelled on-site orders are paid back.",
        "The shop opens on Sundays. No longer than ten minutes are allowed.",
        "The shop opens on Sundays. Nicht mehr als zehn Gäste sind erlaubt.",
        "The shop opens on Sundays. Update: the gate has code 5200.",
        "The shop opens on Sundays. Update:"
    })
    void aSentenceThatOnlyBeginsLikeOneStandsByItself(String text) {
        assertThat(ReadClaims.texts("a.md", text + "\n")).contains("The shop opens on Sundays.");
    }

    @Test
    void commandsKeepTheFewWordsAboveThem() {
        assertThat(ReadClaims.placed("a.md", """
                # Heron

                ```bash
                # Check status
                hutctl status 77

                # Start/stop
                hutctl start 77
                hutctl stop 77
                # reboot
                Rebooting now
                ```
                """))
                .containsExactly(
                        "11 [Heron] Heron: Rebooting now \u2026",
                        "4 [Heron › Check status] Heron / Check status: hutctl status 77",
                        "7 [Heron › Start/stop] Heron / Start/stop: hutctl start 77; hutctl stop 77");
    }

    @Test
    void aDashAmongTicksIsNoAndAmongOtherValuesNothing() {
        assertThat(ReadClaims.texts("a.md", """
                | Plan | Export | Seats |
                |---|---|---|
                | Basic | — | 3 |
                | Gold | ✓ | — |
                """))
                .satisfiesExactly(
                        basic -> assertThat(basic).endsWith("Plan: Basic; Export: no; Seats: 3"),
                        gold -> assertThat(gold).endsWith("Plan: Gold; Export: ✓"));
    }

    @Test
    void aListBelowAHeadingHasAlsoTheItemsThatPassForSentences() {
        assertThat(ReadClaims.placed("a.md", """
                # Pancakes

                ## Ingredients

                - Salt
                - 200 g flour
                - Milk
                """))
                .containsExactly(
                        "5 [Pancakes › Ingredients] Pancakes: Ingredients: Salt; 200 g flour; Milk",
                        "6 [Pancakes › Ingredients] Pancakes / Ingredients: 200 g flour");
    }

    @Test
    void aBoxWhoseBracketsAreEscapedIsNotTicked() {
        assertThat(ReadClaims.texts("a.md", "* \\[ \\] The roof is mended\n"))
                .singleElement()
                .asString()
                .endsWith("To do: The roof is mended");
    }

    @Test
    void theResultOfAVoteOfficersAndAnAddressInAFenceAreKept() {
        assertThat(ReadClaims.texts("a.md", """
                # Club

                ## Motion to sell the canoe

                Motion fails.

                ## Board

                Nora Quill, Treasurer

                Ed Voss, Secretary

                ## Forum

                ```
                http://10.0.0.9:8123
                ```
                """))
                .containsExactly(
                        "Club / Motion to sell the canoe: Result: Motion fails.",
                        "Club / Board: Nora Quill, Treasurer; Ed Voss, Secretary",
                        "Club / Forum: `http://10.0.0.9:8123`");
    }

    @Test
    void aDefaultInBracketsStaysWithItsOption() {
        assertThat(ReadClaims.texts("a.md", "- `PACK`: choose a packing algorithm. (default is `zstd`).\n"))
                .containsExactly("`PACK`: choose a packing algorithm\u2024 (default is `zstd`).");
    }

    @Test
    void aWikiKeepsItsQuotationsItsPastedTablesAndItsCaptions() {
        assertThat(ReadClaims.texts("a.wiki", """
                <pre>
                I propose that we allocate 90 euros
                to the snack shelf.
                </pre>

                 <nowiki>
                Bit\tWood\tSteel
                3\t3000\t
                6\t\t900
                </nowiki>

                {| class="wikitable"
                |+ Officers of the season
                |-
                ! Role !! Name
                |-
                | Bosun || Ida Marsh
                |}
                """))
                .containsExactly(
                        "I propose that we allocate 90 euros to the snack shelf.",
                        "Bit: 3; Wood: 3000",
                        "Bit: 6; Steel: 900",
                        "Officers of the season: Role: Bosun; Name: Ida Marsh");
    }

    @Test
    void whoJoinsAChatIsNoPartOfTheMessageBefore() {
        assertThat(ReadClaims.texts("a.txt", """
                [2026-03-02 11:00:33] <ann> the projector is in locker 4
                [2026-03-02 11:00:47] \u2192 bob joined (~b@host.example)
                [2026-03-02 11:01:02] <cy> the tripod is under the stairs
                """))
                .containsExactly("ann: the projector is in locker 4", "cy: the tripod is under the stairs");
    }

    @Test
    void noneOfTheseLosesWhatStandsBeforeIt() {
        assertThat(ReadClaims.texts("a.wiki", "If you see this:\n<pre>\nThe server is down for maintenance.\n</pre>\n"))
                .containsExactly("If you see this: The server is down for maintenance.");
        assertThat(ReadClaims.texts("a.md", "Absent:\n\nNora Quill, Treasurer\n\nEd Voss, Secretary\n"))
                .containsExactly("Absent: Nora Quill, Treasurer", "Absent: Ed Voss, Secretary");
        assertThat(ReadClaims.texts(
                        "a.md", "## Forum\n\nThe old address no longer works.\n\n```\nhttp://old.example\n```\n"))
                .containsExactly("The old address no longer works.");
    }

    /** A tilde ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        The dentist is at 210 N. Maple Street in Dover.                          | 210 N\u2024 Maple Street
        The lamp draws 5 W. The kettle draws more.                               | draws 5 W.
        There is a vet in Marlow, on Route 12. (555-201-7788). It opens at nine. | Route 12\u2024 (555-201-7788)
        - Daily limit is what a driver can spend in a day. Ours is $150.         | in a day\u2024 Ours is $150.
        To restart the kiosk, use~~`kioskctl reboot`                             | use `kioskctl reboot`
        Mail these details to Olga at the depot.~- Date:~- Supplier:~- Amount:   | depot: Date; Supplier; Amount
        - Ada proposed a new boiler. Not approved                                | boiler\u2024 Not approved
        Cy moved to sell the van. Motion failed                                  | van\u2024 Motion failed
        Our address:~~    12 Mill Road~    3rd floor~    Brook House~    Leeds, LS1 4AB | 12 Mill Road; 3rd floor; Brook House; Leeds
        Minutes.~~## Present~~Anna Berg~Otto Kern                                | Anna Berg; Otto Kern
        - Stoves will be emptied of ash 5 times a year:~  - notices will be posted two days before | 5 times a year: \u2026
        - Nora will draft a memo for the town council on the youth choir, and a request for the county arts office~  - Cancelled, not needed | arts office\u2024 Cancelled, not needed
        """)
    void whatBelongsTogetherIsOneClaim(String text, String words) {
        assertThat(ReadClaims.texts("a.md", "# Notes\n\n" + text.replace('~', '\n') + "\n"))
                .anyMatch(claim -> claim.contains(words));
    }

    @Test
    void itemsStandUnderTheNameBeforeADashAndUnderAnItemThatIsAClaimItself() {
        assertThat(ReadClaims.placed("a.md", """
                # Permits

                Diving Permit - only needed for divers.
                * a medical exam is required

                ## Sauna

                * Stoves will be emptied of ash 5 times a year:
                  * notices will be posted two days before
                """))
                .contains(
                        "4 [Permits › Diving Permit] a medical exam is required",
                        "9 [Permits › Sauna › Stoves will be emptied of ash 5 times a year] notices will be posted two days before");
    }

    @Test
    void aLogOfHexChatIsMessagesWithTheirDaysAlsoBeyondNewYear() {
        assertThat(ReadClaims.placed("club.log", """
                **** BEGIN LOGGING AT Wed Dec 31 23:50:00 2025

                Dec 31 23:50:00 *\tNow talking on #club
                Dec 31 23:58:00 <ana>\tthe projector is in room 4
                Jan 01 00:02:00 <bob>\tthe gate code is 7731
                """))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("4 [ana › 2025-12-31 23:58]")
                                .endsWith("room 4"),
                        second -> assertThat(second)
                                .startsWith("5 [bob › 2026-01-01 00:02]")
                                .endsWith("7731"));
    }

    @Test
    void aFirstNameHeadsItsListLettersBeginItemsAndJekyllsTitleIsThatOfThePage() {
        assertThat(ReadClaims.placed("a.md", """
                ---
                title: Duties
                ---

                # {{ page.title }}

                Cass:

                1. Fetch the key from the desk.
                    a. The red key opens the shed.
                    b. The blue key opens the gate.
                """))
                .containsExactly(
                        "9 [Duties › Cass] Fetch the key from the desk.",
                        "10 [Duties › Cass] The red key opens the shed.",
                        "11 [Duties › Cass] The blue key opens the gate.");
    }

    @Test
    void aClauseOfStatutesInLatexIsAHeading() {
        assertThat(ReadClaims.placed("a.tex", """
                \\begin{document}
                \\Clause{title={Der Kassenwart}}
                Der Kassenwart führt die Kasse.
                \\end{document}
                """))
                .containsExactly("3 [Der Kassenwart] Der Kassenwart führt die Kasse.");
    }

    @Test
    void theNoticeOfABotIsItsOwn() {
        assertThat(ReadClaims.texts("chat.log", """
                        [10:00] <ida> the pump is in the cellar
                        [10:01] -forge- ole opened request 4711
                        [10:02] <ole> the timer is broken
                        [10:03] <ida> the valve is new
                        """))
                .contains("ida: the pump is in the cellar", "forge: ole opened request 4711");
    }

    @Test
    void whoTakesOverStaysWithTheOffice() {
        assertThat(ReadClaims.texts("a.md", "Carl stepped down as webmaster. Una Roche takes over.\n"))
                .containsExactly("Carl stepped down as webmaster\u2024 Una Roche takes over.");
    }
}
