package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines beside rules, colons and lists, whose words must stand in a claim or above one. */
class LostLinesTest {
    private static List<String> read(String text) {
        return DocumentReader.read("note.md", text, Instant.EPOCH).passages().stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(one -> "[" + one.heading() + "] " + one.claim().text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.md|The manual lies at:\n\nhttps://example.org/pump\n",
                "a.md|The manual lies at:\n\n<https://example.org/pump>\n",
                "a.md|* The pump is old.\n\n  The manual lies at:\n\n    https://example.org/pump\n\n* It leaks at night.\n",
                "a.txt|The manual lies at:\n\n    https://example.org/pump\n"
            })
    void aSentenceKeepsTheAddressThatStandsBelowIt(String file) {
        String[] named = file.split("\\|", 2);
        assertThat(ReadClaims.texts(named[0], named[1])).contains("The manual lies at: https://example.org/pump");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The password of the shed is:\n\nSummer@2026.home\n",
                "The camera shows it at:\n\nhttps://ada:Summer@example.org/x\n"
            })
    void aSecretIsNotGivenItsSentence(String text) {
        assertThat(ReadClaims.texts("a.md", text))
                .noneMatch(claim -> claim.contains("The ") && claim.contains("Summer"));
    }

    @Test
    void aLineBlockOfSphinxLosesItsBars() {
        assertThat(ReadClaims.texts("a.rst", "Shed\n----\n\n:Rooms:\n    | Hall one\n    | Cellar two\n"))
                .containsExactly("Shed: Rooms: Hall one; Cellar two.");
    }

    @Test
    void theFirstOfSeveralAddressesIsNotAllThatIsAnnounced() {
        assertThat(ReadClaims.texts("a.md", "The mirrors are:\n\nhttps://a.example.org/x\n\nhttps://b.example.org/x\n"))
                .doesNotContain("The mirrors are: https://a.example.org/x");
    }

    @Test
    void aTableGoesOnBelowARowThatAnEditorMadeAHead() {
        assertThat(ReadClaims.texts("a.md", """
                | Message | Action |
                |---|---|
                | Jam | Open the lid. |

                | Smudge | Try the sheet again, and if that fails clean the glass before you scan it. |
                |---|---|
                | No paper | Fill the lower tray. |
                """))
                .anyMatch(claim -> claim.endsWith("Message: No paper; Action: Fill the lower tray."))
                .anyMatch(claim -> claim.contains("Message: Smudge; Action: Try the sheet again"));
    }

    @Test
    void aSentenceAboveThreeDashesIsNoHeading() {
        assertThat(read("Shed\n---\nThe axe lies under the bench.\n---\nThe rake stands in the corner."))
                .containsExactly("[Shed] The axe lies under the bench.", "[Shed] The rake stands in the corner.");
    }

    @Test
    void rowsBelowANameThatStandsOnceHaveIt() {
        assertThat(read("""
                        | Site | Room | Price |
                        |---|---|---|
                        | Northgate | studio | 12 |
                        | | cellar | 5 |
                        | Southbank | loft | 20 |
                        | | cellar | 9 |
                        | | Total | 46 |
                        """))
                .contains(
                        "[] Site: Northgate; Room: cellar; Price: 5",
                        "[] Site: Southbank; Room: cellar; Price: 9",
                        "[] Total: Price: 46");
    }

    @Test
    void anOptionWithoutAShortFormDoesNotGetThatOfAnother() {
        assertThat(read("""
                        | Short | Long | Effect |
                        |---|---|---|
                        | q | quiet | prints less |
                        | | dry | changes nothing |
                        | v | verbose | prints more |
                        """)).contains("[] Long: dry; Effect: changes nothing");
    }

    @Test
    void aTaskWithoutADeadlineDoesNotGetThatOfAnother() {
        assertThat(read("""
                        | Deadline | Task | Owner |
                        |---|---|---|
                        | 1 May | Renew the lease | Ann |
                        | | Paint the fence | Bob |
                        | 9 June | File the taxes | Cy |
                        """)).contains("[] Task: Paint the fence; Owner: Bob");
    }

    @Test
    void aNameMayBeginWithItsNumber() {
        assertThat(
                        read(
                                "Der Verein hei\u00DFt \"1. Kegelclub Oberhain\". Die Jugend wird durch den 1. KC Oberhain betreut."))
                .containsExactly(
                        "[] Der Verein hei\u00DFt \"1\u2024 Kegelclub Oberhain\".",
                        "[] Die Jugend wird durch den 1\u2024 KC Oberhain betreut.");
    }

    @Test
    void aSentenceThatBreaksOffBeforeAListLeadsItIn() {
        assertThat(read("The council consists of\n\n- a speaker\n- two clerks"))
                .containsExactly("[] The council consists of: a speaker; two clerks");
    }

    @Test
    void aReplyKeepsItsYesAndAdviceTheQuestionThatSaysWhen() {
        assertThat(read("## Are you insured?\n\nYes. All trainers carry a card.\n\nLost your key? Ask at the lodge."))
                .containsExactly(
                        "[Are you insured?] Yes\u2024 All trainers carry a card.",
                        "[Are you insured?] Lost your key\uFF1F Ask at the lodge.");
    }

    @Test
    void namesOfPicturesAreNoWordsAndLeadNothingIn() {
        assertThat(
                        read(
                                "Children are welcome too :slight_smile:\n\n:material-ferry:{ .lg } Trips are billed by the hour."))
                .containsExactly("[] Children are welcome too", "[] Trips are billed by the hour.");
    }

    @Test
    void proseBetweenTwoRulesIsNoFrontMatter() {
        assertThat(read("---\n\nThe roofer comes at 8:30.\n\n---\n\nThe gutter is made of zinc."))
                .containsExactly("[] The roofer comes at 8:30.", "[] The gutter is made of zinc.");
    }

    @Test
    void aFieldMayHaveASpaceThatDoesNotBreak() {
        assertThat(read("---\ntitle: Picnic\nguests:\u00A018\n---\n")).containsExactly("[Picnic] Picnic: guests: 18");
    }

    @Test
    void aKeyOfManyWordsIsFrontMatter() {
        assertThat(read("---\ndate of last review: 2020\n---\n# Roof\n"))
                .singleElement()
                .asString()
                .endsWith("date of last review: 2020");
    }

    @Test
    void anItemThatIsTooLongToHeadOthersIsAClaim() {
        String item =
                "The cistern is fed by the old pump with all its pipes laid under the lawn for easy draining in winter:";

        assertThat(read("- " + item + "\n  - 1 pipe of copper\n  - 1 pipe of steel"))
                .containsExactly("[] " + item + " 1 pipe of copper; 1 pipe of steel");
        assertThat(read("- " + item + "\n  - One of the pipes is made of copper."))
                .contains("[] " + item + " …");
    }

    @Test
    void aLabelOfSeveralWordsHeadsItsList() {
        assertThat(read("Old Barn to Forge path\n- lead: Carla"))
                .contains("[Old Barn to Forge path] Old Barn to Forge path: lead: Carla");
    }

    @Test
    void namesOnLinesOfTheirOwnDoNotRunTogether() {
        assertThat(read("## Guests\n\nAda  \nBruno Keller  \ncarla7\n"))
                .containsExactly("[Guests] Guests: Ada; Bruno Keller; carla7");
    }
}
