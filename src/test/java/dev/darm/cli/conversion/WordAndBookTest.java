package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Word files and books: zip archives of XML. */
class WordAndBookTest {

    private static final ConversionLimits SMALL = new ConversionLimits(64, Duration.ofSeconds(60), 200_000, 100_000);

    private static final String END_OF_A_FIELD = "<w:r><w:fldChar w:fldCharType=\"end\"/></w:r>";

    @TempDir
    Path folder;

    private static String paragraph(String style, String runs) {
        return "<w:p><w:pPr>" + style + "</w:pPr>" + runs + "</w:p>";
    }

    private static String run(String text) {
        return "<w:r><w:t xml:space=\"preserve\">" + text + "</w:t></w:r>";
    }

    private static String cell(String text) {
        return "<w:tc>" + paragraph("", run(text)) + "</w:tc>";
    }

    @Test
    void aWordFileKeepsItsHeadingsListsTablesAndStrikes() throws Exception {
        String item = "<w:numPr><w:ilvl w:val=\"0\"/><w:numId w:val=\"1\"/></w:numPr>";
        Path file = SampleFiles.word(
                folder.resolve("a.docx"),
                paragraph("<w:pStyle w:val=\"T\"/>", run("The pier"))
                        + paragraph("<w:pStyle w:val=\"H2\"/>", run("Rust"))
                        + paragraph(
                                "",
                                run("It is ")
                                        + "<w:r><w:rPr><w:strike/></w:rPr><w:t>red</w:t></w:r>"
                                        + "<w:del><w:r><w:delText>never</w:delText></w:r></w:del>"
                                        + run(" green."))
                        + paragraph(item, run("May")) + paragraph(item, run("June"))
                        + "<w:tbl><w:tr>" + cell("Pump") + cell("Port") + "</w:tr><w:tr>" + cell("North")
                        + cell("70") + "</w:tr></w:tbl>");

        assertThat(SampleFiles.text(file, FileFormat.DOCX))
                .isEqualTo("# The pier\n\n## Rust\n\nIt is ~~red~~ green.\n\n- May\n- June\n\n"
                        + "| Pump | Port |\n| --- | --- |\n| North | 70 |");
    }

    private String line(String runs) throws Exception {
        return word(paragraph("", runs));
    }

    private static String field(String data) {
        return "<w:r><w:fldChar w:fldCharType=\"begin\"><w:ffData>" + data + "</w:ffData></w:fldChar></w:r>"
                + END_OF_A_FIELD;
    }

    @Test
    void theFieldsOfAnOldFormSayWhatWasChosen() throws Exception {
        String entries = "<w:listEntry w:val=\"always\"/><w:listEntry w:val=\"never\"/></w:ddList>";

        assertThat(line(run("Fires are ") + field("<w:ddList><w:result w:val=\"1\"/>" + entries) + run(" allowed.")))
                .isEqualTo("Fires are never allowed.");
        assertThat(line(run("Fires are ") + field("<w:ddList>" + entries) + run(" allowed.")))
                .isEqualTo("Fires are always allowed.");
        assertThat(line(run("Paid: ")
                        + field("<w:checkBox><w:default w:val=\"1\"/><w:checked w:val=\"0\"/></w:checkBox>")
                        + run("yes ")
                        + field("<w:checkBox><w:default w:val=\"0\"/><w:checked/></w:checkBox>")
                        + run("no")))
                .isEqualTo("Paid: \u2610 yes \u2612 no");
    }

