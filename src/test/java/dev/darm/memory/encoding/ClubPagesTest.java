package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Layouts of runbooks, wikis and the pages of a club that lost words, or gave false ones. */
class ClubPagesTest {

    /** Each claim, and its headings behind an at sign. */
    private static List<String> read(String name, String text) {
        return ReadClaims.of(name, text).stream()
                .map(one -> one.claim().text() + (one.heading().isEmpty() ? "" : " @ " + one.heading()))
                .toList();
    }

    @Test
    void followingAnnouncesNothingWhereItMeansAfterOrObeying() {
        assertThat(read("a.md", "* The office is closed on the day following a holiday.\n* The team meets on Monday."))
                .containsExactly("The office is closed on the day following a holiday", "The team meets on Monday.");
        assertThat(read("a.md", "* Take the following train to Bern.\n* The team meets on Monday."))
                .hasSize(2);
        assertThat(read("a.md", "Guests who are not following the rules must leave.\n\n* The team meets on Monday."))
                .containsExactly("Guests who are not following the rules must leave.", "The team meets on Monday.");
        assertThat(read("a.md", "The following are not allowed.\n\n* dogs\n* bicycles"))
                .containsExactly("The following are not allowed: dogs; bicycles");
    }

    @Test
    void aNameWithAFullStopHeadsItsItems() {
        assertThat(read("a.md", "* Greenhouse.\n  * The door is broken since May."))
                .contains("The door is broken since May. @ Greenhouse");
    }

    @Test
    void keysAreNoTags() {
        assertThat(read("a.md", "Press <s-tab> to go back, and <a-p> to <b>paste</b>."))
                .containsExactly("Press <s-tab> to go back, and <a-p> to paste.");
        assertThat(read("a.adoc", "= Keys\n\n*<a-x>*::\n    trims the whole selection"))
                .containsExactly("Keys: `<a-x>`: trims the whole selection @ Keys");
    }

    @Test
    void aStepKeepsItsCommand() {
        assertThat(read("a.md", "1. Check the state of the pump.\n\n```bash\nsystemctl status pump\n```"))
                .containsExactly("Check the state of the pump: systemctl status pump");
    }

    @Test
    void aReleaseWithoutALetterIsAHeadingAndASumIsNone() {
        assertThat(read("CHANGELOG", "2.2.0 / 2023-03-09\n==================\n\n  - Add a night mode to the pump\n"))
                .containsExactly("Add a night mode to the pump @ 2.2.0 / 2023-03-09");
        assertThat(ReleaseNotes.version("2.2.0 / 2023-03-09")).contains("2.2.0");
        assertThat(read("a.txt", "12.50\n-----\n\nThe rest is paid in May."))
                .containsExactly("The rest is paid in May.");
    }

    @Test
    void aDefinitionNeedsNoVerbAndNoHeading() {
        assertThat(read("a.md", "- **Deputy** - the equivalent of a warden for a single building"))
                .containsExactly("Deputy - the equivalent of a warden for a single building.");
    }

    @Test
    void aPreambleGivesTitleAndFields() {
        assertThat(read(
                        "a.mediawiki",
                        "<pre>\n  Title: Pump rules\n  Authors: Ann Lee\n           Bo Lund\n  Status: Closed\n</pre>"))
                .containsExactly(
                        "Pump rules: Authors: Ann Lee, Bo Lund @ Pump rules",
                        "Pump rules: Status: Closed @ Pump rules");
    }

    @Test
    void aRemarkAcrossATableIsReadOnce() {
        for (int columns : List.of(2, 3))
            assertThat(read("a.md", """
                            <table>
                            <tr><th>Level</th><th>Action</th></tr>
                            <tr><td>1</td><td>Ring the bell</td></tr>
                            <tr><td colspan="%d">The hotline is closed on Sundays.</td></tr>
                            </table>""".formatted(columns)))
                    .containsExactly("Level: 1; Action: Ring the bell", "The hotline is closed on Sundays.");
        assertThat(read("a.md", "| Myth | Truth |\n|---|---|\n| Bats are blind. | |"))
                .containsExactly("Myth: Bats are blind.");
    }

    @Test
    void aTableInOneLineHasItsRowsAndTheWordsAroundIt() {
        assertThat(read(
                        "a.md",
                        "The race was sailed in May. <table><tr><th>Rank</th><th>Helm</th></tr><tr><td>1</td><td>Greta Moss</td></tr>"
                                + "<tr><td>2</td><td><b>Ivo Brandt</b></td></tr></table> Nobody has lodged a protest."))
                .containsExactly(
                        "The race was sailed in May.",
                        "Rank: 1; Helm: Greta Moss",
                        "Rank: 2; Helm: Ivo Brandt",
                        "Nobody has lodged a protest.");
    }

    @Test
    void theMarksAroundACopiedNumberGoUnlessTheyTurnSomethingRound() {
        assertThat(read("a.md", "The boat is reached at \u202D555-0142\u202C, says \u2068Ingrid\u2069."))
                .containsExactly("The boat is reached at 555-0142, says Ingrid.");
        assertThat(HiddenCharacters.without("The boat is called \u202D\u05D0\u05D1\u202C."))
                .contains("\u202D");
    }

    @Test
    void theAttributesOfADirectiveAreNoText() {
        assertThat(
                        read(
                                "a.md",
                                ":::card[Canoes]{icon=\"boat\"}\nOne is lent for an afternoon.\n:::\n\n::::box{wide}\nThe sauna is open daily.\n::::"))
                .containsExactly("One is lent for an afternoon. @ Canoes", "The sauna is open daily.");
    }

