package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Passage;
import java.util.Collections;
import java.util.List;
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
                        "Agenda / Roof repair / Offers: Hansen",
                        "Agenda: Roof repair",
                        "Agenda: Coffee break; Closing words");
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
            a.md   | It takes 2<sup>k</sup> steps to sort them.        | It takes 2^k steps to sort them.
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

    @Test
    void itemsThatGoOnWithTheirLeadInAreNoOrders() {
        assertThat(ReadClaims.texts("a.md", """
                Please tell the warden if you:

                * find someone lighting a bonfire in the garden,
                * see that the gate is left open at night.
                """))
                .containsExactly(
                        "Please tell the warden if you: find someone lighting a bonfire in the garden; see that the gate is left open at night.");
    }

    @Test
    void aStepThatSpeaksOfWhatFollowsIsAStepAllTheSame() {
        assertThat(ReadClaims.texts(
                        "a.md",
                        "1. Fill in the log sheet following a template below.\n2. Hand the sheet to the warden.\n"))
                .hasSize(2);
    }

    @Test
    void whatAsciiDocIndentsIsCodeAndNoHeading() {
        assertThat(ReadClaims.placed(
                        "a.adoc",
                        "= Kettle\n\nTo reset it, run:\n\n  # kettlectl wipe\n\nThe log is kept for a week.\n"))
                .containsExactly(
                        "3 [Kettle] Kettle: To reset it, run: kettlectl wipe",
                        "7 [Kettle] The log is kept for a week.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Olaf: The roof is bad. Ines: Good. I will pay for it.",
                "Olaf: Ada said \"It is fine. I will pay for it.\"",
                "Myth: Is it so? I will not say.\u0020\nThe earth is round."
            })
    void nobodyIsGivenTheWordsOfAnother(String lines) {
        assertThat(ReadClaims.texts("a.md", lines)).noneMatch(claim -> claim.startsWith("Olaf: I will"));
        assertThat(ReadClaims.texts("a.md", "Myth: Is it so? The earth is round."))
                .containsExactly("The earth is round.");
    }

    @Test
    void aConditionKeepsAllItsParts() {
        assertThat(ReadClaims.texts(
                        "Yard.md",
                        "- Members may park only if:\n  - they have a permit\n  - the gate is open\n- Coffee break\n"))
                .containsExactly(
                        "Yard / Members may park only if: they have a permit; the gate is open", "Yard: Coffee break");
    }

    @Test
    void theFirstOfSeveralValuesDoesNotPassForAllAndACommentIsNoTitle() {
        assertThat(ReadClaims.texts("a.md", "**Allergens:**\n\nPeanuts\n\nMilk\n"))
                .doesNotContain("Allergens: Peanuts");
        assertThat(ReadClaims.texts("a.md", "% The rent is 900 euros.\n\nThe end."))
                .anyMatch(claim -> claim.contains("900"));
    }

    @Test
    void noItemLosesTheDoNotOfItsLeadIn() {
        assertThat(ReadClaims.texts(
                        "Camp.md", "Do not bring:\n\n- Weapons\n  - Blades:\n    - knives\n- Alcohol\n- Dogs\n"))
                .doesNotContain("Camp: Alcohol; Dogs");
    }

    @Test
    void aChangeInReleaseNotesKeepsItsRelease() {
        assertThat(ReadClaims.placed("NEWS", """
                * Noteworthy changes in release 2.1 (2024-05-06) [stable]

                ** Bug fixes

                  The lamp no longer flickers at night.

                * Noteworthy changes in release 2.0 (2023-01-02)

                ** The wick is now trimmed by default.

                version 1.9 - 2022-03-04

                * The lamp can be hung on a hook.
                """))
                .containsExactly(
                        "5 [NEWS › Noteworthy changes in release 2.1 (2024-05-06) [stable] › Bug fixes] The lamp no longer flickers at night.",
                        "9 [NEWS › Noteworthy changes in release 2.0 (2023-01-02)] The wick is now trimmed by default.",
                        "13 [NEWS › version 1.9 - 2022-03-04] The lamp can be hung on a hook.");
    }

    @Test
    void aSentenceThatBeginsWithAVersionIsNoHeading() {
        assertThat(ReadClaims.texts(
                        "notes.txt",
                        "Version 2.1 - the last - needs Java 21.\n\nVersion 2.0, which we run, has a leak.\n"))
                .containsExactly("Version 2.1 - the last - needs Java 21.", "Version 2.0, which we run, has a leak.");
    }

    @Test
    void aFewWordsAboveAListTellWhatItsItemsAre() {
        assertThat(ReadClaims.placed("a.md", """
                (+)
                - The lamp is bright.

                (-)
                - The lamp is heavy.

                Not included
                - Oil
                - Matches
                """))
                .containsExactly(
                        "2 [(+)] The lamp is bright.",
                        "5 [(-)] The lamp is heavy.",
                        "8 [Not included] Not included: Oil; Matches");
    }

    @Test
    void aSentenceGoesOnBehindALineOfCode() {
        assertThat(ReadClaims.placed("a.md", """
                You can run

                ```sh
                $ lamp start
                ```

                to light the lamp. The lamp is red.
                The lamp is old.

                The old flag must not be used

                ```
                lamp --safe
                ```

                npm users get the safe mode.
                """))
                .containsExactly(
                        "1 [] You can run `lamp start` to light the lamp.",
                        "7 [] The lamp is red.",
                        "8 [] The lamp is old.",
                        "10 [] The old flag must not be used: lamp --safe",
                        "16 [] npm users get the safe mode.");
    }

    @Test
    void restructuredTextLosesTheStarsOfEmphasisAndNoOthers() {
        assertThat(ReadClaims.texts("a.rst", "The **main lamp** takes *all* of ``*a* b`` and 2 * 3 * 4 wicks.\n"))
                .containsExactly("The main lamp takes all of `*a* b` and 2 * 3 * 4 wicks.");
    }

    @Test
    void aReleaseInDebiansFormHasTheDayOfItsLastLine() {
        assertThat(ReadClaims.placed("changelog", """
                lamp (2.0-1) unstable; urgency=medium

                  * The default port of the lamp is 9000.

                 -- A Keeper <keeper@example.org>  Wed, 08 Feb 2023 10:36:06 +0000
                """))
                .containsExactly("3 [lamp 2.0-1 (2023-02-08)] The default port of the lamp is 9000.");
    }

    @ParameterizedTest
    @CsvSource({"a.md,**", "a.md,''", "a.txt,''"})
    void aLabelRightBelowAnItemBeginsAnotherList(String name, String bold) {
        assertThat(ReadClaims.texts(name, """
                %1$sSafe for the dog:%1$s
                - plain rice
                %1$sPoisonous for the dog:%1$s
                - dark chocolate
                """.formatted(bold)))
                .containsExactly("Safe for the dog: plain rice", "Poisonous for the dog: dark chocolate");
    }

    @Test
    void sentencesBelowOneWordKeepItWhereItTellsTheirSide() {
        assertThat(ReadClaims.placed("a.md", "Cons:\n- The wick must be trimmed every day\n"))
                .containsExactly("2 [Cons] The wick must be trimmed every day");
    }

    @Test
    void itemsThatAreIndentedAlikeAreSiblings() {
        assertThat(ReadClaims.texts("a.md", "  * The north gate was painted\n  * Bob: the south gate was repaired\n"))
                .containsExactly("The north gate was painted", "Bob: the south gate was repaired");
    }

    @Test
    void linesThatAreEntriesDoNotRunIntoEachOther() {
        assertThat(ReadClaims.texts(
                        "a.md", "`blue` - opens the garage. Only for the caretaker\n`green` - opens the shed\n"))
                .containsExactly("`blue` - opens the garage\u2024 Only for the caretaker", "`green` - opens the shed");
    }

    @Test
    void aQuotationAndAnOpinionKeepWhoseTheyAre() {
        assertThat(ReadClaims.texts("a.md", """
                - Ines: We could write: "The fee is 90 euros. Guests pay ten euros."
                - Olaf: The fee is high. The workshop should close on Sundays.
                """))
                .containsExactly(
                        "Ines: We could write: \"The fee is 90 euros\u2024 Guests pay ten euros.\"",
                        "Olaf: The fee is high.",
                        "Olaf: The workshop should close on Sundays.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"i.d.R.", "i. d. R.", "u.a.", "z. B.", "z.B."})
    void aGermanAbbreviationBeforeANounEndsNoSentence(String shortened) {
        assertThat(ReadClaims.texts("a.md", "Der Zugang ist " + shortened + " Montags gesperrt.\n"))
                .singleElement()
                .asString()
                .endsWith("Montags gesperrt.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "z. B.",
                "z.\u00A0B.",
                "z.\u202FB.",
                "z.\nB.",
                "u. U.",
                "i. d. R.",
                "i.d. R.",
                "z. Zt.",
                "z. T.",
                "m. E.",
                "i. Allg.",
                "d. h.",
                "u. a."
            })
    void norDoesOneWithBlanksBeforeAnythingElse(String shortened) {
        for (String rest :
                List.of("nicht geheizt.", "40 Tage gesperrt.", "`tor.conf` wegen gesperrt.", "Montags gesperrt."))
            assertThat(ReadClaims.texts("a.md", "Der Raum ist " + shortened + " " + rest + " Das Tor bleibt offen.\n"))
                    .satisfiesExactly(
                            first ->
                                    assertThat(first).startsWith("Der Raum ist").endsWith(rest),
                            second -> assertThat(second).isEqualTo("Das Tor bleibt offen."));
    }

    @Test
    void butOneMayEndItsSentence() {
        assertThat(ReadClaims.texts(
                        "a.md", "Der Turm entstand 50 n. Chr. Das Seil misst 5 m. E. Holm hat es gekauft.\n"))
                .hasSize(3);
    }

    @Test
    void aCommandDeepInRestructuredTextIsLearnedAndWhatItPrintsIsNot() {
        assertThat(ReadClaims.texts("a.rst", """
                Removing
                ========

                #. Remove a plugin.

                   .. tab:: Linux

                      .. code-block:: console

                         $ plugctl remove demo
                         Proceed (Y/n)? y
                            Successfully removed demo
                """))
                .anyMatch(claim -> claim.endsWith(": plugctl remove demo"))
                .noneMatch(claim -> claim.contains("Successfully"));
    }

    @Test
    void theNameOfAPicturesFileIsNoPartOfASentence() {
        assertThat(ReadClaims.texts("a.md", "The pump is too weak\n![Pasted image 1.png](a/1.png)\n"))
                .containsExactly("The pump is too weak");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* Changes in Lamp 1.10.",
                "Major changes from 1.9 to 1.10",
                "New in 1.10 2011-10-17: by the team:",
                "Version 1.10 beta"
            })
    void aReleaseThatIsNamedInAnotherWayEndsTheOneBefore(String title) {
        assertThat(ReadClaims.of(
                        "NEWS",
                        "Changes in version 2.0:\n\nThe lamp is now red.\n\n" + title + "\n\nThe lamp is now blue.\n"))
                .extracting(claim -> claim.heading().contains("1.10"))
                .containsExactly(false, true);
    }

    @Test
    void theNameOfARoleInCodeIsNoRole() {
        assertThat(ReadClaims.texts("a.rst", "You can use the ``:enum:`` role.\n"))
                .containsExactly("You can use the `:enum:` role.");
    }

    @Test
    void whatEditorsAndFontsLeaveUnseenIsNoPartOfAClaimAndWhatTurnsTextRoundStays() {
        assertThat(
                        ReadClaims.placed(
                                "a.md",
                                "## Care &#8203;\n\nThe tray is \u200Eemptied weekly.\u200B\n\n\uF06C Never cover the heater.\n\nThe lid is \u202Ered.\n"))
                .containsExactly(
                        "3 [Care] The tray is emptied weekly.",
                        "5 [Care] Never cover the heater.",
                        "7 [Care] The lid is \u202Ered.");
    }

    @Test
    void aDashLeadsInAListAsAColonDoes() {
        assertThat(ReadClaims.texts("a.md", "Children must not bring -\n\n- Knives\n- Phones\n"))
                .containsExactly("Children must not bring: Knives; Phones");
    }

    @Test
    void aTableWhoseHeadIsItsFirstGroupHasOthersInItsPlace() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "| Local | |\n|---|---|\n| Greenleaf | Bulbs |\n| Overseas | |\n| Tulipa | Ada Stone<br>Ben Marsh |\n"))
                .containsExactly("Local: Greenleaf; Bulbs", "Overseas: Tulipa; Ada Stone, Ben Marsh");
    }

    @Test
    void theChatOfAMeetingIsReadMessageByMessage() {
        assertThat(ReadClaims.texts("a.txt", """
                10:01:31\t From Cleo Park : The side door stays locked
                10:01:50 From Ben Marsh to Everyone:
                \tThe hall costs 40 euros
                10:02:30\t From Cleo Park : Is it on Friday?
                """))
                .containsExactly("Cleo Park: The side door stays locked", "Ben Marsh: The hall costs 40 euros");
    }

    @Test
    void aWordThatBeginsAnItemAndAHeadingThatIsARuleAreKept() {
        assertThat(ReadClaims.texts("a.md", "## Dogs are not allowed here.\n\n- Chainsaw. Not for beginners.\n"))
                .containsExactly("Dogs are not allowed here.", "Chainsaw\u2024 Not for beginners.");
    }

    @Test
    void eachNumberedStepIsAClaimOfItsOwn() {
        assertThat(ReadClaims.texts("a.md", """
                1. In a bowl, combine flour and yeast
                2. Press the button once to set the speed:
                ![button.jpg](button.jpg)
                3. Lightly grease a tray with oil
                """))
                .containsExactly(
                        "In a bowl, combine flour and yeast.",
                        "Press the button once to set the speed.",
                        "Lightly grease a tray with oil.");
    }

    @Test
    void anAdmonitionInAFenceIsTextUnlessItIsShownAsCode() {
        assertThat(ReadClaims.placed("a.md", """
                ````ad-warning
                title: Kiln
                collapse: open
                The door stays shut above 200 degrees.

                ```
                The log says nothing.
                ```
                ````

                ````markdown
                ```ad-note
                The example is no fact.
                ```
                ````

                Clay dries for a week.
                """))
                .containsExactly(
                        "4 [Kiln] The door stays shut above 200 degrees.",
                        "6 [Kiln] Kiln: The log says nothing.",
                        "17 [] Clay dries for a week.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Do not start the saw if:|Condition",
                "Stop at once if any of the following is true:|Condition",
                "The deposit is kept in the following cases:|Condition",
                "**Proposal by Ada:**|Proposal",
                "Ada suggested that:|Proposal"
            })
    void theSentencesBelowAConditionOrAProposalAreNoFacts(String lead, String label) {
        assertThat(
                        ReadClaims.texts(
                                "Saw.md",
                                lead
                                        + "\n\n- The guard is missing. It lies in the shed.\n- The blade is blunt.\n\nThe saw is red.\n"))
                .filteredOn(claim -> !claim.endsWith("\u2026"))
                .satisfiesExactly(
                        first ->
                                assertThat(first).endsWith(label + ": The guard is missing\u2024 It lies in the shed."),
                        second -> assertThat(second).endsWith(label + ": The blade is blunt."),
                        behind -> assertThat(behind).isEqualTo("The saw is red."));
    }

    @Test
    void aProposalWithinAListHoldsForItsOwnItemsOnly() {
        assertThat(ReadClaims.texts("Minutes.md", """
                - Proposal: raise the fee
                    - The fee is 40 euros a year.
                    - Rejected unanimously.
                - The roof is mended.
                """))
                .contains("The roof is mended.")
                .anyMatch(claim -> claim.endsWith("On the proposal: The fee is 40 euros a year."))
                .noneMatch(claim -> claim.contains("proposal: Rejected"));
    }

    @Test
    void aConditionKeepsItsLanguageAndOtherLeadInsChangeNothing() {
        assertThat(ReadClaims.texts(
                        "a.md", "Die S\u00E4ge darf nicht laufen, wenn:\n\n- Die Haube ist nicht geschlossen.\n"))
                .anyMatch(claim -> claim.endsWith("Bedingung: Die Haube ist nicht geschlossen."));
        assertThat(ReadClaims.texts("a.md", "If you come by car, note:\n\n- The gate is locked at night.\n"))
                .contains("The gate is locked at night.");
        assertThat(ReadClaims.texts("a.md", "When:\n\n- The fair begins at noon.\n"))
                .containsExactly("The fair begins at noon.");
    }

    @Test
    void whoHasMuchBehindTheirNameStillSpeaksInAMeeting() {
        String ada = "Ada Brandt (she/her) Institute of Lamps / lamps.example / Friends of the Wick";

        assertThat(ReadClaims.texts("2026-03-04 chat.txt", """
                09:01:02\t From %1$s : The slides are in the shared folder.
                09:01:30\t From Ben : The room has no projector.
                09:02:10\t From %1$s : The break is at ten.
                """.formatted(ada)))
                .containsExactly(
                        ada + ": The slides are in the shared folder.",
                        "Ben: The room has no projector.",
                        ada + ": The break is at ten.");
    }

    @Test
    void aLetterThatIsRaisedBehindAnotherIsAPowerAndBehindAWordAFootnote() {
        assertThat(ReadClaims.texts("a.md", "The cost is x<sup>k</sup> for each lamp<sup>b</sup> here.\n"))
                .containsExactly("The cost is x^k for each lamp b here.");
    }

    @Test
    void dotsEndNeitherAConditionNorARange() {
        assertThat(ReadClaims.texts("a.md", """
                > **If the lamp is red...** \\
                > Switch the printer off at the wall.

                The fair runs from Saturday 7 .. Monday 9 June.
                """))
                .containsExactly(
                        "If the lamp is red, Switch the printer off at the wall.",
                        "The fair runs from Saturday 7 \u2024\u2024 Monday 9 June.");
    }

    @Test
    void anAmountBelowAnItemIsThatItemsAndADecisionBelowAQuestionIsOnIt() {
        assertThat(ReadClaims.texts(
                        "Grants.md",
                        "* Otter Grant\n    * $3,000 over a year\n* Heron Grant\n    * $3,000 over a year\n"))
                .contains("Otter Grant: $3,000 over a year", "Heron Grant: $3,000 over a year");
        assertThat(ReadClaims.texts("a.md", "Should we sell the piano?\n\n- Agreed.\n"))
                .singleElement()
                .asString()
                .endsWith("Should we sell the piano?: Agreed.");
    }

    @Test
    void aTableOfHtmlWithItsHeadsAtTheSideHasNoneAbove() {
        assertThat(ReadClaims.texts("a.md", """
                <table>
                <tr><th>Monday</th><td>closed</td><td>nobody</td></tr>
                <tr><th>Tuesday</th><td>9 to 17</td><td>Ines</td></tr>
                </table>
                """))
                .containsExactly("Monday — closed — nobody", "Tuesday — 9 to 17 — Ines");
    }

    @Test
    void aFirstRowOfSeveralHeadsNamesTheColumnsThoughItEndsWithAnotherCell() {
        assertThat(ReadClaims.texts("a.md", """
                <table>
                <tr><th>Day</th><th>Hours</th><td>Keeper</td></tr>
                <tr><td>Tuesday</td><td>9 to 17</td><td>Ines</td></tr>
                </table>
                """)).containsExactly("Day: Tuesday; Hours: 9 to 17; Keeper: Ines");
    }

    @Test
    void aCommandInAParagraphOfItsOwnStaysWithWhatItDoes() {
        assertThat(ReadClaims.texts("lamp.md", """
                - List all lamps of the house:

                `lamp list {{[-a|--all]}}`

                - Dim one:

                `lamp dim {{name}}`

                To put them out, run:

                `lamp off`
                """))
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("List all lamps of the house: `lamp list {{[-a|--all]}}`"),
                        second -> assertThat(second).endsWith("Dim one: `lamp dim {{name}}`"),
                        third -> assertThat(third).endsWith("To put them out, run: `lamp off`"));
    }

    @Test
    void eachSentenceOfADefinitionKeepsItsTerm() {
        assertThat(ReadClaims.texts("a.md", """
                `wicks`
                : (`int`) The number of wicks in a lamp. Default is `2`.

                Lamp oil
                : It is kept in the shed. Ben has the key.
                """))
                .containsExactly(
                        "`wicks`. (`int`) The number of wicks in a lamp.",
                        "`wicks`: Default is `2`.",
                        "Lamp oil: It is kept in the shed\u2024 Ben has the key.");
    }

    @Test
    void aPointBeforeAGermanNounThatIsCountedEndsAnEnglishSentence() {
        assertThat(ReadClaims.texts("a.md", "The club has ordered 12. Stock is low in the shop.\n"))
                .hasSize(2);
    }

    @Test
    void aLogWithTabsAroundItsNamesIsAChat() {
        assertThat(ReadClaims.texts("club.log", """
                2026-03-04 20:05:07\t~ines\tThe regatta starts in May.
                2026-03-04 20:05:09\t-->\tolaf (~o@host) has joined #club
                2026-03-04 20:05:26\t@olaf\tThe entry fee is 12 euros.
                2026-03-04 20:06:00\tpia\tThe jetty needs new planks.
                """))
                .containsExactly(
                        "ines: The regatta starts in May.",
                        "olaf: The entry fee is 12 euros.",
                        "pia: The jetty needs new planks.");
    }

    @Test
    void aLogOfPidginIsAChatAndOneOfAProgramIsNone() {
        assertThat(ReadClaims.texts("2026-03-04.log", """
                (08:05:07 PM) ines: The regatta starts in May.
                (08:05:09 PM) Pia Holt left the room (quit: timeout).
                (08:05:10 PM) Tom Berg has gone away.
                (08:05:11 PM) pia [~pia@2001:db8::1] entered the room.
                (08:05:26 PM) ol|af: The entry fee is 12 euros.
                (20:06:00) Pia Holt: The jetty needs new planks.
                """))
                .containsExactly(
                        "ines: The regatta starts in May.",
                        "ol|af: The entry fee is 12 euros.",
                        "Pia Holt: The jetty needs new planks.");
        assertThat(ChatPassages.of("2026-03-04.log", List.of("[08:05 PM] <ines> Hello.")))
                .extracting(Passage::heading)
                .containsExactly("ines › 2026-03-04 20:05");
        assertThat(ChatPassages.is(Collections.nCopies(5, "[20:05:07] ERROR: the pump stands")))
                .isFalse();
    }

    @Test
    void aClockOfTwelveHoursNeedsNoBracketsBeforeANick() {
        assertThat(ChatPassages.of("2026-03-04.log", List.of("8:05 PM <@ines> The regatta starts in May.")))
                .extracting(Passage::heading)
                .containsExactly("ines › 2026-03-04 20:05");
        assertThat(ChatPassages.is(Collections.nCopies(5, "9:00 AM\tRegistration\tin the hall")))
                .isFalse();
    }

    @Test
    void anAgendaIsNoChatAndATranscriptLosesNoLine() {
        for (String time : List.of("9:00 AM", "09:00"))
            assertThat(ChatPassages.is(Collections.nCopies(5, time + " -- Registration opens in the hall.")))
                    .isFalse();
        assertThat(String.join(" ", ReadClaims.texts("show.txt", """
                (00:01:15) Holt, Pia (Sales): The regatta starts in May.
                (00:01:31) The jetty needs planks.
                (00:01:40) Olaf: The fee is 12 euros.
                (00:01:50) Olaf: The mast is new.
                """)))
                .contains("regatta starts in May", "jetty needs planks");
    }

    @Test
    void aPageOfMediaWikiIsKnownByItsMarksAndOneOfDokuWikiIsNotTakenForIt() {
        assertThat(ReadClaims.texts("Pump.txt", """
                ==Care==
                The '''pump''' is oiled by [[Ines Holt|Ines]] as the [https://example.org/a manual] says.
                """)).containsExactly("The pump is oiled by Ines as the manual says.");
        assertThat(WikiText.is(List.of("====== Care ======", "See [[https://example.org/a the manual]] and [[pump]].")))
                .isFalse();
        assertThat(WikiText.is(List.of("== Care", "def oil(): '''Oils it.'''"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"note", "warning", "{note}", "{admonition} Room"})
    void anAdmonitionInAFenceIsText(String kind) {
        assertThat(ReadClaims.texts(
                        "a.md",
                        "```" + kind + "\nThe least clearance of the mast is 108 mm. The boom needs 90 mm.\n```\n"))
                .contains("The least clearance of the mast is 108 mm.", "The boom needs 90 mm.");
    }

    @Test
    void otherNamesOfANoteAreKeptAndASecondBlockOfFrontMatterIsFields() {
        assertThat(ReadClaims.texts("lathe.md", """
                ---
                aliases: [580471, Old Growler]
                ---

                ---
                owner: Runa Halvik
                permalink: farm/lathe
                ---
                # Fenwick lathe
                """))
                .satisfiesExactly(
                        names -> assertThat(names).contains("Fenwick lathe", "also called: 580471, Old Growler"),
                        owner -> assertThat(owner).endsWith("owner: Runa Halvik"));
        assertThat(ReadClaims.texts("a.md", "---\naliases: [/old/lathe]\n---\n---\nThe lathe is green.\n\n---\n"))
                .containsExactly("The lathe is green.");
    }
}
