package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Heads of tables that nothing marks, dates in fields, logs that a page shows as a list, and lists that go on with a sentence. */
class HeadsDatesAndLogsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date: January 21, 2020",
                "date: Jan 21st, 2020",
                "date: 21 Jan 2020 18:00",
                "date: 2020/1/21",
                "date: 1/21/2020",
                "datum: 21.1.2020",
                "pubDate: 'Jan 21 2020'",
                "    title: Minutes\n    date: 2020-01-21"
            })
    void frontMatterDatesANoteHoweverItWritesTheDay(String fields) {
        assertThat(ReadClaims.placed("a.md", "---\n" + fields + "\n---\nThe club bought a mower.\n"))
                .last()
                .asString()
                .contains("2020-01-21] The club bought a mower.");
    }

    @Test
    void aDayThatMayBeTheMonthDatesNothingAndIsKeptAsWritten() {
        assertThat(ReadClaims.placed("a.md", "---\ntitle: Mower\ndate: 03/04/2020\n---\nThe club bought a mower.\n"))
                .anyMatch(claim -> claim.contains("03/04/2020"))
                .contains("5 [Mower] The club bought a mower.");
    }

    @Test
    void minutesAreOfTheirMeetingDate() {
        assertThat(ReadClaims.placed("a.md", "# Minutes\n\nMeeting Date: Nov 5th, 2021\n\nThe club bought a mower.\n"))
                .contains("5 [Minutes \u203A 2021-11-05] The club bought a mower.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.csv:Boat,Summer,,Winter,\n,Adult,Child,Adult,Child\nCanoe,12,6,9,4\n",
                "a.csv:,Summer,,Winter,\nBoat,Adult,Child,Adult,Child\nCanoe,12,6,9,4\n",
                "a.md:|Boat|Summer||Winter||\n|-|-|-|-|-|\n||Adult|Child|Adult|Child|\n|Canoe|12|6|9|4|\n",
                "a.md:<table><tr><th rowspan=2>Boat<th colspan=2>Summer<th colspan=2>Winter<tr><th>Adult<th>Child<th>Adult<th>Child"
                        + "<tr><td>Canoe<td>12<td>6<td>9<td>4</table>",
                "a.wiki:{|\n! rowspan=2 | Boat !! colspan=2 | Summer !! colspan=2 | Winter\n|-\n! Adult !! Child !! Adult !! Child\n|-\n| Canoe || 12 || 6 || 9 || 4\n|}"
            })
    void aHeadOfTwoRowsNamesEachColumnByBoth(String file) {
        String[] nameAndText = file.split(":", 2);

        assertThat(ReadClaims.texts(nameAndText[0], nameAndText[1]))
                .containsExactly("Boat: Canoe; Summer Adult: 12; Summer Child: 6; Winter Adult: 9; Winter Child: 4");
    }

    @Test
    void aFirstRowBelowAColumnWithoutANameIsNoHead() {
        assertThat(ReadClaims.texts("a.csv", "Boat,Kind,\nCanoe,open,red\nDinghy,decked,blue\n"))
                .hasSize(2);
    }

    @Test
    void aSentenceInTheHeadOfATableIsInARowOfIt() {
        String rest = "\n| Jam | Pull the sheet out and try again. |\n|---|---|\n| No toner | Put in a cartridge. |\n";

        assertThat(ReadClaims.texts("a.md", "| Error | Action |\n|---|---|\n| Door open | Close it. |\n" + rest))
                .contains(
                        "Error: Jam; Action: Pull the sheet out and try again.",
                        "Error: No toner; Action: Put in a cartridge.");
        assertThat(ReadClaims.texts("a.md", "# Errors\n" + rest))
                .hasSize(2)
                .noneMatch(claim -> claim.contains("Jam") && claim.contains("toner"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1. \\# %s\n", "- %s\n", "%s\n\n"})
    void aLogWithAnItemOrAParagraphForEachLineIsAChat(String form) {
        String log = """
                Session Start: Tue Jan 06 00:00:00 2009
                [09:00] * Joins: ada (n=ada@example.org)
                [09:00] #garden url is http://example.org
                [09:01] \\<ada> The seed fair is in May.
                [09:02] \\<tom> Which pump is leaking?
                [09:03] \\<ada> It is the blue one.
                [09:04] * Quits: tom (n=tom@example.org)
                """.lines().map(form::formatted).reduce("# Garden\n\n", String::concat);

        assertThat(ReadClaims.texts("a.md", log))
                .containsExactly("ada: The seed fair is in May.", "Which pump is leaking?: ada: It is the blue one.");
    }

    @Test
    void aSentenceThatBreaksOffLeadsInItsListWithoutAColon() {
        assertThat(ReadClaims.texts("a.md", "Membership ends by\n\n- a letter to the board,\n- a year without fees.\n"))
                .singleElement()
                .asString()
                .startsWith("Membership ends by: a letter to the board");
    }

    @Test
    void codeThatPandocSetsApartFromAListIsNoProse() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "-   The pump starts with:\n\n<!-- -->\n\n    pump --start\n    valve --open\n\nThat is all.\n"))
                .containsExactly("The pump starts with: pump --start; valve --open", "That is all.");
    }

    @Test
    void whatAStyleStrikesOutIsNotLearned() {
        assertThat(ReadClaims.texts(
                        "a.md",
                        "The planer takes <span style=\"text-decoration: line-through\">two</span> three knives.\n"))
                .containsExactly("The planer takes three knives.");
    }

    @Test
    void aLineOfANoteThatGivesNoClaimStaysInItsText() {
        String note =
                "The spare key is in the blue mug\nWho has the ladder?\nThe bins go out on Monday\nThe gate is new\nMilk\n";

        assertThat(ReadClaims.reading("a.txt", note).parts().getFirst().passages())
                .map(passage -> passage.text())
                .contains("Who has the ladder?", "Milk");
        assertThat(ReadClaims.texts("a.txt", note)).hasSize(3);
    }

    @Test
    void whatOnlyLooksLikeOneOfTheseIsReadAsWritten() {
        assertThat(ReadClaims.texts("a.md", "The next meeting will be in may\n\n- the caretaker is Bo Lind\n"))
                .hasSize(2);
        assertThat(ReadClaims.texts("a.md", "---\npublished: 1965-08-01\n---\nI lent the book to Ada yesterday.\n"))
                .contains("I lent the book to Ada yesterday.");
        assertThat(ReadClaims.texts(
                        "a.md", "# Survey\n\n| Name | The course was well organised. |\n|-|-|\n| Ada | agree |\n"))
                .singleElement()
                .asString()
                .contains("Name: Ada");
        // as paste leaves it of a file with CRLF
        assertThat(ReadClaims.texts("a.csv", "user\r,password\nada\r,tulipgarden\n"))
                .noneMatch(claim -> claim.contains("tulipgarden"));
    }

    @Test
    void aLongerItemIsKeptAlsoWithoutAHeading() {
        assertThat(ReadClaims.texts("a.md", "- Ada working on the pump\n- Links\n- Ben still waiting for the valve\n"))
                .containsExactly("Ada working on the pump.", "Ben still waiting for the valve.");
    }
}