    @Test
    void aSentenceThatOnlyGivesANameStaysWithWhatItNames() {
        assertThat(read("a.md", "At least 9 stewards must vote. This threshold is called a quorum."))
                .hasSize(1);
        assertThat(read("a.md", "The hook saves the file. This function is called when a buffer closes."))
                .hasSize(2);
    }

    @Test
    void theWikiTextOfJiraHasHeadingsListsTablesAndCode() {
        assertThat(read("a.txt", """
                        h2. Pump

                        The pump runs at night, says [the plan|Night Plan]. !pump.png!
                        It costs -12- 15 euros with {{pump -v --all}}.

                        ||Part||Price||
                        |Filter|4 euros|
                        h3. Cleaning
                        ||Day||Who||
                        |Monday|Ann|

                        Stop it like this:
                        {code:bash}
                        pump --stop
                        {code}"""))
                .containsExactly(
                        "The pump runs at night, says the plan. @ Pump",
                        "It costs 15 euros with `pump -v --all`. @ Pump",
                        "Pump: Part: Filter; Price: 4 euros @ Pump",
                        "Pump / Cleaning: Day: Monday; Who: Ann @ Pump \u203A Cleaning",
                        "Cleaning: Stop it like this: pump --stop @ Pump \u203A Cleaning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much is the tractor fee?   | And the trolley?        | How much is the trolley?
            How much does a mooring cost?  | And rack storage?       | How much does rack storage cost?
            When is the regatta?           | What about the supper?  | When is the supper?
            When is the regatta?           | And the next one?       | And the next one?
            Where is the regatta?          | And the date?           | And the date?
            Who inspects the hoist?        | And the trolley?        | And the trolley?
            When is the pool closed?       | And the sauna?          | And the sauna?
            When is Anna's birthday?       | And my mother?          | And my mother?
            """)
    void aThingAloneIsAskedWhatTheThingBeforeWas(String before, String question, String meant) {
        assertThat(Topic.resolve(question, List.of(before))).startsWith(meant);
    }

    @Test
    void whatDeniesOrWithdrawsStaysWithWhatItSpeaksOf() {
        assertThat(read(
                        "a.md",
                        "Never do these, even when following the manual.\n\n- Open the valve\n- Remove the cover"))
                .allMatch(claim -> claim.startsWith("Never"));
        assertThat(read("a.md", "1. Do not use the old script.\n\n```sh\n./new.sh\n```"))
                .contains("Do not use the old script.");
        assertThat(read("a.md", ":::note{title=\"No longer valid\"}\nThe server is in Bonn.\n:::"))
                .containsExactly("The server is in Bonn. @ No longer valid");
        assertThat(read(
                        "a.textile",
                        "{panel:title=Rejected}\nThe team moves to Bonn.\n{panel}\nThe team stays in Kiel."))
                .containsExactly("The team moves to Bonn. @ Rejected", "The team stays in Kiel.");
    }

    @Test
    void tablesInOneLineKeepApartAndHaveTheirCaptions() {
        assertThat(
                        read(
                                "a.md",
                                "<table><caption>Former officers</caption><tr><td>Chair</td><td>Anna Berg</td></tr><tr><td>Clerk</td><td>Bert Koch</td></tr></table>"
                                        + "Dogs are not allowed here.<table><tr><th>Room</th><th>Seats</th></tr><tr><td>Hall</td><td>40</td></tr></table>"))
                .containsExactly(
                        "Former officers: Chair: Anna Berg",
                        "Former officers: Clerk: Bert Koch",
                        "Dogs are not allowed here.",
                        "Room: Hall; Seats: 40");
    }

    @Test
    void wikiTextKeepsEmptyCellsAndPathsAndNoPassword() {
        assertThat(read("a.textile", "\n||Server||Saved||Watched||\n|beta||yes|\n\nThe files lie on \\\\shelf\\club."))
                .containsExactly("Server: beta; Watched: yes", "The files lie on \\\\shelf\\club.");
        assertThat(
                        read(
                                "a.textile",
                                "h2. Backup\n\nLog in so:\n{code}mysql -u root -pexample99 shop{code}\n\n    mysql -u root -pexample99 shop"))
                .noneMatch(claim -> claim.contains("example99"));
    }

    @Test
    void theCaptionOfATableHeadsItsRows() {
        assertThat(read("a.md", """
                        <table>
                        <caption>Old prices</caption>
                        <tr><th>Item</th><th>Price</th></tr>
                        <tr><td>Boat</td><td>20 euros</td></tr>
                        </table>""")).contains("Old prices: Item: Boat; Price: 20 euros @ Old prices");
    }

    @Test
    void theFirstLineOfAnExportedPageIsItsTitle() {
        assertThat(read("a.txt", "\nGarden Pump\n\nh2. Cleaning\n\nThe filter is rinsed in May."))
                .containsExactly("The filter is rinsed in May. @ Garden Pump \u203A Cleaning");
    }

    @Test
    void aLeadInHeadsLabelledItemsThoughOneOfThemIsNoSentence() {
        String list = "The router comes with these default codes:\n\n* Panel:\n    * Name: `admin`\n    * No PIN code";

        assertThat(read("a.md", list)).hasSize(2).allMatch(claim -> claim.contains("default codes"));
    }

    @Test
    void aReasonStaysWithWhatItExplains() {
        assertThat(read("a.md", "The mouse works only in relative mode. The reason is that many drivers are faulty."))
                .singleElement()
                .asString()
                .contains("mouse", "drivers");
    }
}
