package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.PageMarks;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts.FontName;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationStrikeout;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTextField;
import org.apache.pdfbox.util.Matrix;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PDFs: what was printed in lines and pages is text again. */
class PdfMarkdownTest {

    @TempDir
    Path folder;

    /** A line: its size in points, the space above it in lines, and its text. */
    private record Print(int size, double space, String text) {}

    @BeforeAll
    static void fonts() throws IOException {
        BuiltInFonts.use();
    }

    private static Print body(String text) {
        return new Print(10, 1, text);
    }

    private static void page(PDDocument document, int number, List<Print> lines) throws IOException {
        PDPage page = new PDPage(PDRectangle.A4);
        document.addPage(page);
        PDType1Font font = new PDType1Font(FontName.HELVETICA);
        try (PDPageContentStream out = new PDPageContentStream(document, page)) {
            write(out, font, 9, 800, "The harbour book, part " + number);
            float y = 740;
            for (Print line : lines) {
                y -= (float) (12 * line.space());
                write(out, font, line.size(), y, line.text());
            }
            write(out, font, 9, 30, "- " + number + " -");
        }
    }

    private static void write(PDPageContentStream out, PDType1Font font, int size, float y, String text)
            throws IOException {
        out.beginText();
        out.setFont(font, size);
        out.newLineAtOffset(70, y);
        out.showText(text);
        out.endText();
    }

    private Path save(PDDocument document, String name) throws IOException {
        Path file = folder.resolve(name);
        document.save(file.toFile());
        return file;
    }

