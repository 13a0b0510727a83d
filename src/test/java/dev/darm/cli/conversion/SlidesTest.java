package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.PageMarks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Presentations of PowerPoint and LibreOffice. Their slides are 100 wide and high here. */
class SlidesTest {

    private static final String LINK = "<Relationship Id='%s' Type='x/%s' Target='%s.xml'/>";

    @TempDir
    Path folder;

    private final Map<String, String> parts = new HashMap<>();

    private Path deck(String... slides) throws IOException {
        StringBuilder order = new StringBuilder();
        StringBuilder links = new StringBuilder();
        for (int at = 0; at < slides.length; at++) {
            // the names of the parts tell nothing of their order
            String name = "slides/s" + (slides.length - at);
            order.append("<p:sldId r:id='r%d'/>".formatted(at));
            links.append(LINK.formatted("r" + at, "slide", name));
            parts.put(
                    "ppt/" + name + ".xml",
                    "<p:sld show='%d'><p:cSld><p:spTree>%s</p:spTree></p:cSld></p:sld>"
                            .formatted(slides[at].contains("Draft") ? 0 : 1, slides[at]));
        }
        parts.put(
                "ppt/presentation.xml",
                "<p:presentation><p:sldIdLst>%s</p:sldIdLst><p:sldSz cx='100' cy='100'/></p:presentation>"
                        .formatted(order));
        parts.put("ppt/_rels/presentation.xml.rels", links.toString());
        return SampleFiles.zip(folder.resolve("a.pptx"), parts);
    }

    private String text(String... slides) throws IOException, NotConverted {
        return SampleFiles.text(deck(slides), FileFormat.PPTX);
    }

    /** Each space before a line is a level. */
    private static String paragraphs(String... lines) {
        return Stream.of(lines)
                .map(line -> line.startsWith("<")
                        ? "<a:p>" + line + "</a:p>"
                        : "<a:p><a:pPr lvl='%d'/><a:r><a:t>%s</a:t></a:r></a:p>"
                                .formatted(line.length() - line.stripLeading().length(), line.strip()))
                .collect(Collectors.joining());
    }

    private static String held(String placeholder, String... lines) {
        return "<p:sp><p:nvSpPr><p:nvPr><p:ph %s/></p:nvPr></p:nvSpPr><p:txBody>%s</p:txBody></p:sp>"
                .formatted(placeholder, paragraphs(lines));
    }

    private static String title(String words) {
        return held("type='title'", words);
    }

    private static String place(int left, int top) {
        return "<p:spPr><a:xfrm><a:off x='%d' y='%d'/><a:ext cx='40' cy='8'/></a:xfrm></p:spPr>".formatted(left, top);
    }

    private static String box(int left, int top, String... lines) {
        return "<p:sp>%s<p:txBody>%s</p:txBody></p:sp>".formatted(place(left, top), paragraphs(lines));
    }

    @Test
    void aSlideIsItsTitleItsPointsAndItsNotes() throws Exception {
        parts.put("ppt/slides/_rels/s1.xml.rels", LINK.formatted("n", "notesSlide", "../notes/n"));
        parts.put("ppt/notes/n.xml", held("type='body'", "The red one is older.") + held("type='sldNum'", "2"));

        assertThat(text(
                        held("type='ctrTitle'", "The pier") + held("type='subTitle'", "Ada Holm"),
                        held("idx='1'", " Red", "   12 tons", " Blue") + title("Cranes") + held("type='ftr'", "Club")))
                .isEqualTo(
                        "# The pier\n\nAda Holm\n\n## Cranes\n\n- Red\n  - 12 tons\n- Blue\n\nThe red one is older.");
    }

    @Test
    void aClaimKnowsTheNumberOfItsSlideAndNoTitleOfTheOneBefore() throws Exception {
        Path file = deck(title("Cranes"), title("Draft"), box(5, 50, "The ferry leaves at nine."));
        byte[] text = SampleFiles.texts(file, FileFormat.PPTX, ConversionLimits.DEFAULT)
                .getFirst()
                .text()
                .replaceFirst("^#", "##")
                .getBytes(StandardCharsets.UTF_8);
        var passages = ((DocumentReader.Readable) DocumentReader.read("a.md", text, Instant.EPOCH))
                .parts()
                .getFirst()
                .passages();

        assertThat(SourceRef.hasPages("a.pptx")).isTrue();
        assertThat(passages.getLast().heading()).isEmpty();
        assertThat(PageMarks.of(passages.getLast().firstLine(), passages)).hasValue(3);
        assertThat(SampleFiles.pieces(file, FileFormat.PPTX, ConversionLimits.DEFAULT, Omission.class))
                .containsExactly(new Omission(Omission.Kind.HIDDEN_SLIDE, 2));
    }

    @Test
    void aLabelNamesTheBoxBelowItAndNoOther() throws Exception {
        parts.put("ppt/slides/_rels/s1.xml.rels", LINK.formatted("l", "slideLayout", "../layout"));
        parts.put("ppt/layout.xml", held("idx='2'").replace("<p:txBody>", place(50, 38) + "<p:txBody>"));

        assertThat(text(title("Sails")
                        + box(5, 30, "Gains")
                        + box(50, 30, "Drawbacks")
                        + held("idx='2'", "Slow", "Wet")
                        + box(5, 38, "Quiet", "Cheap")
                        + box(5, 70, "We vote in May.")))
                .isEqualTo(
                        "## Sails\n\nWe vote in May.\n\n### Drawbacks\n\n- Slow\n- Wet\n\n### Gains\n\nQuiet\n\nCheap");
    }

