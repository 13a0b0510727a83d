package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Passage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What notes say when their marks are read as their authors mean them. */
class NotesTest {

    private static List<Passage> passages(String uri, String text) {
        return DocumentReader.read(uri, text, Instant.EPOCH).passages();
    }

    private static List<String> claims(String uri, String text) {
        return passages(uri, text).stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(found -> found.claim().text())
                .toList();
    }

    private static List<String> headings(String uri, String text) {
        return passages(uri, text).stream().map(Passage::heading).distinct().toList();
    }

    @Test
    void oneTildeStrikesOutTooButNotAsAboutOrAsAHomeFolder() {
        assertThat(
                        claims(
                                "a.md",
                                "~The vent opens at 20 degrees.~\n\nThe vent opens at 27 degrees.\n\nIt draws ~2 A at 230 V~ when it starts.\n\nThe copy of ~/notes lies in (~/old) and takes ~5 or ~6 MB."))
                .containsExactly(
                        "The vent opens at 27 degrees.",
                        "It draws ~2 A at 230 V~ when it starts.",
                        "The copy of ~/notes lies in (~/old) and takes ~5 or ~6 MB.");
    }

    @Test
    void whatIsStruckOutIsNotBelieved() {
        assertThat(claims("a.md", """
                # Greenhouse

                ~~The vent opens at 20 degrees.~~ The vent opens at 27 degrees.

                - ~~The ladder is behind the door.~~
                - The ladder is <del>under the bench</del> in the barn.

                | Seed | Bed | Sown |
                |---|---|---|
                | Dill | 4 | 2031 |
                | ~~Leek~~ | 5 | 2024 |
                """))
                .containsExactly(
                        "The vent opens at 27 degrees.",
                        "The ladder is in the barn.",
                        "Seed: Dill; Bed: 4; Sown: 2031");
    }

    @Test
    void whatStandsBelowSomethingStruckOutOrCalledOffIsVoidWithIt() {
        assertThat(claims("a.md", """
                # Routers

                - New router
                  - Password: aster
                - ~~Old router~~
                  - Password: tulip
                - [-] Rent a router
                  - Price: 9 euros

                ## ~~Guests~~

                The guest network is called Heron.

                ```sh
                # no heading
                ```

                ### Hours

                Guests are cut off at 22.

                ## Cables

                The uplink is the red cable.
                """))
                .anyMatch(claim -> claim.contains("aster"))
                .anyMatch(claim -> claim.contains("red cable"))
                .noneMatch(claim -> claim.matches(".*(?:tulip|euros|Heron|cut off).*"));
    }

    @Test
    void aStruckHeadingEndsAtAnUnderlinedOneAndMeansNothingWithinAComment() {
        for (String before : List.of("<!--\n## ~~Old~~\n-->\n", "## ~~Old~~\n\nCables\n------\n"))
            assertThat(claims("a.md", before + "\nThe uplink is the red cable."))
                    .as(before)
                    .anyMatch(claim -> claim.contains("red cable"));
    }

