package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Marks and words that only lay a document out are no part of its claims, and words that look so are not lost. */
class StrayMarksTest {

    @ParameterizedTest
    @ValueSource(strings = {"{#pump}", "{: #pump .wide }", "{.unnumbered}", "{-}", "\\{#pump}"})
    void theAnchorOfAHeadingIsNoPartOfItsName(String anchor) {
        assertThat(ReadClaims.placed("a.md", "# Garden\n\n## Pump " + anchor + "\n\nThe pump runs at seven.\n"))
                .containsExactly("5 [Garden \u203A Pump] The pump runs at seven.");
    }

    @Test
    void otherBracesInAHeadingStay() {
        assertThat(ReadClaims.placed("a.md", "# GET /pumps/{id}\n\nThe reply names the pump.\n"))
                .containsExactly("3 [GET /pumps/{id}] The reply names the pump.");
    }

    @Test
    void aHeadThatSaysOnlyThatRowsArePairsIsLeftOutAndAnotherIsNot() {
        String table = "# Hub\n\n| %s |\n|---|---|\n| Location | Bedroom shelf |\n";
        assertThat(ReadClaims.placed("a.md", table.formatted("Attribute | Value")))
                .containsExactly("5 [Hub] Hub: Location \u2014 Bedroom shelf");
        assertThat(ReadClaims.texts("a.md", table.formatted("Fault | Cure")))
                .containsExactly("Hub: Fault: Location; Cure: Bedroom shelf");
    }