    @Test
    void whatALineOrAnAnnotationStrikesOutIsLeftOutAndWhatARuleCrossesIsNot() throws Exception {
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(PDRectangle.A4);
            page.setCropBox(new PDRectangle(20, 30, 500, 700));
            document.addPage(page);
            PDType1Font font = new PDType1Font(FontName.HELVETICA);
            try (PDPageContentStream out = new PDPageContentStream(document, page)) {
                write(out, font, 10, 600, "The key is in the drawer.");
                out.addRect(70, 602.5f, font.getStringWidth("The key is in the drawer.") / 100, 0.6f);
                out.fill();
                write(out, font, 10, 560, "The fee is 40 65 euros.");
                line(out, 70 + font.getStringWidth("The fee is ") / 100, font.getStringWidth("40") / 100, 563);
                write(out, font, 10, 520, "The gate is underlined.");
                line(out, 70, font.getStringWidth("The gate is underlined.") / 100, 518.5f);
                write(out, font, 10, 480, "The grid runs through this.");
                line(out, 40, 400, 483);
                write(out, font, 10, 440, "The boat is for sale.");
                for (int stripe = 0; stripe < 12; stripe++)
                    line(out, 70, font.getStringWidth("The dome is shaded.") / 100, 397 + stripe);
                write(out, font, 10, 400, "The dome is shaded.");
                out.setLineWidth(12);
                line(out, 70 + font.getStringWidth("Dogs are ") / 100, font.getStringWidth("not") / 100, 363);
                write(out, font, 10, 360, "Dogs are not allowed.");
            }
            float end = 70 + font.getStringWidth("The boat is for sale.") / 100;
            PDAnnotationStrikeout note = new PDAnnotationStrikeout();
            note.setQuadPoints(new float[] {70, 449, end, 449, 70, 437.5f, end, 437.5f});
            page.setAnnotations(List.of(note));

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .containsSubsequence(
                            "The fee is 65 euros.",
                            "The gate is underlined.",
                            "The grid runs through this.",
                            "The dome is shaded.",
                            "Dogs are not allowed.")
                    .doesNotContain("drawer", "boat");
        }
    }

    private static void line(PDPageContentStream out, float x, float length, float y) throws IOException {
        out.moveTo(x, y);
        out.lineTo(x + length, y);
        out.stroke();
    }

    @Test
    void anExponentIsNoDigitOfItsNumber() throws Exception {
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(PDRectangle.A4);
            document.addPage(page);
            PDType1Font font = new PDType1Font(FontName.HELVETICA);
            try (PDPageContentStream out = new PDPageContentStream(document, page)) {
                out.beginText();
                out.newLineAtOffset(70, 500);
                for (String part :
                        List.of("The tank holds 2", "32", " drops of 10", "-3", " grams for $500", "1", " a year.")) {
                    out.setFont(font, part.length() < 3 ? 7 : 10);
                    out.setTextRise(part.length() < 3 ? 3.5f : 0);
                    out.showText(part);
                }
                out.endText();
            }

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .contains("2³² drops of 10⁻³ grams for $500¹ a year");
        }
    }

    @Test
    void letteredItemsStayApartAndWithTheClauseThatLeadsThemIn() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(
                    document,
                    1,
                    List.of(
                            body(
                                    "1. A meeting has its quorum at any time if either of the following conditions is met:"),
                            body("a. 15 members of the club are in the room of the meeting at its start"),
                            body("b. Half of those who have rowed within the year have sent a proxy to it"),
                            body("2. The chair of a meeting is the president, who has taken the vitamin"),
                            body("d. Nobody else may be.")));

            assertThat(EverydayFormatsTest.claims(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF)))
                    .anyMatch(claim -> claim.matches(
                            "A meeting has its quorum .* is met: 15 members .*; Half of those .* to it\\.?"))
                    .anyMatch(claim -> claim.contains("vitamin d."));
        }
    }

    @Test
    void aClaimIsOnThePageOnWhichItBegins() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(
                    document,
                    1,
                    List.of(
                            body("The pier is long. The pumps have a port that is written on the"),
                            body("wall, and on the")));
            page(
                    document,
                    2,
                    List.of(body("door of the house. Nobody reads it."), new Print(10, 2, "• The first pump is red.")));
            page(document, 3, List.of(body("• The second pump is green.")));
            String text = SampleFiles.texts(save(document, "a.pdf"), FileFormat.PDF, ConversionLimits.DEFAULT)
                    .getFirst()
                    .text();
            List<Passage> passages =
                    DocumentReader.read("a.md", text, Instant.EPOCH).passages();

            assertThat(passages.stream()
                            .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                            .map(one -> PageMarks.of(one.source().line(), passages)
                                            .orElseThrow() + " " + one.claim().text()))
                    .containsExactly(
                            "1 The pier is long.",
                            "1 The pumps have a port that is written on the wall, and on the door of the house.",
                            "2 Nobody reads it.",
                            "2 The first pump is red.",
                            "3 The second pump is green.");
        }
    }

    @Test
    void linesBecomeParagraphsAndWhatRepeatsOnEveryPageGoes() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(
                    document,
                    1,
                    List.of(
                            new Print(20, 1, "The pier"),
                            new Print(10, 3, "The pier of the town was built by the har-"),
                            body("bour office in the year 1902 and is 240 m long, and"),
                            body("the wood was never painted since."),
                            new Print(14, 3, "Pumps"),
                            new Print(10, 2, "There are two of them, and both of them have a port,"),
                            body("which is written on the")));
            page(
                    document,
                    2,
                    List.of(
                            body("door of the house. Nobody reads it, as it is behind the"),
                            body("second door."),
                            new Print(10, 2, "• The first is red."),
                            body("• The second is green.")));
            page(document, 3, List.of(body("The end is near.")));

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .isEqualTo("""
                            # The pier

                            The pier of the town was built by the harbour office in the year 1902 and is 240 m long, and \
                            the wood was never painted since.

                            ## Pumps

                            There are two of them, and both of them have a port, which is written on the \
                            door of the house. Nobody reads it, as it is behind the second door.

                            - The first is red.
                            - The second is green.

                            The end is near.""");
        }
    }

    @Test
    void columnsAreATableAndFootnotesWaitForTheEndOfTheirSection() {
        List<PdfLine> lines = new ArrayList<>();
        add(lines, 1, 100, 10, true, "Pump", "Port", "Built");
        add(lines, 1, 112, 10, false, "North", "70", "1902");
        add(lines, 1, 124, 10, false, "South", "80", "1910");
        add(lines, 1, 136, 10, false, "Contents . . . . . . 7");
        add(lines, 1, 180, 10, false, "Both of them are red, and the one in the south has a key");
        add(lines, 1, 700, 8, false, "1 It was green.");
        add(lines, 2, 100, 10, false, "that nobody knows.");

        assertThat(SampleFiles.printed(lines)).isEqualTo("""
                | Pump | Port | Built |
                | --- | --- | --- |
                | North | 70 | 1902 |
                | South | 80 | 1910 |

                Both of them are red, and the one in the south has a key that nobody knows.

                1 It was green.""");
    }

    @Test
    void aWordKeepsTheHyphenThatItHasElsewhere() {
        List<PdfLine> lines = new ArrayList<>();
        add(lines, 1, 300, 10, false, "The well-known pier of the town is re-");
        add(lines, 1, 312, 10, false, "painted in May, as is well-");
        add(lines, 1, 324, 10, false, "known.");

        assertThat(SampleFiles.printed(lines))
                .isEqualTo("The well-known pier of the town is repainted in May, as is well-known.");
    }

    @Test
    void rulesWhoseNumbersGoUpWithThePagesAreNoRunningTitles() {
        List<PdfLine> lines = new ArrayList<>();
        add(lines, 1, 300, 10, false, "The club has these rules.");
        add(lines, 2, 750, 10, false, "5. A resolution of the meeting is decided by a");
        add(lines, 2, 762, 10, false, "show of hands.");
        add(lines, 3, 80, 10, false, "6. In the absence of the chair somebody is elected");
        add(lines, 3, 92, 10, false, "for the meeting.");

        assertThat(SampleFiles.printed(lines))
                .contains("is decided by a show of hands.", "is elected for the meeting.");
    }

    @Test
    void aLargeBlankMakesNoHeadingOfItsLine() throws IOException, NotConverted {
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(PDRectangle.A4);
            document.addPage(page);
            PDType1Font font = new PDType1Font(FontName.HELVETICA);
            try (PDPageContentStream out = new PDPageContentStream(document, page)) {
                out.beginText();
                out.newLineAtOffset(70, 600);
                out.setFont(font, 10);
                out.showText("1.");
                out.setFont(font, 14);
                out.showText(" ");
                out.setFont(font, 10);
                out.showText("Boats are stored in a");
                out.endText();
                write(out, font, 10, 588, "secure place, to which only the officers have a key.");
            }

            assertThat(SampleFiles.text(save(document, "rules.pdf"), FileFormat.PDF))
                    .contains("1. Boats are stored in a secure place");
        }
    }

    private static void add(List<PdfLine> lines, int page, double y, double size, boolean bold, String... cells) {
        List<PdfLine.Cell> placed = new ArrayList<>();
        for (String cell : cells) placed.add(PdfTableTest.cell(70 + 100 * placed.size(), cell));
        lines.add(new PdfLine(page, y / 842, y, 70, 500, size, bold, false, placed));
    }

    @Test
    void badFilesSayWhatIsWrongWithThem() throws IOException {
        Path locked;
        Path blank;
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage());
            blank = save(document, "blank.pdf");
            page(document, 1, List.of(body("a")));
            document.protect(new StandardProtectionPolicy("owner", "user", new AccessPermission()));
            locked = save(document, "locked.pdf");
        }
        Path half = Files.write(folder.resolve("half.pdf"), Arrays.copyOf(Files.readAllBytes(blank), 60));

        assertThatThrownBy(() -> SampleFiles.text(locked, FileFormat.PDF))
                .hasMessageStartingWith("it needs a password");
        assertThatThrownBy(() -> SampleFiles.text(blank, FileFormat.PDF)).hasMessageStartingWith("it holds no text");
        assertThatThrownBy(() -> SampleFiles.text(half, FileFormat.PDF)).isInstanceOf(IOException.class);
    }

    @Test
    void aFractionKeepsItsBarAndALabelThatIsDrawnLastItsPlace() throws Exception {
        record Drawn(String text, float x, float y, float size) {}
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(PDRectangle.A4);
            document.addPage(page);
            try (PDPageContentStream out = new PDPageContentStream(document, page)) {
                for (Drawn one : List.of(
                        new Drawn("It takes", 70, 500, 9),
                        new Drawn("3", 105, 504, 6),
                        new Drawn("4", 105, 496, 6),
                        new Drawn("of all votes.", 112, 500, 9),
                        new Drawn("4711", 110, 400, 9),
                        new Drawn("Number:", 70, 400, 9))) {
                    out.beginText();
                    out.setFont(new PDType1Font(FontName.HELVETICA), one.size());
                    out.newLineAtOffset(one.x(), one.y());
                    out.showText(one.text());
                    out.endText();
                }
            }

            assertThat(SampleFiles.text(save(document, "form.pdf"), FileFormat.PDF))
                    .contains("It takes 3/4 of all votes.", "Number: 4711");
        }
    }

    @Test
    void theWordsOfATightLineStayApart() throws Exception {
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage(PDRectangle.A4);
            document.addPage(page);
            try (PDPageContentStream out = new PDPageContentStream(document, page)) {
                out.beginText();
                out.setFont(new PDType1Font(FontName.COURIER), 10);
                out.newLineAtOffset(70, 500);
                // no spaces, but gaps of a quarter of a letter
                out.showTextWithPositioning(new Object[] {"Pumps", -150f, "move", -150f, "water."});
                out.endText();
            }

            assertThat(SampleFiles.text(save(document, "tight.pdf"), FileFormat.PDF))
                    .contains("Pumps move water.");
        }
    }

    @Test
    void aRunningTitleThatChangesAndARaisedNoteDoNotCutASentence() {
        List<PdfLine> lines = new ArrayList<>();
        List<String> titles = List.of("THE PIER", "THE PIER", "THE PIER", "THE PUMPS");
        List<String> text = List.of("The pier is old.", "The wood is oak.", "The pumps stand in a", "house of brick.");
        for (int page = 1; page <= titles.size(); page++) {
            add(lines, page, 40, 10, false, titles.get(page - 1));
            add(lines, page, 130, 10, false, text.get(page - 1));
            if (page == 3) add(lines, page, 700, 8, false, "¹It was oak.");
        }

        assertThat(SampleFiles.printed(lines))
                .isEqualTo("The pier is old.\n\nThe wood is oak.\n\n"
                        + "The pumps stand in a house of brick.\n\n¹It was oak.");
    }

    @Test
    void theFirstLinesOfDoubleSpacedPagesStayThoughSomeAreAlike() {
        List<PdfLine> lines = new ArrayList<>();
        List<String> firsts =
                List.of("Tides (continued)", "Tides (continued)", "Tides (continued)", "The buoy is red.");
        List<String> things = List.of("pier", "quay", "crane", "slip");
        for (int page = 1; page <= firsts.size(); page++) {
            add(lines, page, 40, 10, false, firsts.get(page - 1));
            for (int line = 1; line <= 4; line++)
                add(
                        lines,
                        page,
                        40 + 23 * line,
                        10,
                        false,
                        "The " + things.get(page - 1) + " is " + "very ".repeat(line) + "old.");
        }

        assertThat(SampleFiles.printed(lines)).contains("The buoy is red.");
    }

    @Test
    void signsThatAreNoTextBecomeSpaces() throws Exception {
        List<ConvertedText> texts = new ArrayList<>();

        SampleFiles.sink(texts).markdown("", FrontMatter.NONE, "It is\0x\1long.\n");

        assertThat(texts).extracting(ConvertedText::text).containsExactly("It is x long.\n");
    }

    @Test
    void anAddressInBracketsIsWholeAgain() {
        List<PdfLine> lines = new ArrayList<>();
        add(lines, 1, 300, 10, false, "The tides (https://sea.");
        add(lines, 1, 312, 10, false, "example/tides) are also at https://pier.example/");
        add(lines, 1, 324, 10, false, "all day.");

        assertThat(SampleFiles.printed(lines))
                .isEqualTo("The tides (https://sea.example/tides) are also at https://pier.example/ all day.");
    }

    @Test
    void aTableOfContentsWithoutDotsGoesWithItsHeadingAndTheContentsOfAParcelStay() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(
                    document,
                    1,
                    List.of(new Print(14, 1, "Contents"), new Print(10, 2, "1 The pier 2"), body("2 The parcel 2")));
            page(
                    document,
                    2,
                    List.of(
                            body("This book was printed by the harbour office."),
                            new Print(14, 3, "1 The pier"),
                            new Print(10, 2, "The pier was built in the year 1902 and is long."),
                            new Print(14, 3, "2 The parcel"),
                            new Print(10, 2, "Contents"),
                            new Print(10, 2, "Screws 4"),
                            body("Bolts 6")));
            page(document, 3, List.of(body("The end is near.")));

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .startsWith("This book was printed")
                    .containsOnlyOnce("Contents")
                    .contains("Screws 4", "Bolts 6");
        }
    }

    @Test
    void numberedTitlesBehindATableOfContentsAreNoEntriesOfIt() throws Exception {
        try (PDDocument document = new PDDocument()) {
            List<Print> lines =
                    new ArrayList<>(List.of(body("Contents"), body("Name ........ 1"), body("Dues ........ 1")));
            for (int article = 1; article <= 4; article++)
                lines.addAll(List.of(
                        new Print(14, 3, "Article " + article),
                        new Print(10, 2, "The club has " + article + " boats of its own")));
            page(document, 1, lines);

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .contains("Article 1", "has 1 boats", "has 2 boats")
                    .doesNotContain("Contents", "Dues");
        }
    }

    @Test
    void amountsAtTheTopOfPagesAreNoRunningTitle() {
        List<PdfLine> lines = new ArrayList<>();
        int[] amounts = {120, 340, 95};
        for (int page = 1; page <= amounts.length; page++) {
            add(lines, page, 30, 10, false, "Harbour office, sheet " + page + " of 3, printed in 2026");
            add(lines, page, 72, 10, false, "Amount due: " + amounts[page - 1] + " EUR");
            add(lines, page, 300, 10, false, "It is to be paid within a month.");
        }

        assertThat(SampleFiles.printed(lines))
                .contains("120 EUR", "340 EUR", "95 EUR")
                .doesNotContain("sheet");
    }

    @Test
    void dotsThatLeadToAValueAreAGap() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(
                    document,
                    1,
                    List.of(
                            body("Espresso .............. 2.50 EUR"),
                            body("The kiosk is open on all days."),
                            body("Deposit:................900 EUR"),
                            body("pumps . . . . . . 12, 15-17"),
                            body("Signature .......... Date")));

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .contains("Espresso: 2.50 EUR", "Deposit: 900 EUR")
                    .doesNotContain("pumps", "Signature");
        }
    }

    @Test
    void aPageThatIsScaledAsAWholeIsReadAsItIsPrinted() throws Exception {
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage(PDRectangle.A4));
            PDType1Font font = new PDType1Font(FontName.HELVETICA);
            String[][] rows = {{"Item", "Count", "Price"}, {"Bench", "2", "20.00"}, {"Lamp", "1", "5.00"}};
            try (PDPageContentStream out = new PDPageContentStream(document, document.getPage(0))) {
                out.transform(Matrix.getScaleInstance(0.24f, 0.24f));
                for (int cell = 0; cell < 9; cell++) {
                    int row = cell / 3;
                    out.beginText();
                    out.setFont(font, 50);
                    out.newLineAtOffset(300 + 300 * (cell % 3), 2000 - 60 * row);
                    out.showText(rows[row][cell % 3]);
                    out.endText();
                }
            }

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .endsWith("| Bench | 2 | 20.00 |\n| Lamp | 1 | 5.00 |");
        }
    }

    @Test
    void whatWasFilledIntoAFormIsRead() throws Exception {
        try (PDDocument document = new PDDocument()) {
            page(document, 1, List.of(body("Name:"), new Print(10, 3, "The form is to be signed by hand.")));
            PDAcroForm form = new PDAcroForm(document);
            document.getDocumentCatalog().setAcroForm(form);
            form.setDefaultResources(new PDResources());
            form.getDefaultResources().put(COSName.HELV, new PDType1Font(FontName.HELVETICA));
            PDTextField field = new PDTextField(form);
            field.setPartialName("name");
            field.setDefaultAppearance("/Helv 10 Tf 0 g");
            form.getFields().add(field);
            field.getWidgets().getFirst().setRectangle(new PDRectangle(110, 724, 150, 14));
            document.getPage(0).getAnnotations().add(field.getWidgets().getFirst());
            field.setValue("Ada Holm");

            assertThat(SampleFiles.text(save(document, "a.pdf"), FileFormat.PDF))
                    .contains("Name: Ada Holm");
        }
    }

    @Test
    void theStartOfALineMakesNoMarkOfAMinusOrADay() {
        List<PdfLine> lines = new ArrayList<>();
        add(lines, 1, 200, 10, false, "The vaccine of the harbour doctor is always stored at");
        add(lines, 1, 212, 10, false, "–20 °C until use.");
        add(lines, 1, 224, 10, false, "1. Die Miete ist in jedem Monat des Jahres bis zum");
        add(lines, 1, 236, 10, false, "3. Werktag zu zahlen.");

        assertThat(SampleFiles.printed(lines)).contains("at –20 °C", "zum 3. Werktag");
    }

    @Test
    void aPageThatIsAPictureIsNamedAndABlankOneIsNot() throws Exception {
        Path file = folder.resolve("scan.pdf");
        try (PDDocument document = new PDDocument()) {
            page(document, 1, List.of(body("The pier is long.")));
            document.addPage(new PDPage());
            PDPage scan = new PDPage();
            document.addPage(scan);
            try (PDPageContentStream out = new PDPageContentStream(document, scan)) {
                out.drawImage(
                        LosslessFactory.createFromImage(
                                document, new BufferedImage(2, 2, BufferedImage.TYPE_BYTE_GRAY)),
                        0,
                        0);
            }
            document.save(file.toFile());
        }

        assertThat(SampleFiles.pieces(file, FileFormat.PDF, ConversionLimits.DEFAULT, Omission.class))
                .containsExactly(new Omission(Omission.Kind.PICTURED_PAGE, 3));
    }
}