    @Test
    void listsAndLinksOfFrontMatterAreReadAsText() {
        assertThat(passages("a.md", """
                ---
                attendees: [Ana Brink, "Ben Ode"]
                owner: "[[people/cem|Cem Aral]]"
                guests:
                  - "[[Dora Lind]]"
                  - Eli Voss
                tags: [club, minutes]
                none: []
                project: [[ ]]
                hide: [toc]
                servers:
                  - host: a
                ---
                """))
                .extracting(Passage::text)
                .containsExactly("attendees: Ana Brink, Ben Ode", "owner: Cem Aral", "guests: Dora Lind, Eli Voss");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Morgen kommt der Dachdecker.              | Morgen (2026-03-05) kommt
            Ma\u00F1ana viene el techador.            | (2026-03-05) viene
            Le couvreur vient apr\u00E8s-demain.      | demain (2026-03-06)
            Le couvreur est venu hier pour le toit.   | hier (2026-03-03)
            Ana chairs tomorrow's meeting.            | tomorrow's (2026-03-05) meeting
            Der Dachdecker ist hier und bleibt.       | hier und
            De sleutel ligt hier en de fiets ook.     | hier en
            Der Morgen war kalt und nass.             | Morgen war
            """)
    void aDayThatIsToldFromTheNotesOwnGetsItsDate(String written, String read) {
        assertThat(passages("2026-03-04.md", written).getFirst().text()).contains(read);
    }

    @Test
    void theMarksOfManualsAreNoText() {
        assertThat(claims("a.md", """
                # Kiln

                {% hint style="info" %}
                The kiln holds 40&#x20;litres.
                {% endhint %}

                <figure><img src="k.png" alt=""><figcaption><p>Kiln 3 from the front</p></figcaption></figure>

                :::tip[Cooling]
                It cools for nine hours.
                :::

                !!! warning "Gloves"

                    Gloves are worn above 60 degrees.

                === "Clay"

                    Clay dries for a week.

                Write to <keeper> when it is done.
                """))
                .containsExactly(
                        "The kiln holds 40 litres.",
                        "Kiln: It cools for nine hours.",
                        "Gloves are worn above 60 degrees.",
                        "Clay dries for a week.",
                        "Write to <keeper> when it is done.");
        assertThat(headings("a.md", "# Kiln\n\n=== \"Clay\"\n\n    Clay dries for a week.\n\nGlaze dries faster.\n"))
                .containsExactly("Kiln \u203a Clay", "Kiln");
    }

    @Test
    void aListBelongsToTheSentenceThatAnnouncesIt() {
        assertThat(claims("a.md", """
                # Ferry

                The following animals are **not** taken along.

                * Horses
                * Bees that swarm
                """))
                .containsExactly("The following animals are not taken along: Horses; Bees that swarm");
    }

    @Test
    void aTableInHtmlIsOneOfMarkdown() {
        assertThat(claims("a.md", """
                # Lamps

                <table>
                <thead>
                <tr><th>Lamp</th><th>Watts</th><th>Price</th></tr>
                </thead>
                <tr><td><b>Wick 2</b></td>
                    <td>7</td><td>$ 9.50</td></tr>
                <TR><TD>Wick 4<TD>11<TD>$ 12</TR>
                </table>

                The lamps hang in the barn.
                """))
                .containsExactly(
                        "Lamp: Wick 2; Watts: 7; Price: $ 9.50",
                        "Lamp: Wick 4; Watts: 11; Price: $ 12",
                        "The lamps hang in the barn.");
    }

    @Test
    void whatAMeetingDecidedSaysOnWhat() {
        assertThat(claims("a.md", """
                # Board of the allotments

                ## Second water tank

                Rejected unanimously, as the roof is too weak.

                ## Balance

                EUR 1,204.50
                """))
                .containsExactly(
                        "Board of the allotments / Second water tank: Rejected unanimously, as the roof is too weak.",
                        "Board of the allotments / Balance: EUR 1,204.50");
    }

    @Test
    void aShortSentenceAndOneWithoutSpacesStateSomething() {
        assertThat(claims("a.md", "Greta speaks Danish.\n")).containsExactly("Greta speaks Danish.");
        assertThat(claims("a.md", "\u6c34\u6cf5\u5728\u4e8c\u697c\u3002\u6c34\u6cf5\u5728\u54ea\u91cc\uff1f\n"))
                .containsExactly("\u6c34\u6cf5\u5728\u4e8c\u697c\u3002");
    }

    @Test
    void anOpenTaskIsNotDone() {
        assertThat(claims("a.md", """
                # Roof

                - [ ] The gutter is repaired
                - [x] The chimney is swept
                - [-] The skylight is replaced
                - TODO The ladder is painted
                """))
                .containsExactly(
                        "Roof: To do: The gutter is repaired",
                        "Roof: Done: The chimney is swept",
                        "Roof: To do: The ladder is painted");
    }

    @Test
    void aBoxThatWasTypedOrDrawnIsATaskButForTheChoicesOfAForm() {
        String boxes = "\u2610 The van is booked.\n\u2612 The meter is read.\n\n[ ] The kettle is packed.\n";

        for (String name : List.of("a.md", "a.txt"))
            assertThat(claims(name, boxes))
                    .containsExactly(
                            "To do: The van is booked.", "Done: The meter is read.", "To do: The kettle is packed.");
        assertThat(claims("a.md", "# Cover\n\n\u2610 The car is insured \u2612 The van is insured\n\n\u2612 No\n"))
                .noneMatch(claim -> claim.contains("To do") || claim.contains("Done"));
    }

    @Test
    void aFootnoteInItsPlaceIsASentenceOrAnAside() {
        assertThat(
                        claims(
                                "a.md",
                                "The van is from Odo.^[The hire cost 85 pounds] The lift^[see the plan] takes 400 kg. The term x^[n] is small.\n"))
                .containsExactly(
                        "The van is from Odo.",
                        "The hire cost 85 pounds.",
                        "The lift (see the plan) takes 400 kg.",
                        "The term x^[n] is small.");
    }

    @Test
    void whatOnlyLooksLikeAFootnoteOrABoxStays() {
        assertThat(claims("a.md", "The value e^[i times pi] is real.\n\n[x] marks the place of the chest.\n"))
                .noneMatch(claim -> claim.contains("(") || claim.contains("Done"));
        assertThat(claims("a.md", "The fee is approx.^[as of May] 40 euros a day.\n"))
                .anyMatch(claim -> claim.contains("(as of May) 40 euros"));
    }

    @Test
    void aFootnoteBehindASentenceIsNoPartOfTheNext() {
        for (String next : List.of("40 people live below it.", "**People** live below it.", "\"Most\" live below it."))
            assertThat(claims("a.md", "The dam is **safe.**^[The report says otherwise.] " + next))
                    .contains("The dam is safe.")
                    .noneMatch(claim -> claim.contains("("));
        assertThat(claims("a.md", "The child takes vitamin D^[Not more than ten drops.] each day."))
                .containsExactly("The child takes vitamin D (Not more than ten drops) each day.");
    }

    @Test
    void anAbbreviationOrALogoCutsNoSentence() {
        assertThat(claims("a.md", "The firm Acme Inc.^[Founded in Oslo.] sells pumps to Brixa."))
                .containsExactly("The firm Acme Inc. (Founded in Oslo) sells pumps to Brixa.");
        assertThat(claims("a.md", "![Acme](logo.png) Cloud stores all files in Oslo."))
                .containsExactly("Acme Cloud stores all files in Oslo.");
        assertThat(claims("a.md", "[x] represents the floor of the number x."))
                .noneMatch(claim -> claim.contains("Done"));
    }

    @Test
    void aBoxThatIsUrgentOrInDoubtIsNotDone() {
        assertThat(claims("a.md", "- [!] Pay the water bill\n- [?] Book the ferry\n"))
                .containsExactly("To do: Pay the water bill", "To do: Book the ferry");
    }

    @Test
    void aBlockOfTheSameNoteStandsWhereItIsNamed() {
        String id = "6571aa10-1b2c-4d3e-8f40-aa11bb22cc77";

        assertThat(claims("a.md", "- the town hall\n  id:: " + id + "\n- The raffle takes place in ((" + id + ")).\n"))
                .contains("The raffle takes place in the town hall.");
    }

    @Test
    void whatExcalidrawWritesForItselfIsNoClaim() {
        assertThat(claims(
                        "a.md",
                        "==\u26A0  Switch to EXCALIDRAW VIEW in the menu. \u26A0==\n\nThe pond is 80 cm deep.\n\n"
                                + "ab".repeat(20) + ": [[Pond 1.png]]\n"))
                .containsExactly("The pond is 80 cm deep.");
    }

    @Test
    void aTickedBoxMayGoOnInLowerCase() {
        assertThat(claims("a.md", "[x] buy milk\n[ ] call the plumber\n[x] pay the rent\n"))
                .containsExactly("Done: buy milk", "To do: call the plumber", "Done: pay the rent");
    }

    @Test
    void aTaskOfLogseqHasItsDay() {
        assertThat(claims("a.md", "- TODO The skeg is patched\n  SCHEDULED: <2027-01-09 Sat>\n"))
                .containsExactly("To do: The skeg is patched (scheduled 2027-01-09 Sat)");
    }

    @Test
    void theSameLineInTwoNotesIsTwoFacts() {
        String line = "Owner: Ruben\nService day: Monday\n";

        assertThat(claims("a.md", "# North pump\n\n" + line))
                .containsExactly("North pump: Owner: Ruben", "North pump: Service day: Monday");
        assertThat(claims("South pump.md", line))
                .containsExactly("South pump: Owner: Ruben", "South pump: Service day: Monday");
        assertThat(claims("a.md", "# Fleet\n\n- East pump\n  - Owner: Mila\n  - red paint\n"))
                .containsExactly("Fleet / East pump: Owner: Mila", "Fleet / East pump: red paint");
    }

    @Test
    void aSentenceThatCanStandAloneKeepsItsWords() {
        assertThat(claims("a.md", "# North pump\n\nThe north pump runs at 7.\n\nPort of Gardenhub: 7070\n"))
                .containsExactly("The north pump runs at 7.", "Port of Gardenhub: 7070");
    }

    @Test
    void aCommandBelongsToItsHeading() {
        assertThat(claims("a.md", """
                # Lantern

                ## Start again

                ```sh
                $ systemctl restart lantern
                ```

                ## Make a copy

                Run this at night:

                ```
                lanternctl copy --all
                ```

                ## Example

                ```java
                int wicks = 3;
                ```
                """))
                .containsExactly(
                        "Start again: systemctl restart lantern",
                        "Lantern / Make a copy: Run this at night: lanternctl copy --all",
                        "Lantern / Example: int wicks = 3;");
    }

    @Test
    void fieldsCallOutsAndLinksReadAsText() {
        String note = """
                # Canoe

                - length:: 5 metres
                - id:: 64a1f0c2
                - maker:: Ines Falk

                > [!warning] Rapids
                > The canoe tips over beyond 3 metres a second.

                > [!tip]- Paint
                > The paint holds two summers.

                [[Boats/Canoe Two|The second one]] is ==green==. It hangs in [[Boat house#Loft]]. ^a1b2c3
                ![[canoe.png]]
                """;

        assertThat(claims("a.md", note))
                .containsExactly(
                        "Canoe: length: 5 metres",
                        "Canoe: maker: Ines Falk",
                        "The canoe tips over beyond 3 metres a second.",
                        "The paint holds two summers.",
                        "The second one is green.",
                        "Canoe: It hangs in Boat house, Loft.");
        assertThat(headings("a.md", note)).containsExactly("Canoe", "Canoe \u203A Rapids", "Canoe \u203A Paint");
    }

    @Test
    void frontMatterGivesTitleDateAndFields() {
        String note =
                "---\ntitle: Mill\ndate: 2025-03-04T10:00:00\nauthor: Jon Pell\nlayout: post\ndraft: true\n---\nThe mill stands in Orrby.\n";

        assertThat(claims("a.md", note)).containsExactly("Mill: author: Jon Pell", "The mill stands in Orrby.");
        assertThat(headings("a.md", note)).containsExactly("Mill \u203A 2025-03-04");
    }

    @Test
    void whatJoplinKeepsOfANoteIsNoClaim() {
        String note = """
                Yoghurt

                The milk is heated to 85 degrees.

                id: 0123456789abcdef0123456789abcdef
                created_time: 2025-11-02T07:14:09.120Z
                is_todo: 0
                type_: 1
                """;

        assertThat(claims("0123456789abcdef.md", note)).containsExactly("The milk is heated to 85 degrees.");
        assertThat(headings("0123456789abcdef.md", note)).containsExactly("Yoghurt \u203A 2025-11-02");
    }

    @Test
    void twoDaysAreNotOneAndCodeHasNoDates() {
        assertThat(claims(
                        "2026-05-08.md",
                        "The boiler is checked the day after tomorrow.\n\nDer Kessel wurde heute Morgen gewartet.\n"))
                .containsExactly(
                        "The boiler is checked the day after tomorrow (2026-05-10).",
                        "Der Kessel wurde heute Morgen (2026-05-08) gewartet.");
        assertThat(passages(
                        "2026-05-08.md",
                        "Use `journalctl --since yesterday` for the log:\n\n```\ndate -d tomorrow\n```\n"))
                .isNotEmpty()
                .noneMatch(passage -> passage.text().contains("2026"));
    }

    @Test
    void aCommentInCodeHidesNothingAndOneOfObsidianIsNoClaim() {
        assertThat(claims(
                        "a.md",
                        "A comment begins with `<!--` in HTML.\n\nThe dome is red. %% The dome may be blue. %%\n"))
                .hasSize(2)
                .endsWith("The dome is red.");
    }

    @Test
    void aBoxWithoutATickIsSomethingToDoInPlainTextToo() {
        assertThat(passages("todo.txt", "- [ ] Paid the water bill of 90 euros\n")
                        .getFirst()
                        .text())
                .contains("To do: Paid");
    }

    @Test
    void tomorrowIsADateInANoteOfADay() {
        assertThat(claims("journal/2026_05_08.md", "The boiler is checked tomorrow at 9.\n"))
                .containsExactly("The boiler is checked tomorrow (2026-05-09) at 9.");
        assertThat(claims("a.md", "# 2026-05-08\n\nThe boiler was checked last Monday, and the next Friday is free.\n"))
                .containsExactly("The boiler was checked last Monday (2026-05-04), and the next Friday is free.");
        assertThat(claims("a.md", "The boiler is checked tomorrow at 9.\n"))
                .containsExactly("The boiler is checked tomorrow at 9.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.md        | # Car insurance, letter of 4 November 2025 | 2025-11-04
            a.md        | # Minutes, October 13th, 2026              | 2026-10-13
            a.md        | # Protokoll vom 8. März 2026               | 2026-03-08
            a.md        | # Compte rendu du 1er août 2026            | 2026-08-01
            a.md        | Husum, 2 October 2026                      | 2026-10-02
            a.txt       | Letter to parents, 30 November 2026        | 2026-11-30
            2026-11-30.txt | Dear parents,                           | 2026-11-30
            a.md        | # The party on Saturday 12 June 2026       |
            a.md        | # From 10 to 14 May 2027                   |
            a.md        | # The summers of 12 May 2025 and 13 May 2026 |
            a.md        | We met on 2 October 2026.                  |
            a.md        | # Room 31 September 2026                   |
            """)
    void aLetterSaysWhenItWasWritten(String name, String first, @Nullable String date) {
        String heading = headings(name, first + "\n\nThe hall is closed.\n").getLast();

        if (date == null) assertThat(heading).doesNotContainPattern("\\d{4}-");
        else assertThat(heading).endsWith(date);
    }

    @Test
    void aSentenceThatPointsToTheOneBeforeNamesItsThing() {
        assertThat(claims("a.md", "# School\n\nThe class trip of 6b goes to Husum. It costs 285 euros.\n"))
                .contains("School / The class trip of 6b: It costs 285 euros.");
        assertThat(claims("a.md", "# School\n\nThe parents' evening has been moved. It takes place in the library.\n"))
                .contains("School / The parents' evening: It takes place in the library.");
        assertThat(claims("a.md", "# School\n\nThe hall is cold. It has no heating.\n"))
                .contains("School: It has no heating.");
    }

    @Test
    void eachPartOfADiaryIsOfItsOwnDay() {
        List<Passage> parts = passages(
                "a.md",
                "# Club\n\n## 2026-05-08\n\nThe fee is 36 euros.\n\n## Meeting of 9 June 2026\n\nThe fee is 42 euros from tomorrow.\n");

        assertThat(parts)
                .extracting(Passage::heading)
                .containsExactly("Club \u203A 2026-05-08", "Club \u203A Meeting of 9 June 2026 \u203A 2026-06-09");
        assertThat(parts.getLast().text()).endsWith("tomorrow (2026-06-10).");
    }

    @Test
    void fragmentsOfAListSayWhatTheHeadingNames() {
        assertThat(claims("a.md", "# Shopping list\n\n- red paint\n- two brushes\n"))
                .containsExactly("Shopping list: red paint; two brushes");
        assertThat(claims("a.md", "# Guide\n\n## Contents\n\n- Ports\n- Storage\n"))
                .isEmpty();
    }

    @Test
    void sentencesOfOtherLanguagesNeedNoFullStop() {
        assertThat(claims("a.md", """
                # Werkstatt

                - Die Säge hängt neben dem Fenster
                - La llave está en el cajón
                - La clé est dans le tiroir
                """))
                .containsExactly(
                        "Die Säge hängt neben dem Fenster", "La llave está en el cajón", "La clé est dans le tiroir");
    }

    @Test
    void aLinkInACellIsTheWordsThatItShows() {
        assertThat(claims(
                        "a.md",
                        "| Wine | Maker | Year |\n|---|---|---|\n| Riesling | [[Weingut Orrin\\|Orrin]] | 2019 |"))
                .containsExactly("Wine: Riesling; Maker: Orrin; Year: 2019");
    }

    @Test
    void commentsOfObsidianAreNotBelievedAndATaskOfNowIsNotDone() {
        assertThat(claims("a.md", """
                The vent opens at 27 degrees.%%It opens at 20 degrees.%%

                %% draft
                The ladder is behind the door.

                The hose is in the hall.
                %%

                - NOW The gutter is repaired

                %%

                The spade is in the barn. %%check%%
                """))
                .containsExactly(
                        "The vent opens at 27 degrees.", "To do: The gutter is repaired", "The spade is in the barn.");
    }

    @Test
    void aTableOfConfluenceWithoutAHeadKeepsItsFirstRow() {
        assertThat(claims(
                        "a.md",
                        "||||\n<colgroup><col /></colgroup>|---|---|---|\n|Ada|Sales|Oslo|\n|Ben|Repairs|Kiel|\n"))
                .hasSize(2);
    }

    @Test
    void aTableOfConfluenceHasItsHeadThoughWidthsStandBeforeItsRule() {
        assertThat(claims("a.md", """
                ||||
                <colgroup><col /><col /><col /></colgroup>|---|---|---|
                |Part|Importance|Notes|
                |Float switch|High|<ul><li>Must be small</li><li>Use brass</li></ul>|
                """))
                .containsExactly("Part: Float switch; Importance: High; Notes: Must be small, Use brass");
    }

    @Test
    void frontMatterTellsTheWeightOfAThingAndNotThatOfAPage() {
        assertThat(claims("a.md", "---\ntitle: Anvil\nweight: 12 kg\ncolor: red\nlanguage: en\n---\n"))
                .containsExactly("Anvil: weight: 12 kg", "Anvil: color: red");
        assertThat(claims("a.md", "---\ntitle: Anvil\nweight: 12\n---\n")).isEmpty();
    }

    @Test
    void aNoticeOfAChatIsNoPartOfTheMessageBeforeIt() {
        assertThat(claims("chat.txt", """
                31/12/2025, 21:04 - Nora: The hut is open.
                31/12/2025, 21:05 - Emil: The stove is lit.
                01/01/2026, 09:15 - Emil: The code of the hut is 5518
                01/01/2026, 09:16 - Nora added Piet
                """))
                .anyMatch(claim -> claim.endsWith("5518"))
                .noneMatch(claim -> claim.contains("Piet"));
    }
}