    @Test
    void soDoThoseOfRichText() throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.rtf"),
                "{\\rtf1 Fires are {\\field{\\*\\fldinst FORMDROPDOWN {\\*\\formfield{\\fftype2\\ffres1\\ffdefres0"
                        + "{\\*\\ffl always}{\\*\\ffl never}}}}{\\fldrslt}} allowed.\\par}");

        assertThat(SampleFiles.text(file, FileFormat.RICH_TEXT)).isEqualTo("Fires are never allowed.");
    }

    @Test
    void aResultThatIsWrittenOutStandsOnceAndHolds() throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.rtf"),
                "{\\rtf1 It is {\\field{\\*\\fldinst FORMDROPDOWN {\\*\\formfield{\\fftype2\\ffres25\\ffdefres0"
                        + "{\\*\\ffl red}{\\*\\ffl green}}}}{\\fldrslt green}}.\\par}");
        String list = field("<w:ddList><w:listEntry w:val=\"2\"/></w:ddList>");

        assertThat(SampleFiles.text(file, FileFormat.RICH_TEXT)).isEqualTo("It is green.");
        assertThat(line(run("Guests: ") + list.replace(END_OF_A_FIELD, run("2") + END_OF_A_FIELD)))
                .isEqualTo("Guests: 2");
    }

    @Test
    void aStyleStrikesWordsOutUnlessTheySayOtherwise() throws Exception {
        String styled = "<w:r><w:rPr><w:rStyle w:val=\"Gone\"/>%s</w:rPr><w:t>not</w:t></w:r>";

        assertThat(line(run("It is ") + styled.formatted("") + run(" open."))).isEqualTo("It is ~~not~~ open.");
        assertThat(line(run("It is ") + styled.formatted("<w:strike w:val=\"0\"/>") + run(" open.")))
                .isEqualTo("It is not open.");
    }

    @Test
    void aFormulaKeepsItsBarsAndLosesWhatIsStruckOut() throws Exception {
        String e = "<m:e><m:r><m:t>%s</m:t></m:r></m:e>";

        assertThat(line("<m:oMath><m:bar><m:barPr><m:pos m:val=\"top\"/></m:barPr>" + e.formatted("A")
                        + "</m:bar><m:r><m:t>=</m:t></m:r><m:borderBox><m:borderBoxPr><m:strikeH m:val=\"1\"/></m:borderBoxPr>"
                        + e.formatted("40")
                        + "</m:borderBox><m:d><m:e><m:f><m:fPr><m:type m:val=\"noBar\"/></m:fPr><m:num><m:r><m:t>5</m:t></m:r></m:num>"
                        + "<m:den><m:r><m:t>2</m:t></m:r></m:den></m:f></m:e></m:d></m:oMath>"))
                .isEqualTo("A\u0305=(5, 2)");
    }

    @Test
    void linesOfCodeInAWordFileAreOneBlock() throws Exception {
        String fixed = "<w:r><w:rPr><w:rFonts w:ascii=\"Consolas\"/></w:rPr><w:t>darm up</w:t></w:r>";
        Path file = SampleFiles.word(
                folder.resolve("a.docx"),
                paragraph("", run("Type ") + fixed + run(" and wait:"))
                        + paragraph("<w:pStyle w:val=\"C\"/>", run("if it is:"))
                        + paragraph("<w:pStyle w:val=\"C\"/>", run("  fine")));

        assertThat(SampleFiles.text(file, FileFormat.DOCX))
                .isEqualTo("Type `darm up` and wait:\n\n```\nif it is:\n  fine\n```");
    }

    @Test
    void aBookIsReadInItsOrderWithTitleAndAuthor() throws Exception {
        Path file = SampleFiles.book(folder.resolve("a.epub"), "<h1>Wood</h1><p>It is <s>oak</s> larch.</p>");

        assertThat(SampleFiles.text(file, FileFormat.EPUB))
                .isEqualTo("---\ntitle: The Pier\nauthor: Ada Holm\n---\n\n# Wood\n\nIt is ~~oak~~ larch.\n\n"
                        + "## Rust\n\nIt is painted in May.");
    }

    @Test
    void whatUnpacksBeyondTheLimitIsRefused() throws IOException {
        String zeros = "<p>" + "0".repeat(300_000) + "</p>";
        Path book = SampleFiles.book(folder.resolve("a.epub"), zeros);
        Path word = SampleFiles.word(folder.resolve("a.docx"), paragraph("", run("0".repeat(300_000))));

        assertThat(Files.size(book)).isLessThan(10_000);
        assertThatThrownBy(() -> SampleFiles.texts(book, FileFormat.EPUB, SMALL))
                .isInstanceOf(NotConverted.class)
                .hasMessage("unpacked it is larger than 195 KiB");
        assertThatThrownBy(() -> SampleFiles.texts(word, FileFormat.DOCX, SMALL))
                .hasMessage("unpacked it is larger than 195 KiB");
    }

    @Test
    void badFilesSayWhatIsWrongWithThem() throws IOException {
        Path whole = SampleFiles.word(folder.resolve("a.docx"), paragraph("", run("a")));
        byte[] bytes = Files.readAllBytes(whole);
        Path half = Files.write(folder.resolve("half.docx"), Arrays.copyOf(bytes, bytes.length / 2));
        Path locked = Files.write(
                folder.resolve("locked.docx"), new byte[] {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0, 0, 0, 0, 0});
        Path empty = Files.write(folder.resolve("empty.docx"), new byte[0]);

        assertThatThrownBy(() -> SampleFiles.text(half, FileFormat.DOCX)).hasMessage("it is damaged or not complete");
        assertThatThrownBy(() -> SampleFiles.text(locked, FileFormat.DOCX))
                .hasMessageStartingWith("it needs a password");
        assertThatThrownBy(() -> SampleFiles.text(empty, FileFormat.DOCX)).hasMessage("it is empty");
        assertThatThrownBy(() -> SampleFiles.text(whole, FileFormat.EPUB)).hasMessageStartingWith("it is no EPUB");
    }

    @Test
    void aDefinitionInAWordFileKeepsItsTerm() throws Exception {
        Path file = SampleFiles.word(
                folder.resolve("terms.docx"),
                paragraph("<w:pStyle w:val=\"DT\"/>", run("Quay"))
                        + paragraph("<w:pStyle w:val=\"D\"/>", run("A wall for ships."))
                        + paragraph("", run("The gate is red.")));

        assertThat(SampleFiles.text(file, FileFormat.DOCX)).isEqualTo("- Quay: A wall for ships.\n\nThe gate is red.");
    }

    private String word(String body) throws IOException, NotConverted {
        return SampleFiles.text(SampleFiles.word(folder.resolve("a.docx"), body), FileFormat.DOCX);
    }

    private static String term(String name, String text) {
        return "<m:%1$s><m:r><m:t>%2$s</m:t></m:r></m:%1$s>".formatted(name, text);
    }

    @Test
    void aFormulaKeepsItsValue() throws Exception {
        String half = "<m:oMath><m:f>" + term("num", "1") + term("den", "2") + "</m:f></m:oMath>";
        String million = "<m:oMath><m:sSup>" + term("e", "10") + term("sup", "6") + "</m:sSup></m:oMath>";
        String root = "<m:oMath><m:rad><m:deg/>" + term("e", "a+b") + "</m:rad><m:d><m:dPr><m:begChr m:val=\"{\"/>"
                + "<m:endChr m:val=\"}\"/></m:dPr>" + term("e", "x") + "</m:d></m:oMath>";

        assertThat(word(paragraph("", run("Take 2") + half + run(" of ") + million + run(" and ") + root)))
                .isEqualTo("Take 2 1/2 of 10⁶ and √(a+b){x}");
    }

    @Test
    void aProductBelowTheLineOfAFractionStaysThere() throws Exception {
        assertThat(word(paragraph("", "<m:oMath><m:f>" + term("num", "1") + term("den", "2n") + "</m:f></m:oMath>")))
                .isEqualTo("1/(2n)");
    }

    @Test
    void aSentenceGoesOnOverADeletedEndOfAParagraph() throws Exception {
        String open =
                "<w:p><w:pPr><w:rPr><w:del/></w:rPr></w:pPr>%s<w:del><w:r><w:delText>smoke.</w:delText></w:r></w:del></w:p>";

        assertThat(word(open.formatted(run("Guests may not ")) + "<w:bookmarkEnd/>" + open.formatted("")
                        + paragraph("", run("park here.")) + open.formatted(run("Ask.")) + paragraph("", run("Pay."))))
                .isEqualTo("Guests may not park here.\n\nAsk.\n\nPay.");
    }

    @Test
    void aHeadingThatWasMovedAwayMakesNoHeadingOfWhatFollowedIt() throws Exception {
        String moved = "<w:p><w:pPr><w:outlineLvl w:val=\"0\"/><w:rPr><w:moveFrom/></w:rPr></w:pPr><w:moveFrom>"
                + run("Boats") + "</w:moveFrom></w:p>";

        assertThat(word(moved + paragraph("", run("Ask.")))).isEqualTo("Ask.");
    }

    @Test
    void signsOfTheFontSymbolAreWhatItShows() throws Exception {
        String sign = "<w:r><w:sym w:font=\"Symbol\" w:char=\"%s\"/></w:r>";
        String letter = "<w:r><w:rPr><w:rFonts w:ascii=\"Symbol\"/></w:rPr><w:t>m</w:t></w:r>";

        assertThat(word(paragraph(
                        "",
                        run("Give 5 ")
                                + letter
                                + run("g at ")
                                + sign.formatted("F0A3")
                                + sign.formatted("F02D")
                                + run("18")
                                + sign.replace("Symbol", "Wingdings 2").formatted("00A3")
                                + run("degrees."))))
                .isEqualTo("Give 5 µg at ≤-18 degrees.");
    }

    @Test
    void aCellThatGoesOnFromAboveIsThatOfItsColumn() throws Exception {
        String with = "<w:tc><w:tcPr>%s</w:tcPr>%s</w:tc>";

        assertThat(word("<w:tbl><w:tr>" + cell("Pump") + cell("Port") + cell("Owner") + "</w:tr><w:tr>"
                        + cell("North") + cell("70")
                        + with.formatted("<w:vMerge w:val=\"restart\"/>", paragraph("", run("Anna")))
                        + "</w:tr><w:tr>" + with.formatted("<w:gridSpan w:val=\"2\"/>", paragraph("", run("South")))
                        + with.formatted("<w:vMerge/>", "<w:p/>")
                        + "</w:tr><w:tr><w:trPr><w:gridBefore w:val=\"1\"/></w:trPr>" + cell("80") + cell("Ben")
                        + "</w:tr></w:tbl>"))
                .endsWith("| South | South | Anna |\n|  | 80 | Ben |");
    }

    @Test
    void anEmptyElementOfAChapterSwallowsNothing() throws Exception {
        Path file = SampleFiles.book(
                folder.resolve("a.epub"),
                "<script src=\"a.js\"/><p>The pier <span aria-hidden=\"true\"/>is red.<br/>It is old.</p>");

        assertThat(SampleFiles.text(file, FileFormat.EPUB)).contains("The pier is red.\\\nIt is old.");
    }
}
