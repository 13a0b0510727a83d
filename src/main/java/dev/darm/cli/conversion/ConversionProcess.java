package dev.darm.cli.conversion;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;

/**
 * The process in which files of other formats are read. It takes a format and a path on standard input, answers with the texts on standard
 * output, and ends with its input.
 */
final class ConversionProcess {

    private static final int LONGEST_REASON = 300;
    private static final int LARGEST_MAIL = 64 << 20;

    /** The flags of Maildir for a draft and for what is deleted; where a name cannot have a colon, another sign stands for it. */
    private static final Pattern DISCARDED = Pattern.compile("[:;!]2,[A-Z]*[DT][A-Za-z]*$");

    /** By Open Graph, schema.org and Dublin Core. The dates within other files tell when they were saved or printed, not when their text was written. */
    private static final String PUBLISHED =
            "meta[property=article:published_time], meta[itemprop=datePublished], meta[name=date], meta[name=dcterms.date], meta[name=dc.date]";

    private ConversionProcess() {}

    public static void main(String[] arguments) throws IOException {
        ConversionLimits limits = ConversionLimits.of(arguments);
        DataInputStream in = new DataInputStream(System.in);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(System.out));
        // what a library prints must not pass for an answer
        System.setOut(System.err);
        while (true) {
            FileFormat format;
            try {
                format = FileFormat.valueOf(in.readUTF());
            } catch (EOFException e) {
                return;
            }
            Path file = Path.of(in.readUTF());
            try {
                convert(file, format, limits, piece -> write(piece, out));
                out.writeByte(Conversion.DONE);
            } catch (NotConverted e) {
                refuse(e.reason(), out);
            } catch (StackOverflowError e) {
                refuse("it is nested too deeply", out);
            } catch (NoSuchFileException e) {
                refuse("it is gone", out);
            } catch (IOException | RuntimeException e) {
                refuse("it is damaged or not complete (" + e.getMessage() + ")", out);
            }
            out.flush();
        }
    }

    static void convert(Path file, FileFormat format, ConversionLimits limits, TextSink.Outlet outlet)
            throws IOException, NotConverted {
        if (Files.size(file) == 0) throw new NotConverted("it is empty");
        TextSink out = new TextSink(limits, outlet);
        switch (format) {
            case HTML -> page(file, out);
            case PDF -> PdfMarkdown.read(file, out);
            case DOCX -> WordMarkdown.read(file, limits, out);
            case XLSX -> ExcelMarkdown.read(file, limits, out);
            case PPTX -> PowerPointMarkdown.read(file, limits, out);
            case OPEN_DOCUMENT -> OpenDocumentMarkdown.read(file, limits, out);
            case EPUB -> BookMarkdown.read(file, limits, out);
            case MAIL -> mail(file, out);
            case MAILBOX -> MailboxMarkdown.read(file, out);
            case JOPLIN -> JoplinNotes.read(file, limits, out);
            case EVERNOTE -> EvernoteNotes.read(file, out);
            case MEDIAWIKI -> MediaWikiPages.read(file, out);
            case KEEP -> KeepNote.read(file, ZoneId.systemDefault(), out);
            case CLIPPINGS -> KindleClippings.read(file, out);
            case RICH_TEXT -> RichTextMarkdown.read(file, out);
            case CALENDAR -> CalendarMarkdown.read(file, ZoneId.systemDefault(), out);
            case CONTACTS -> ContactsMarkdown.read(file, out);
            case SUBTITLES -> SubtitlesMarkdown.read(file, out);
            case NOTEBOOK -> NotebookMarkdown.read(file, out);
            case CHAT -> ChatLines.read(file, ZoneId.systemDefault(), out);
            case ASSISTANT -> AssistantChats.read(file, ZoneId.systemDefault(), out);
            case ROFF ->
                throw new NotConverted(
                        "it is the source of a manual page; feed the text that `man -l FILE | col -b` prints");
        }
    }

    private static void page(Path file, TextSink out) throws IOException, NotConverted {
        Document page = HtmlMarkdown.parse(Files.readAllBytes(file));
        String title = page.title();
        Optional<String> ofAWiki = HtmlMarkdown.titleInAComment(page);
        String published = page.select(PUBLISHED).attr("content");

        String body = HtmlMarkdown.ofPage(page);
        if (body.isBlank()) throw NotConverted.empty();
        boolean titled = body.startsWith("# ") || body.contains("\n# ");
        FrontMatter front = FrontMatter.title(ofAWiki.orElse(titled ? "" : title));
        out.markdown("", front.dated(published), body);
    }

    private static void mail(Path file, TextSink out) throws IOException, NotConverted {
        if (DISCARDED.matcher(String.valueOf(file.getFileName())).find()) {
            out.pass(new Omission(Omission.Kind.DISCARDED_MAIL, ""));
            throw NotConverted.empty();
        }
        MailMarkdown.read(start(file), out);
    }

    private static byte[] start(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(LARGEST_MAIL);
        }
    }

    private static void write(Converted piece, DataOutputStream out) throws IOException {
        switch (piece) {
            case ConvertedText text -> {
                out.writeByte(Conversion.TEXT);
                out.writeUTF(text.name());
                out.writeBoolean(text.markdown());
                write(text.text().getBytes(StandardCharsets.UTF_8), out);
            }
            case Omission omission -> {
                out.writeByte(Conversion.OMISSION);
                out.writeUTF(omission.kind().name());
                out.writeUTF(omission.which());
            }
            case Attachment attachment -> {
                out.writeByte(Conversion.ATTACHMENT);
                out.writeUTF(attachment.name());
                out.writeUTF(attachment.format().name());
                write(attachment.bytes(), out);
            }
        }
    }

    private static void write(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static void refuse(String reason, DataOutputStream out) throws IOException {
        out.writeByte(Conversion.REFUSED);
        out.writeUTF(reason.length() <= LONGEST_REASON ? reason : reason.substring(0, LONGEST_REASON) + "…");
    }
}
