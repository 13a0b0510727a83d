package dev.darm.cli.conversion;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Small files of the formats that people have, made by hand, and what comes out of them. */
public final class SampleFiles {

    private static final String WORD = "xmlns:w=\"http://schemas.openxmlformats.org/wordprocessingml/2006/main\"";

    private SampleFiles() {}

    static List<ConvertedText> texts(Path file, FileFormat format, ConversionLimits limits)
            throws IOException, NotConverted {
        return pieces(file, format, limits, ConvertedText.class);
    }

    static <T> List<T> pieces(Path file, FileFormat format, ConversionLimits limits, Class<T> kind)
            throws IOException, NotConverted {
        List<Converted> pieces = new ArrayList<>();
        ConversionProcess.convert(file, format, limits, pieces::add);
        return pieces.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** For a file that gives texts alone. */
    static TextSink sink(List<ConvertedText> texts) {
        return new TextSink(ConversionLimits.DEFAULT, piece -> texts.add((ConvertedText) piece));
    }

    /** The only text of {@code file}. */
    static String text(Path file, FileFormat format) throws IOException, NotConverted {
        List<ConvertedText> texts = texts(file, format, ConversionLimits.DEFAULT);
        if (texts.size() != 1) throw new AssertionError("one text expected: " + texts);
        return withoutPages(texts.getFirst().text());
    }

    static String printed(List<PdfLine> lines) {
        return withoutPages(PdfLayout.markdown(lines, List.of()));
    }

    /** {@code markdown} as it would be if it all stood on one page without a number. */
    static String withoutPages(String markdown) {
        return markdown.replaceAll("(?m)^<!-- page \\d+ -->\n", "")
                .replaceAll("(?<!\n)\n(?=\\p{Ll}.*<!-- page)", " ")
                .replaceAll("<!-- page \\d+ -->", "");
    }

    static Path zip(Path file, Map<String, String> parts) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            for (Map.Entry<String, String> part : new TreeMap<>(parts).entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    /** @param body the XML within {@code w:body} */
    public static Path word(Path file, String body) throws IOException {
        return zip(
                file,
                Map.of(
                        "[Content_Types].xml",
                        """
                        <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
                        <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                        <Default Extension="xml" ContentType="application/xml"/>
                        <Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/>
                        </Types>""",
                        "_rels/.rels",
                        """
                        <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">
                        <Relationship Id="r1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/>
                        </Relationships>""",
                        "word/_rels/document.xml.rels",
                        """
                        <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">
                        <Relationship Id="s" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/>
                        <Relationship Id="n" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/numbering" Target="numbering.xml"/>
                        </Relationships>""",
                        "word/styles.xml",
                        """
                        <w:styles %s>
                        <w:style w:type="paragraph" w:styleId="T"><w:name w:val="Title"/></w:style>
                        <w:style w:type="paragraph" w:styleId="H1"><w:name w:val="heading 1"/></w:style>
                        <w:style w:type="paragraph" w:styleId="C"><w:name w:val="Source Code"/></w:style>
                        <w:style w:type="paragraph" w:styleId="H2"><w:name w:val="heading 2"/></w:style>
                        <w:style w:type="paragraph" w:styleId="DT"><w:name w:val="Definition Term"/></w:style>
                        <w:style w:type="paragraph" w:styleId="D"><w:name w:val="Definition"/></w:style>
                        <w:style w:type="character" w:styleId="S"><w:name w:val="Struck"/><w:rPr><w:strike/></w:rPr></w:style>
                        <w:style w:type="character" w:styleId="Gone"><w:name w:val="Gone"/><w:basedOn w:val="S"/></w:style>
                        </w:styles>""".formatted(WORD),
                        "word/numbering.xml",
                        """
                        <w:numbering %s><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="bullet"/></w:lvl></w:abstractNum>
                        <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>""".formatted(WORD),
                        "word/document.xml",
                        "<w:document " + WORD + "><w:body>" + body + "</w:body></w:document>"));
    }

    /** @param chapter the HTML within the body of the only chapter */
    static Path book(Path file, String chapter) throws IOException {
        return zip(
                file,
                Map.of(
                        "mimetype",
                        "application/epub+zip",
                        "META-INF/container.xml",
                        """
                        <container xmlns="urn:oasis:names:tc:opendocument:xmlns:container" version="1.0"><rootfiles>
                        <rootfile full-path="OEBPS/content.opf" media-type="application/oebps-package+xml"/></rootfiles></container>""",
                        "OEBPS/content.opf",
                        """
                        <package xmlns="http://www.idpf.org/2007/opf" version="3.0">
                        <metadata xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>The Pier</dc:title><dc:creator>Ada Holm</dc:creator></metadata>
                        <manifest>
                        <item id="b" href="two.xhtml" media-type="application/xhtml+xml"/>
                        <item id="a" href="text/one%20.xhtml" media-type="application/xhtml+xml"/>
                        <item id="n" href="nav.xhtml" media-type="application/xhtml+xml" properties="nav"/>
                        </manifest><spine><itemref idref="n"/><itemref idref="a"/><itemref idref="b"/></spine></package>""",
                        "OEBPS/nav.xhtml",
                        "<html><body><h1>Contents</h1></body></html>",
                        "OEBPS/text/one .xhtml",
                        "<html><body>" + chapter + "</body></html>",
                        "OEBPS/two.xhtml",
                        "<html><body><h2>Rust</h2><p>It is painted in May.</p></body></html>"));
    }
}
