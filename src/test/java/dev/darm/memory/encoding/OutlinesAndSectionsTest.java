package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists within lists, topics of TWiki, statutes, reports with two tables, and files that are named by their day. */
class OutlinesAndSectionsTest {

    @Test
    void anItemWithItemsOfItsOwnStaysInItsList() {
        assertThat(ReadClaims.placed("club.md", """
                        # Club

                        You can ask for a key in these ways:
                        - writing to the warden
                          - please give your address
                        - asking the board
                        """))
                .containsExactly(
                        "3 [Club] You can ask for a key in these ways: writing to the warden (please give your address); asking the board.",
                        "5 [Club \u203A writing to the warden] Club / writing to the warden: please give your address");
    }

    @Test
    void marksOnTheLeftAloneHeadPlainText() {
        assertThat(ReadClaims.placed("rules.txt", """
                        = Money
                        === Receipts
                        All receipts are kept for ten years.
                        === Travel
                        The club pays for tickets of the second class.
                        """))
                .containsExactly(
                        "3 [rules \u203A Money \u203A Receipts] All receipts are kept for ten years.",
                        "5 [rules \u203A Money \u203A Travel] The club pays for tickets of the second class.");
    }

    @Test
    void theResultOfASumIsNoHeading() {
        assertThat(ReadClaims.placed("sums.txt", "Rent + Power\n= Fixed costs\n\nThe rent is due in March.\n"))
                .contains("4 [sums] The rent is due in March.");
        assertThat(ReadClaims.placed("sums.txt", "== Fees\n\n== Dues\n\n= 120 Euro\n\nThe rent is due in March.\n"))
                .contains("7 [sums \u203A Dues] The rent is due in March.");
    }

    @Test
    void anItemGoesOnBehindAQuote() {
        assertThat(ReadClaims.texts("a.md", """
                        # Board

                        2) Budget

                           > The board has approved it.

                            Item | In | Out
                            -- | -- | --
                            rent | 0 | 300
                        """))
                .containsExactly("The board has approved it.", "Board / Budget: Item: rent; In: 0; Out: 300");
    }

    @Test
    void aQuoteWithinAnItemHasNoMarkHoweverFarInItStands() {
        assertThat(ReadClaims.texts("a.md", "1.  Open the lid.\n\n    > The lid is heavy.\n"))
                .containsExactly("Open the lid.", "The lid is heavy.");
    }

