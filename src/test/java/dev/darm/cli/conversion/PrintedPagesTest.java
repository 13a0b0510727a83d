package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureTreeRoot;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts.FontName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PDFs as browsers and word processors make them: with bullets that are drawn, hyphens that part no word, and tables that have tags. */
class PrintedPagesTest {

    @TempDir
    Path folder;

    private final PDDocument document = new PDDocument();
    private final PDStructureTreeRoot root = new PDStructureTreeRoot();
    private PDPage page;
    private PDPageContentStream out;
    private int marks;

    @BeforeEach
    void firstPage() throws IOException {
        BuiltInFonts.use();
        document.getDocumentCatalog().setStructureTreeRoot(root);
        newPage();
    }

    @AfterEach
    void close() throws IOException {
        document.close();
    }

    private void newPage() throws IOException {
        page = new PDPage(PDRectangle.A4);
        document.addPage(page);
        out = new PDPageContentStream(document, page);
        marks = 0;
    }

    private void write(float x, float y, String text) throws IOException {
        out.beginText();
        out.setFont(new PDType1Font(FontName.HELVETICA), 10);
        out.newLineAtOffset(x, y);
        out.showText(text);
        out.endText();
    }

    private void item(float x, float y, String text) throws IOException {
        out.addRect(x - 10, y + 1.5f, 3.5f, 3.5f);
        out.fill();
        write(x, y, text);
    }

    private PDStructureElement element(String type, PDStructureNode parent) {
        PDStructureElement element = new PDStructureElement(type, parent);
        element.setPage(page);
        parent.appendKid(element);
        return element;
    }

    /** Its lines stand around the height {@code y}, as a browser sets them. */
    private void cell(PDStructureElement row, String type, float x, float y, String... lines) throws IOException {
        element(type, row).appendKid(marks);
        out.beginMarkedContent(COSName.P, marks++);
        for (int at = 0; at < lines.length; at++) write(x, y + 6 * (lines.length - 1) - 12 * at, lines[at]);
        out.endMarkedContent();
    }

    private String markdown() throws Exception {
        out.close();
        Path file = folder.resolve("a.pdf");
        document.save(file.toFile());
        return SampleFiles.texts(file, FileFormat.PDF, ConversionLimits.DEFAULT)
                .getFirst()
                .text();
    }

    @Test
    void aDrawnBulletBeginsAnItemWithinTheOneThatStandsFurtherLeft() throws Exception {
        item(80, 700, "Keeper of the keys");
        item(105, 688, "Ada nominated Tom as the keeper of all keys to the shed and to the gate");
        write(105, 676, "of the garden");
        item(105, 664, "The vote was unanimous");
        item(80, 652, "Dogs stay on a lead");

        assertThat(SampleFiles.withoutPages(markdown()).strip()).isEqualTo("""
                - Keeper of the keys
                  - Ada nominated Tom as the keeper of all keys to the shed and to the gate of the garden
                  - The vote was unanimous
                - Dogs stay on a lead""");
    }

    @Test
    void aHyphenBetweenTwoWordsStaysAtTheEndOfALine() throws Exception {
        write(70, 700, "The club has rented the lower garden from the town for its short-");
        write(70, 688, "term needs, and cannot give that piece of land to others with-");
        write(70, 676, "out asking the town.");

        assertThat(markdown()).contains("short-term needs", "without asking");
    }

    private PDStructureElement boats() throws IOException {
        write(70, 740, "These are the boats.");
        PDStructureElement table = element("Table", root);
        PDStructureElement head = element("TR", table);
        cell(head, "TH", 70, 700, "Boat");
        cell(head, "TH", 160, 700, "Keeper");
        cell(head, "TH", 260, 700, "State");
        PDStructureElement canoe = element("TR", table);
        cell(canoe, "TD", 70, 670, "Canoe");
        cell(canoe, "TD", 160, 670, "Ada", "Brook");
        cell(canoe, "TD", 260, 670, "leaks at the", "bow and needs", "new paint");
        return table;
    }

    @Test
    void tagsTellTheCellsOfATableThatHasAnEmptyOneAndGoesOnOverAPage() throws Exception {
        PDStructureElement table = boats();
        out.close();
        newPage();
        PDStructureElement dinghy = element("TR", table);
        cell(dinghy, "TD", 70, 700, "Dinghy");
        cell(dinghy, "TD", 260, 700, "was sold", "in May");
        write(70, 640, "No other is left.");

        assertThat(markdown().strip().lines().filter(line -> !line.matches("[-| ]*")))
                .containsExactly(
                        "These are the boats.<!-- page 1 -->",
                        "| Boat | Keeper | State |",
                        "| Canoe | Ada Brook | leaks at the bow and needs new paint |",
                        "| Dinghy |  | was sold in May |<!-- page 2 -->",
                        "No other is left.<!-- page 2 -->");
    }

    @Test
    void aFirstLabelAndItsValueAreNoHeadThoughTheyAreTaggedAsOne() throws Exception {
        PDStructureElement table = element("Table", root);
        PDStructureElement first = element("TR", table);
        cell(first, "TH", 70, 700, "Present:");
        cell(first, "TH", 200, 700, "Ada Brook");
        PDStructureElement second = element("TR", table);
        cell(second, "TD", 70, 680, "Absent:");
        cell(second, "TD", 200, 680, "Tom Reed");

        assertThat(markdown()).contains("Present: Ada Brook", "Absent: Tom Reed");
    }

    @Test
    void tagsThatLeaveOutWordsAmongTheRowsAreNotTrusted() throws Exception {
        boats();
        write(400, 670, "(sunk)");

        assertThat(markdown())
                .contains("(sunk)")
                .doesNotContain("| Canoe | Ada Brook | leaks at the bow and needs new paint |\n\n");
    }
}