    @Test
    void aLogWithTheEscapesOfMarkdownIsMessagesAndABridgeSpeaksForOthers() {
        assertThat(ReadClaims.texts("boats-2026-05-04.md", """
                        [9:55] \\* ivo has joined #boats\\
                        [9:56] \\<ivo> The crane comes on Friday.\\
                        [9:57] \\<SlackBot> \\<marta> I will bring the slings.\\
                        [9:58] \\<piet> \\<ivo> The hull is dry, he said.
                        """))
                .containsExactly(
                        "ivo: The crane comes on Friday.",
                        "marta: I will bring the slings.",
                        "piet: <ivo> The hull is dry, he said.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(gross)", "(per month)", "(Ivo)."})
    void aWordOrTwoInBracketsStayWithTheSentenceBefore(String aside) {
        assertThat(ReadClaims.texts("a.md", "The rent is 900 euros. " + aside + "\n"))
                .containsExactly("The rent is 900 euros\u2024 " + aside);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(source)", "(see below)"})
    void thoseThatOnlyPointElsewhereDoNot(String aside) {
        assertThat(ReadClaims.texts("a.md", "The rent is 900 euros. " + aside + "\n"))
                .containsExactly("The rent is 900 euros.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Nut allergy. The pen lies in the hall.                | The pen lies in the hall./Ivo: Nut allergy.
        A metronome. The pen lies in the hall.                | The pen lies in the hall./Ivo: A metronome.
        Mia is his sister. Nut allergy. The pen lies there.   | Mia is his sister./The pen lies there.
        Whisk everything.                                     | Ivo: Whisk everything.
        Bad news. The meeting is cancelled.                   | The meeting is cancelled.
        The hull is dry now. Dr. Ames has seen the keel.      | The hull is dry now./Dr. Ames has seen the keel.
        The hull is dry now. Has Dr. Ames seen the keel?      | The hull is dry now.
        """)
    void anOpeningSentenceOfTwoWordsIsAClaimBehindItsHeading(String text, String claims) {
        assertThat(ReadClaims.texts("a.md", "# Ivo\n\n" + text + "\n")).containsExactly(claims.split("/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{#each ...}", "Pictures {.jpg, .png}", "Format {.2f}"})
    void bracesThatAreNoAnchorStayInAHeading(String heading) {
        assertThat(ReadClaims.placed("a.md", "# " + heading + "\n\nThe reply names the pump.\n"))
                .containsExactly("3 [" + heading + "] The reply names the pump.");
    }

    @Test
    void suchAClaimIsMarkedAsReadASecondTime() {
        assertThat(ReadClaims.reading("a.md", "# Boiler\n\n1. Power off. Close the valve.\n2. Open the cover.\n")
                        .parts()
                        .getFirst()
                        .passages())
                .filteredOn(passage -> passage.text().startsWith("Boiler: Power"))
                .singleElement()
                .matches(passage -> passage.text().endsWith("\u2028"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@mira\n", "@mira:\n", "@mira\n\n", "@mira and @tom\n"})
    void aHandleAboveAListSaysWhoReportsIt(String handle) {
        assertThat(ReadClaims.placed(
                        "a.md",
                        "# Standup\n\n" + handle
                                + "- I have ordered the copper pipes.\n\nThe office closes at five.\n"))
                .satisfiesExactly(
                        hers -> assertThat(hers).contains("[Standup \u203A @mira", "copper"),
                        nobodys -> assertThat(nobodys).contains("[Standup] The office"));
    }

    @Test
    void whatLogseqNotesOfAnItemIsNoneOfItsWords() {
        assertThat(ReadClaims.texts("a.md", """
                        - Pay the rent by transfer
                          done:: 1613660419789
                        - ![a.png](../assets/a.png){:height 86, :width 62}
                        - [ ]
                        - **Description**
                          The soup has no nuts.
                        """))
                .containsExactly("Pay the rent by transfer", "Description: The soup has no nuts.");
    }

    /** A tilde ends a row. */
    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            colspan=3|2016                                  ¦ '2016: '
            Wren||4 GB||64 GB~colspan=3|Discontinued        ¦ 'Discontinued: '
            Wren||4 GB||64 GB~colspan=3|Only in Norway      ¦ ''
            colspan=3|All of them are sold in Norway.       ¦ ''
            colspan=3|Lunch break                           ¦ ''
            colspan=3|Lights~Wren||4||64~colspan=3|Coffee mills ¦ 'Coffee mills: '
            no||no||no                                      ¦ ''
            """)
    void aCellOverAllColumnsNamesTheRowsBelowItWhereItIsNoRemark(String rows, String name) {
        String table = "{|\n!Model!!RAM!!Disk~%s~Lark||8 GB||128 GB\n|}\n".formatted(rows);

        assertThat(ReadClaims.texts("a.mediawiki", table.replace("~", "\n|-\n|")))
                .contains(name + "Model: Lark; RAM: 8 GB; Disk: 128 GB");
    }

    @Test
    void theWordsInABoxOfAWikiAreKept() {
        assertThat(ReadClaims.texts("a.mediawiki", "{{Warning|icon=stop|text=Never run the pump without water.}}\n"))
                .containsExactly("Never run the pump without water.");
        assertThat(ReadClaims.texts("a.mediawiki", "{{Outdated|text=The pump runs at night.}}\n"))
                .isEmpty();
    }

    @Test
    void commandsOfLatexStandForOthersAndForLinksAndANoteInTheMarginKeepsApart() {
        assertThat(ReadClaims.placed("a.tex", """
                        \\newcommand{\\boss}{Mira}\\newcommand{\\clerk}{\\boss}\\newcommand{\\desk}{\\href{https://example.org}{Booker}}
                        \\newthought{Money}

                        The cash is kept by \\clerk.

                        \\newthought{All rooms}
                        are booked\\marginnote{a week ahead} via \\desk.
                        """))
                .containsExactly(
                        "4 [Money] The cash is kept by Mira.",
                        "6 [Money] All rooms are booked (a week ahead) via Booker.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "||||||| 3f6c2a1\nThe rent is 50 euros.\n"})
    void bothSidesOfAMergeThatNobodyResolvedAreRead(String base) {
        String text =
                "# Garage\n\n<<<<<<< HEAD\nThe rent is 80 euros.\n%s=======\nThe rent is 65 euros.\n>>>>>>> origin/main\n";

        assertThat(ReadClaims.placed("a.md", text.formatted(base)))
                .map(claim -> claim.substring(claim.indexOf('[')))
                .containsExactly("[Garage] The rent is 80 euros.", "[Garage] The rent is 65 euros.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        The sacks are {{< sackSize >}} litres.                         | The sacks are [sackSize] litres.
        The receipt goes to {{< role "warden" >}}.                     | The receipt goes to [role warden].
        Each {{< term text="berth" id="b4" >}} has a tap.              | Each berth has a tap.
        The gate is {{< mark >}} never {{< /mark >}} locked.           | The gate is never locked.
        The {{< icon "bell" >}} bell rings at noon.                    | The bell rings at noon.
        The [rules]({{< ref "/rules.md" >}}) hang by the door.         | The rules hang by the door.
        The pump is new. {{< toc >}}                                   | The pump is new.
        """)
    void aShortcodeThatStandsForAWordLeavesNoHole(String line, String claim) {
        assertThat(ReadClaims.texts("a.md", line + "\n")).containsExactly(claim);
    }

    @Test
    void aMergeWithinATableLeavesItWhole() {
        String rows =
                "| Boat | Berth | Owner |\n|---|---|---|\n<<<<<<< HEAD\n| Tern | 4 | Ivo |\n=======\n| Tern | 5 | Ivo |\n>>>>>>> main\n| Gull | 6 | Ada |\n";

        assertThat(ReadClaims.texts("a.md", rows)).hasSize(3).allMatch(row -> row.startsWith("Boat: "));
    }

    @Test
    void aDayAboveOtherDaysNamesNoColumn() {
        assertThat(ReadClaims.texts("a.md", "| Paper | Monday |\n|---|---|\n| Glass | Friday |\n"))
                .containsExactly("Paper \u2014 Monday", "Glass \u2014 Friday");
        assertThat(ReadClaims.texts("a.md", "| Shift | Monday |\n|---|---|\n| early | Ada |\n"))
                .containsExactly("Shift: early; Monday: Ada");
    }

    @Test
    void anAddressAsksNothingAndAReactionSaysNothing() {
        assertThat(ReadClaims.placed("a.txt", """
                        10:00:01 From Ann Lee to Everyone:
                        \tThe agenda is at https://example.org/edit?usp=sharing
                        10:05:00 From Bob Ray to Everyone:
                        \tThe oven is broken.
                        10:05:10 From Ann Lee to Everyone:
                        \tReacted to "The oven is bro..." with +1
                        """))
                .hasSize(2)
                .last()
                .asString()
                .endsWith("[Bob Ray] Bob Ray: The oven is broken.");
    }
}