    @Test
    void aColonBetweenAnOptionAndItsWordsIsSaidOnce() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "```\n  -r <minutes>   : Run for so many minutes.\n  -v             : Say what is done.\n```\n"))
                .contains("-r <minutes>: Run for so many minutes.");
    }

    @Test
    void soItDoesBelowAHeading() {
        assertThat(ReadClaims.texts("shed.md", "# Shed\n\n- Spade\n- Saw\n  - Fretsaw\n  - Hacksaw\n- Hoe\n"))
                .containsExactly("Shed: Spade; Saw (Fretsaw, Hacksaw); Hoe", "Shed / Saw: Fretsaw; Hacksaw");
    }

    @Test
    void aSentenceAmongItsItemsIsAClaimOfItsOwn() {
        assertThat(ReadClaims.texts(
                        "a.md", "We take along:\n\n- a tent\n- a stove\n  - with gas\n  - The lid is in the shed.\n"))
                .contains("We take along: a tent; a stove (with gas, \u2026).", "The lid is in the shed.");
    }

    @Test
    void anItemThatDeniesItsThingGoesWithIt() {
        assertThat(ReadClaims.texts("a.md", "Supported are:\n\n- Linux\n- Windows\n  - not yet\n- BSD\n"))
                .contains("Supported are: Linux; Windows (not yet); BSD.");
    }

    @Test
    void aTopicOfTWikiKeepsItsFormItsTicksAndWhatOnlyLooksLikeAMacro() {
        assertThat(String.join("\n", ReadClaims.texts("Shed.twiki", """
                        The log lies in %APPDATA% on each laptop, says <verbatim>lamp -v</verbatim>.

                        | *Tool* | *Sharp* |
                        | Saw | %Y% |
                        %META:FIELD{name="Owner" title="Owner" value="Ada Berg"}%
                        """)))
                .contains("in %APPDATA% on", "`lamp -v`", "Tool: Saw; Sharp: yes", "Owner: Ada Berg");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The tenant must not:\n\n(1)\nKeep dogs.\n(2)\nSublet the flat.",
                "Article 5 No dogs in the garden\n\nArticle 6 Repealed\n\nThe rest holds.",
                "These are repealed:\n\nArticle 5 Night work\n\nThe rest holds.",
                "The rest holds.\n\nArticle 5 Night work\n"
            })
    void aListOfSectionsOrNumbersStaysOne(String text) {
        assertThat(Statutes.headed(List.of(text.split("\n", -1)))).containsExactly(text.split("\n", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ""})
    void noShortRowTakesTheHeadFromAColumnOfPasswords(String last) {
        assertThat(ReadClaims.texts(
                        "a.csv",
                        "Service,User,Password,Note\nmail,ada,Xk29fjq8,own\n\nbank,ada,sunshine%1$s\nshop,bob,48151623%1$s\n"
                                .formatted(last)))
                .hasSize(3)
                .noneMatch(claim -> claim.contains("48151623"));
    }

    @Test
    void aTopicOfTWikiHasHeadingsRowsAndNoMarks() {
        List<String> claims = ReadClaims.placed("GardenMeeting.txt", """
                %META:TOPICINFO{author="AdaB" format="1.1" version="1.5"}%
                ---+!! Garden
                %TOC%
                ---++ Watering
                   * !MaxK opens the valve with =tap %BED%= at six.
                   * The [[http://example.org/rota][rota]] hangs in the %RED%shed%ENDCOLOR%.

                ---++ Harvest

                | *Crop* | *Crates* |
                | Beans | 12 |
                <verbatim>
                ---+ no heading
                </verbatim>
                The crates are blue.
                """);

        assertThat(claims)
                .containsExactly(
                        "5 [Garden \u203A Watering] MaxK opens the valve with `tap %BED%` at six.",
                        "6 [Garden \u203A Watering] The rota hangs in the shed.",
                        "11 [Garden \u203A Harvest] Garden / Harvest: Crop: Beans; Crates: 12",
                        "12 [Garden \u203A Harvest] Garden / Harvest: ---+ no heading",
                        "15 [Garden \u203A Harvest] The crates are blue.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-----+------", "---+--- | a", "--- a/kiln.txt", "---+++---", "---+ end of notes +---"})
    void aRuleIsNoHeadingOfTWiki(String line) {
        assertThat(TWikiText.is(List.of(line))).isFalse();
    }

    @Test
    void aSectionOfStatutesHeadsItsParagraphsWhoseNumbersAreNoClaims() {
        assertThat(ReadClaims.placed("rules.txt", """
                        \u00A7 5 Membership

                        (1)
                        Anybody may become a member

                        \u00A7 6 Fees
                        (1) The fee is 12 euros a year.

                        \u00A7 7 BGB holds also for guests
                        who stay a night.
                        """))
                .satisfiesExactly(
                        claim -> assertThat(claim)
                                .contains("\u00A7 5 Membership]")
                                .endsWith("Anybody may become a member"),
                        claim -> assertThat(claim).contains("\u00A7 6 Fees]").endsWith("12 euros a year."),
                        claim -> assertThat(claim).endsWith("BGB holds also for guests who stay a night."));
    }

    @Test
    void aSecondTableOfAReportHasItsOwnHead() {
        assertThat(ReadClaims.texts(
                        "visits.csv", "Page,Views,Exits\n/home,200,12\n/shop,150,9\n\nDay,Views\nMonday,637\n"))
                .hasSize(3)
                .last()
                .asString()
                .contains("Day: Monday; Views: 637");
    }

    @Test
    void aRowBehindAnEmptyLineIsNoHead() {
        assertThat(ReadClaims.texts("beds.csv", "Bed,Crop,Crates\nNorth,Beans,12\n\nSouth,Leeks,none\nWest,Kale,3\n"))
                .hasSize(3)
                .allMatch(claim -> claim.contains("Crop: "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "minutes-31-March-2014.txt",
                "minutes_Mar_31st_2014.md",
                "Minutes-2014-March-31.txt",
                "a/Minutes2014March31.txt",
                "31. M\u00E4rz 2014.md"
            })
    void aFileIsDatedByANameWithTheMonthInWords(String name) {
        assertThat(NoteDate.named(name)).hasValue(LocalDate.of(2014, 3, 31));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "party-on-31-March-2014.md",
                "week-12-march-2014.md",
                "10-12-June-2014.md",
                "deadline-june-30-2014.md",
                "plan-v2-March-2014.md",
                "Q1-March-2014.md",
                "March-2014.md",
                "31-June-2014.md"
            })
    void butNotByTheDayOfSomethingElseOrAMonthAlone(String name) {
        assertThat(NoteDate.named(name)).isEmpty();
    }
}