    @Test
    void aFooterIsSaidOnceAndTheUppermostLineIsTheTitle() throws Exception {
        String[] slides = Stream.of("North", "South", "East", "West")
                .map(name -> box(5, 90, "Harbour club") + box(5, 50, "The pump is out of order.") + box(5, 4, name))
                .toArray(String[]::new);

        assertThat(text(slides)).containsOnlyOnce("Harbour club").endsWith("## West\n\nThe pump is out of order.");
    }

    @Test
    void strikesCodeAndBrokenLinesMeanWhatTheyShow() throws Exception {
        String run = "<a:r><a:rPr %s>%s</a:rPr><a:t>%s</a:t></a:r>";

        assertThat(text(title("Pump")
                        + box(
                                5,
                                30,
                                run.formatted("", "", "It lifts ")
                                        + run.formatted("strike='sngStrike'", "", "9")
                                        + run.formatted("strike='noStrike'", "", " 12 m")
                                        + run.formatted("baseline='30000'", "", "3")
                                        + "<a:br/>"
                                        + run.formatted("", "", "an hour."))
                        + box(5, 70, run.formatted("", "<a:latin typeface='Consolas'/>", "pump --stop"))))
                .isEqualTo("# Pump\n\nIt lifts ~~9~~ 12 m³\\\nan hour.\n\n```\npump --stop\n```");
    }

    @Test
    void tablesAndDiagramsKeepTheirOrder() throws Exception {
        String cell = "<a:tc %s><a:txBody>%s</a:txBody></a:tc>";
        String point = "<dgm:pt modelId='%s'><dgm:t>%s</dgm:t></dgm:pt>";
        parts.put("ppt/slides/_rels/s1.xml.rels", LINK.formatted("d", "diagramData", "../data"));
        parts.put(
                "ppt/data.xml",
                "<dgm:pt modelId='0' type='doc'/>" + point.formatted("b", paragraphs("Paint"))
                        + point.formatted("a", paragraphs("Sand")) + point.formatted("c", paragraphs("Twice"))
                        + "<dgm:cxn srcId='0' destId='b' srcOrd='1'/><dgm:cxn srcId='0' destId='a' srcOrd='0'/>"
                        + "<dgm:cxn srcId='b' destId='c'/><dgm:cxn type='presOf' srcId='a' destId='c'/>");
        String rows = Stream.of(
                        cell.formatted("", paragraphs("Pier")) + cell.formatted("", paragraphs("Port")),
                        cell.formatted("rowSpan='2'", paragraphs("North")) + cell.formatted("", paragraphs("70")),
                        cell.formatted("vMerge='1'", "") + cell.formatted("", paragraphs("71")))
                .collect(Collectors.joining("</a:tr><a:tr>", "<a:tr>", "</a:tr>"));

        assertThat(text("<p:graphicFrame><a:tbl><a:tblPr firstRow='1'/>" + rows + "</a:tbl></p:graphicFrame>"
                        + "<p:graphicFrame><dgm:relIds r:dm='d'/></p:graphicFrame>"))
                .endsWith(
                        "| Pier | Port |\n| --- | --- |\n| North | 70 |\n| North | 71 |\n\n- Sand\n- Paint\n  - Twice");
    }

    @Test
    void aPresentationOfLibreOfficeIsReadAlike() throws Exception {
        String frame = "<draw:frame presentation:class='%s'><draw:text-box>%s</draw:text-box></draw:frame>";
        Path file = SampleFiles.zip(
                folder.resolve("a.odp"),
                Map.of(
                        "content.xml",
                        "<style:style style:name='h'><style:drawing-page-properties presentation:visibility='hidden'/></style:style>"
                                + "<office:body><office:presentation><draw:page draw:style-name='h'>"
                                + frame.formatted("title", "<text:p>Draft</text:p>") + "</draw:page><draw:page>"
                                + frame.formatted(
                                        "outline",
                                        "<text:list><text:list-item><text:list><text:list-item><text:p>Red</text:p>"
                                                + "</text:list-item></text:list></text:list-item></text:list>")
                                + frame.formatted("title", "<text:p>Cranes</text:p>")
                                + frame.formatted("footer", "<text:p>Club</text:p>") + "<presentation:notes>"
                                + frame.formatted("notes", "<text:p>It is old.</text:p>")
                                + "</presentation:notes></draw:page></office:presentation></office:body>"));

        assertThat(SampleFiles.text(file, FileFormat.OPEN_DOCUMENT)).isEqualTo("## Cranes\n\n- Red\n\nIt is old.");
        assertThat(SampleFiles.pieces(file, FileFormat.OPEN_DOCUMENT, ConversionLimits.DEFAULT, Omission.class))
                .isEqualTo(List.of(new Omission(Omission.Kind.HIDDEN_SLIDE, 1)));
    }

    @Test
    void aCaptionNamesNothingBelowItAndALineThatChangesIsNoFooter() throws Exception {
        String[] slides = Stream.of("open", "sold", "sold", "sold", "sold")
                .map(state -> title("Crew")
                        + box(5, 20, "Keeps the books.")
                        + box(5, 28, "Ada Holm")
                        + box(5, 40, "Tends the pump.")
                        + box(5, 90, "State: " + state))
                .toArray(String[]::new);

        assertThat(text(slides)).endsWith("## Crew\n\nKeeps the books.\n\nAda Holm\n\nTends the pump.\n\nState: sold");
    }
}
