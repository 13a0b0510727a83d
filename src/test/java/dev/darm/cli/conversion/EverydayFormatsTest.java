package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calendars, address books, subtitles, rich text, and the exports of programs for notes. */
class EverydayFormatsTest {

    @Test
    void aWebPageIsKnownUnderTheNameOfALog() {
        byte[] page = "<!DOCTYPE html>\n<p>The kiln is cold.</p>".getBytes(StandardCharsets.UTF_8);

        assertThat(FileFormat.of("logs/2026-03-04.log", page)).contains(FileFormat.HTML);
        assertThat(FileFormat.of("wiki.old/Kiln", page)).contains(FileFormat.HTML);
        assertThat(FileFormat.of("kiln.md", page)).isEmpty();
    }

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @TempDir
    Path folder;

    private static FileFormat format(Path file) throws IOException {
        return FileFormat.of(file.toString(), Files.readAllBytes(file)).orElseThrow();
    }

    private String text(String name, String content) throws IOException, NotConverted {
        Path file = Files.writeString(folder.resolve(name), content);
        return SampleFiles.text(file, format(file));
    }

    static List<String> claims(String markdown) {
        var read = (DocumentReader.Readable)
                DocumentReader.read("a.md", markdown.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
        return read.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(found -> found.claim().text())
                .toList();
    }

    /** A tilde ends a line. */
    private List<String> calendar(String components) throws IOException, NotConverted {
        Path file = Files.writeString(
                folder.resolve("a.ics"),
                ("BEGIN:VCALENDAR~VERSION:2.0~" + components + "~END:VCALENDAR~").replace("~", "\r\n"));
        List<ConvertedText> texts = new ArrayList<>();
        CalendarMarkdown.read(file, BERLIN, SampleFiles.sink(texts));
        return claims(texts.getFirst().text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            DTSTART:20260630T223000Z~DURATION:PT1H~LOCATION:Pier 4\\, Hu~ sum ¦ Date: Wednesday, 1 July 2026; Time: 00:30 to 01:30; Location: Pier 4, Husum
            DTSTART;VALUE=DATE:20260703~DTEND;VALUE=DATE:20260704            ¦ Date: Friday, 3 July 2026
            DTSTART;VALUE=DATE:20260703~DTEND;VALUE=DATE:20260706            ¦ Date: Friday, 3 July 2026 to Sunday, 5 July 2026
            DTSTART;TZID=Europe/Berlin:20260703T090000~DTEND;TZID=Europe/London:20260703T093000 ¦ 2026; Time: 09:00 to 09:30 (Europe/London)
            DTSTART:20260703T090000~STATUS:CANCELLED~LOCATION:Pier            ¦ Date: cancelled, was 3 July 2026
            DTSTART:20260703T090000~BEGIN:VALARM~DESCRIPTION:Ring~END:VALARM  ¦ Time: 09:00
            DTSTART:20260703T090000~ATTENDEE;CN=Ada:x~ATTENDEE;CN=Ben;PARTSTAT=DECLINED:y ¦ With: Ada
            DTSTART:20260630T223000Z~RRULE:FREQ=WEEKLY;BYDAY=TU               ¦ Tuesday, 30 June 2026; Time: 22:30 (UTC); Repeats: every week on Tuesday
            DTSTART;TZID=Asia/Tokyo:20260706T070000~RRULE:FREQ=WEEKLY~EXDATE:20260712T220000Z ¦ but not on 13 July 2026
            DTSTART;VALUE=DATE:16040312~RRULE:FREQ=YEARLY                     ¦ Regatta; Repeats: every year on 12 March
            DTSTART:20260703T090000~LOCATION:https://example.org/j?pwd=tulip  ¦ pwd=(not read)
            """)
    void anEventIsOneClaim(String lines, String end) throws Exception {
        assertThat(calendar("BEGIN:VEVENT~SUMMARY:Regatta~" + lines + "~END:VEVENT"))
                .singleElement()
                .asString()
                .contains("Regatta")
                .endsWith(end);
    }

    @Test
    void aSeriesNamesTheDaysOnWhichItIsNot() throws Exception {
        String event = "BEGIN:VEVENT~UID:7~SUMMARY:Choir~%s~END:VEVENT";

        assertThat(calendar(event.formatted("DTSTART:20260703T190000~RRULE:FREQ=WEEKLY~EXDATE:20260717T190000") + "~"
                        + event.formatted("RECURRENCE-ID:20260710T190000~DTSTART:20260711T190000")
                        + "~BEGIN:VTODO~SUMMARY:Pay the rent~DUE:20260801~END:VTODO"))
                .satisfiesExactly(
                        series -> assertThat(series)
                                .endsWith("every week on Friday, but not on 10 July 2026, 17 July 2026"),
                        moved -> assertThat(moved).contains("Choir (as an exception)", "Saturday, 11 July 2026"),
                        task -> assertThat(task).isEqualTo("To do: Pay the rent (due on 1 August 2026)"));
    }

    @Test
    void anExceptionThatRepeatsTheRuleOfItsSeriesIsNoSeries() throws Exception {
        String event = "BEGIN:VEVENT~UID:7~SUMMARY:Choir~RRULE:FREQ=WEEKLY~%s~END:VEVENT~";

        assertThat(calendar(event.formatted("DTSTART:20260703T190000")
                                + event.formatted("RECURRENCE-ID:20260710T190000~DTSTART:20260711T190000"))
                        .getLast())
                .contains("Saturday, 11 July 2026")
                .doesNotContain("every", "first on");
    }

    @Test
    void anExceptionThatIsWrittenInUtcIsOnTheDayOfItsSeries() throws Exception {
        String event = "BEGIN:VEVENT~UID:7~SUMMARY:Choir~%s~END:VEVENT~";

        assertThat(calendar(event.formatted("RECURRENCE-ID:20260711T000000Z~STATUS:CANCELLED")
                        + event.formatted("RECURRENCE-ID:20260718T000000Z~DTSTART:20260718T000000Z~LOCATION:Pier")
                        + event.formatted("DTSTART;TZID=America/New_York:20260703T200000~RRULE:FREQ=WEEKLY")))
                .satisfiesExactly(
                        dropped -> assertThat(dropped).endsWith("cancelled, was 10 July 2026"),
                        elsewhere -> assertThat(elsewhere)
                                .contains("Friday, 17 July 2026; Time: 20:00 (America/New_York)")
                                .doesNotContain("exception"),
                        series -> assertThat(series).endsWith("but not on 10 July 2026"));
    }

    @Test
    void inRichTextASentenceGoesOnOverADeletedEndOfAParagraph() throws Exception {
        assertThat(text(
                        "a.rtf",
                        "{\\rtf1 Guests may not {\\deleted smoke.\\par Members may }park here.\\par Ask.\\par}"))
                .isEqualTo("Guests may not park here.\n\nAsk.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            FREQ=YEARLY                                       ¦ every year on 3 July
            FREQ=MONTHLY;INTERVAL=2;BYDAY=2MO;COUNT=6         ¦ every 2 months on the second Monday, 6 times in all
            FREQ=MONTHLY;BYDAY=FR;BYSETPOS=-1                 ¦ every month on the last Friday
            FREQ=MONTHLY;BYMONTHDAY=15,-1                     ¦ every month on day 15 and the last day
            FREQ=DAILY;UNTIL=20260709T225959Z                 ¦ every day until 10 July 2026
            FREQ=MONTHLY;BYDAY=MO,TU;BYSETPOS=1               ¦ every month on the first Monday or Tuesday
            FREQ=YEARLY;BYWEEKNO=20                           ¦ by the rule FREQ=YEARLY BYWEEKNO=20
            """)
    void aRuleOfRepetitionIsSaidInWordsOrAsItIs(String rule, String words) {
        assertThat(Recurrence.words(
                        rule,
                        new CalendarTime(LocalDateTime.of(2026, 7, 3, 9, 0).atZone(BERLIN), true, "")))
                .isEqualTo(words);
    }

    @Test
    void aDayThatBeginsALineIsNoNumberOfAList() {
        assertThat(claims(MarkdownText.paragraphs("3. März ist das Fest im Hafen.")))
                .singleElement()
                .asString()
                .startsWith("3");
    }

    @Test
    void twoVoicesInOneLineAndWordsInBracketsStay() throws Exception {
        assertThat(text(
                        "a.vtt",
                        "WEBVTT\n\n00:01.000 --> 00:02.000\n<v Ada>It is [not] <5 m and >2 m.</v> <v Ben>No.</v>\n"))
                .isEqualTo("> [!quote] Ada\n> It is [not] <5 m and >2 m.\n\n> [!quote] Ben\n> No.");
        assertThat(text(
                        "b.vtt",
                        "WEBVTT\n\n00:01.000 --> 00:02.000\nAda: Yes.\n\n00:02.000 --> 00:03.000\nDr. Ben Berg: No.\n"))
                .endsWith("> [!quote] Dr. Ben Berg\n> No.");
    }

    @Test
    void richTextKeepsSymbolsBoxesAndMergedCells() throws Exception {
        assertThat(text("a.rtf", """
                {\\rtf1\\ansi{\\fonttbl{\\f0 Arial;}{\\f1\\fcharset2 Symbol;}}Take {\\shp{\\*\\shpinst{\\shptxt\\pard Draft\\par}}}50 {\\f1 m}g.\\par
                {\\field{\\*\\fldinst FORMCHECKBOX {\\*\\formfield{\\fftype1\\ffres0}}}{\\fldrslt}}Smoker\\par
                \\trowd\\cellx1000\\cellx2000\\cellx3000\\intbl Name\\cell Town\\cell Age\\cell\\row
                \\trowd\\cellx2000\\cellx3000\\intbl Ada\\cell 41\\cell\\row}""")).contains("Take 50 \u00B5g.", "\u2610 Smoker", "| Ada | Ada | 41 |");
    }

    @Test
    void eachNumberOfAnAddressBookNamesItsOwner() throws Exception {
        assertThat(claims(text("a.vcf", """
                BEGIN:VCARD
                VERSION:2.1
                N;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:M=C3=BCller;Ada
                TEL;CELL;PREF:0170 555 01
                END:VCARD
                BEGIN:VCARD
                VERSION:3.0
                FN:Ben Berg
                item1.TEL:0170 555 02
                item1.X-ABLabel:_$!<Boat>!$_
                ADR;TYPE=HOME:;;Pier 4;Husum;;25813;
                BDAY:1604-04-03
                PHOTO;ENCODING=b:AAAA
                END:VCARD
                """)))
                .zipSatisfy(
                        List.of(
                                "Phone number of Ada Müller (mobile): 0170 555 01",
                                "Phone number of Ben Berg (Boat): 0170 555 02",
                                "Address of Ben Berg (home): Pier 4, Husum, 25813",
                                "Birthday of Ben Berg: 3 April"),
                        (claim, said) -> assertThat(claim).endsWith(said));
        assertThat(FileFormat.of("genes.vcf", "##fileformat=VCFv4.2".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void aSentenceOverSeveralCuesIsWholeAndHasItsSpeaker() throws Exception {
        assertThat(text("a.vtt", """
                WEBVTT

                NOTE not said

                a/1
                00:01.000 --> 00:02.000
                <v Ada Holm>The boat costs</v>

                00:02.000 --> 00:03.000 align:start
                <v Ada Holm>9,000 euros &amp; more.</v>

                00:03.000 --> 00:04.000
                <v Ben>[Laughter] That is cheap.</v>
                """))
                .isEqualTo(
                        "> [!quote] Ada Holm\n> The boat costs 9,000 euros & more.\n\n> [!quote] Ben\n> That is cheap.");
        assertThat(text("b.srt", """
                1
                00:00:01,000 --> 00:00:02,000
                the pump lifts

                2
                00:00:02,000 --> 00:00:03,000
                the pump lifts
                30

                3
                00:00:03,000 --> 00:00:04,000
                litres
                """)).isEqualTo("the pump lifts 30 litres");
    }

    @Test
    void richTextKeepsWhatItShows() throws Exception {
        assertThat(text("a.doc", """
                {\\rtf1\\ansi\\ansicpg1252{\\fonttbl{\\f0 Arial;}}{\\*\\generator Pen}{\\header Club}\\pard\\outlinelevel0 Lease\\par
                \\pard It costs {\\strike 800} {\\deleted 850}900 \\'80 for 40 m{\\super 2}.\\par
                {\\listtext \\'95\\tab}Keys\\par
                \\trowd\\intbl Room\\cell Size\\cell\\row\\trowd\\intbl Hall\\cell 30\\cell\\row\\pard}""")).isEqualTo("""
                # Lease

                It costs ~~800~~ 900 € for 40 m².

                - Keys

                | Room | Size |
                | --- | --- |
                | Hall | 30 |""");
    }

    @Test
    void aNoteOfKeepIsItsTextAndOneInTheBinIsNone() throws Exception {
        String note = """
                {"userEditedTimestampUsec": 0, "color": "RED", "isTrashed": %s, "title": "Bike", "textContent": "The code is 1111.",
                 "listContent": [{"text": "Oil it", "isChecked": false}, {"text": "Lock it", "isChecked": true}]}""";

        assertThat(text("a.json", note.formatted(false)))
                .isEqualTo("---\ntitle: Bike\n---\n\nThe code is 1111.\n\n- [ ] Oil it\n- Done: Lock it");
        assertThatThrownBy(() -> text("a.json", note.formatted(true)))
                .isInstanceOfSatisfying(
                        NotConverted.class,
                        e -> assertThat(e.isOfAnotherFormat(FileFormat.KEEP)).isFalse());
        assertThatThrownBy(() -> text("a.html", """
                <div class=note><div class=heading><div class=meta-icons><span class=trashed></span></div></div>The code is 1111.</div>""")).hasMessage("it holds no text");
    }

    @Test
    void aMarkedPassageStandsBelowItsOwnBook() throws Exception {
        String clipping = "%s\r\n- Your %s on page 3 | Added on Friday\r\n\r\n%s\r\n==========\r\n";

        assertThat(text(
                        "My Clippings.txt",
                        clipping.formatted("\uFEFFOars (Holm)", "Highlight", "Row as one.")
                                + clipping.formatted("Sails (Berg)", "Bookmark", "")
                                + clipping.formatted("Tides (Falk)", "Note", "Read it again.")
                                + clipping.formatted("Oars (Holm)", "Highlight", "Rest as one.")))
                .isEqualTo("# Oars (Holm)\n\nRow as one.\n\nRest as one.\n\n# Tides (Falk)\n\nMy note: Read it again.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Note;  Added on Monday, March 2, 2026 8:12:00 PM;     March 2, 2026
            Note;  Added on Monday, 2 March 2026 20:12:00;        2 March 2026
            Notiz; Hinzugefügt am Montag, 2. März 2026 20:12:00;  2. März 2026
            """)
    void aPassageThatWasDrawnOutOnAKindleIsThereOnceAndANoteHasItsDay(String note, String added, String day)
            throws Exception {
        String clipping = "Bees (Holm)\r\n- Your %s on page 3 | " + added + "\r\n\r\n%s\r\n==========\r\n";
        Path file = Files.writeString(
                folder.resolve("My Clippings.txt"),
                clipping.formatted("Highlight", "A queen lays 2000")
                        + clipping.formatted("Highlight", "A queen lays 2000 eggs a day.")
                        + clipping.formatted(note, "The vet comes")
                        + clipping.formatted(note, "The vet comes tomorrow."));

        List<ConvertedText> texts = SampleFiles.texts(file, format(file), ConversionLimits.DEFAULT);

        assertThat(texts)
                .containsExactly(
                        new ConvertedText("", true, "# Bees (Holm)\n\nA queen lays 2000 eggs a day."),
                        new ConvertedText(
                                "#My notes",
                                true,
                                "# Bees (Holm)\n\n## " + day + "\n\nMy note: The vet comes tomorrow."));
        assertThat(claims(texts.getLast().text())).singleElement().asString().contains("2026-03-03");
    }

    @Test
    void theSameWordsAtAnotherPlaceOfTheBookAreAnotherClipping() throws Exception {
        String clipping = "Bees (Holm)\n- Your Highlight on page 3 | Location %s | Added on Friday\n\n%s\n==========\n";

        assertThat(text(
                        "My Clippings.txt",
                        clipping.formatted("70-71", "Drones sting")
                                + clipping.formatted("900-902", "It is a myth that Drones sting")))
                .isEqualTo("# Bees (Holm)\n\nDrones sting\n\nIt is a myth that Drones sting");
    }

    @ParameterizedTest
    @CsvSource({"'', 2027-01-13", "America/Chicago, 2027-01-12", "Nowhere/Town, 2027-01-13"})
    void aTaskOfEvernoteIsDueOnTheDayOfItsOwnZone(String zone, String day) throws Exception {
        assertThat(text("a.enex", """
                        <en-export><note><title>Van</title><task><title>Change the tyres</title>
                        <dueDate>20270113T055959Z</dueDate><timeZone>%s</timeZone></task></note></en-export>
                        """.formatted(zone))).endsWith("- [ ] Change the tyres (due on " + day + ")");
    }

    @Test
    void eachNoteOfEvernoteIsATextWithItsTasksAndFiles() throws Exception {
        String note =
                "<note><title>Boat</title><created>%s</created><content><![CDATA[<en-note>%s</en-note>]]></content>%s</note>";
        String file =
                "<resource><data>JVBERi0=</data><mime>%s</mime><resource-attributes><file-name>%s</file-name></resource-attributes></resource>";
        Path export = Files.writeString(
                folder.resolve("a.enex"),
                "<!DOCTYPE en-export SYSTEM 'http://example.invalid/x.dtd'><en-export>"
                        + note.formatted(
                                "20260403T090000Z",
                                "<div><en-todo/>Paint it</div><ul><li style='--en-checked:false;'><div>Oil it</div></li></ul><en-crypt>AAAA</en-crypt>",
                                file.formatted("application/pdf", "bill.pdf") + file.formatted("image/png", "a.png"))
                        + note.formatted("20260404T090000Z", "", "<task><title>Sell it</title></task>")
                        + "</en-export>");

        assertThat(SampleFiles.texts(export, format(export), ConversionLimits.DEFAULT))
                .containsExactly(
                        new ConvertedText(
                                "#Boat",
                                true,
                                "---\ntitle: Boat\ndate: 2026-04-03\n---\n\nTo do: Paint it\n\n- To do: Oil it"),
                        new ConvertedText(
                                "#Boat 20260404T090000Z",
                                true,
                                "---\ntitle: Boat\ndate: 2026-04-04\n---\n\n- [ ] Sell it"));
        assertThat(SampleFiles.pieces(export, format(export), ConversionLimits.DEFAULT, Attachment.class))
                .extracting(Attachment::name)
                .containsExactly("#Boat#attachments/bill.pdf");
    }

    @Test
    void eachPageOfAnExportOfMediaWikiIsATextAsItsLatestRevisionHasIt() throws Exception {
        String revision = "<revision><timestamp>%s</timestamp><comment>typo</comment><text>%s</text></revision>";
        Path export = Files.writeString(
                folder.resolve("wiki.xml"),
                "<?xml version='1.0'?>\n<mediawiki xmlns='http://www.mediawiki.org/xml/export-0.3/'><siteinfo><namespaces>"
                        + "<namespace key='0'/><namespace key='1'>Diskussion</namespace></namespaces></siteinfo>"
                        + "<page><title>Tools: Lathe</title>"
                        + revision.formatted(
                                "2026-05-01T10:00:00Z",
                                "== Use ==\nThe '''lathe''' stands in the [[Shed|shed]].&lt;ref&gt;Ann&lt;/ref&gt;")
                        + revision.formatted("2026-01-01T10:00:00Z", "The lathe stands in the hall.")
                        + "</page><page><title>Lathe</title>"
                        + revision.formatted("", "#REDIRECT [[Tools: Lathe]]\n[[Category:Tools]]")
                        + "</page><page><title>Diskussion:Lathe</title>" + revision.formatted("", "It should be sold.")
                        + "</page><page><title>Template:Box</title><ns>10</ns>" + revision.formatted("", "A box.")
                        + "</page></mediawiki>");

        assertThat(SampleFiles.texts(export, format(export), ConversionLimits.DEFAULT))
                .containsExactly(new ConvertedText(
                        "#Tools: Lathe",
                        true,
                        "---\ntitle: 'Tools: Lathe'\n---\n\n## Use\nThe lathe stands in the shed."));
        assertThat(SampleFiles.pieces(export, format(export), ConversionLimits.DEFAULT, Omission.class))
                .extracting(Omission::which)
                .containsExactly("Diskussion:Lathe", "Template:Box");
    }

    @Test
    void aFirstRowThatIsWordedLikeTheOthersIsNoHead() throws Exception {
        String rows = "<tr><td>Otter</td><td>2019 Skiff</td></tr><tr><td>Tern</td><td>2016 Skiff</td></tr></table>";

        assertThat(claims(text("a.html", "<table><tr><td>Heron</td><td>2022 Skiff</td></tr>" + rows)))
                .hasSize(3)
                .noneMatch(claim -> claim.contains("Heron") && claim.contains("Otter"));
        assertThat(claims(text("a.html", "<table><tr><td>Boat</td><td>Skiff</td></tr>" + rows)))
                .hasSize(2);
    }

    @Test
    void theWayBackFromAFootnoteIsNoPartOfIt() throws Exception {
        assertThat(text(
                        "a.html",
                        "<p>Ada built it.<a href='#fnref1' class='footnote-back' role='doc-backlink'>\u21A9</a></p>"))
                .isEqualTo("Ada built it.");
    }

    @Test
    void aNotebookIsItsProseAndItsCode() throws Exception {
        assertThat(text("a.ipynb", """
                {"cells": [{"cell_type": "markdown", "source": ["# Power\\n", "It draws 9 W."]},
                           {"cell_type": "code", "source": "print(9)", "outputs": [{"text": "9"}]}]}""")).isEqualTo("# Power\nIt draws 9 W.\n\n```\nprint(9)\n```");
    }

    @Test
    void aCellOfAWebPageOverAllColumnsNamesTheRowsBelowIt() throws Exception {
        String page = "<table><tr><th>Model<th>RAM<th>Disk<tr><td>Wren<td>4 GB<td>64 GB"
                + "<tr><td colspan=3>Discontinued<tr><td>Lark<td>8 GB<td>128 GB</table>";

        assertThat(claims(text("a.html", page)))
                .containsExactly(
                        "Model: Wren; RAM: 4 GB; Disk: 64 GB", "Discontinued: Model: Lark; RAM: 8 GB; Disk: 128 GB");
    }

    @Test
    void aMailOfMailmansArchiveHasItsSenderAndNothingOfWhatWasScrubbed() throws Exception {
        String text = text("a.eml", """
                From: ada at example.org (Ada Brandt)
                Date: Thu, 9 May 2019 11:40:58 +0200
                Subject: Pump

                I have ordered the new pump.
                -------------- next part --------------
                An HTML attachment was scrubbed...
                URL: <http://lists.example.org/pipermail/garden/attachments/20190509/1/attachment.html>
                """);

        assertThat(text).contains("Ada Brandt", "new pump").doesNotContain("scrubbed", "next part", "pipermail");
    }
}
