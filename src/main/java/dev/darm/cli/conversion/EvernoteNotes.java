package dev.darm.cli.conversion;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** An export of Evernote (ENEX): a text for each note, named by its title, with its tasks and its attached documents. */
final class EvernoteNotes {

    /** Characters of one element: the largest attachment in Base64, with its line ends and a little more. */
    private static final int LONGEST = Attachment.LARGEST / 2 * 3;

    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT);
    private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

    private final XMLStreamReader xml;
    private final TextSink out;
    private final Map<String, Integer> names = new HashMap<>();

    private EvernoteNotes(XMLStreamReader xml, TextSink out) {
        this.xml = xml;
        this.out = out;
    }

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            EvernoteNotes reading = new EvernoteNotes(XmlStream.of(in), out);
            while (reading.xml.hasNext())
                if (reading.xml.next() == XMLStreamConstants.START_ELEMENT
                        && reading.xml.getLocalName().equals("note")) reading.note();
        } catch (XMLStreamException e) {
            throw new NotConverted("it is damaged");
        }
    }

    private void note() throws XMLStreamException, IOException, NotConverted {
        Map<String, String> note = new HashMap<>();
        List<String> tasks = new ArrayList<>();
        Attachments attachments = new Attachments();
        while (XmlStream.nextChild(xml)) {
            String name = xml.getLocalName();
            Map<String, String> fields = XmlStream.fields(xml, LONGEST);
            switch (name) {
                case "task" ->
                    tasks.add(MarkdownText.task(
                            fields.getOrDefault("taskStatus", "").equals("completed"),
                            fields.getOrDefault("title", ""),
                            due(fields)));
                case "resource" -> attach(fields, attachments);
                default -> note.put(name, fields.getOrDefault(name, ""));
            }
        }
        String title = note.getOrDefault("title", "");
        String created = note.getOrDefault("created", "");
        String own = Attachments.name(title);
        if (names.containsKey(own)) own += " " + created;
        int times = names.merge(own, 1, Integer::sum);
        if (times > 1) own += " " + times;
        String text = (markdown(note.getOrDefault("content", "")) + "\n\n" + String.join("\n", tasks)).strip();
        FrontMatter front =
                FrontMatter.title(title).dated(created.replaceFirst("(\\d{4})(\\d\\d)(\\d\\d).*", "$1-$2-$3"));
        // some say all in the title
        if (text.isEmpty() && !attachments.hasDocuments()) text = MarkdownText.paragraphs(title);
        if (!text.isEmpty()) out.markdown("#" + own, front, text);
        attachments.pass("#" + own, out);
    }

    /** The export has the moment in UTC, and beside it the zone in which it was set. */
    private static Optional<LocalDate> due(Map<String, String> task) {
        try {
            OffsetDateTime moment = OffsetDateTime.parse(task.getOrDefault("dueDate", ""), MOMENT);
            String zone = task.getOrDefault("timeZone", "");
            return Optional.of(LocalDate.ofInstant(
                    moment.toInstant(), ZONES.contains(zone) ? ZoneId.of(zone) : moment.getOffset()));
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }

    private static void attach(Map<String, String> resource, Attachments attachments) {
        if (resource.getOrDefault("mime", "").startsWith("image/")) return;
        byte[] bytes;
        try {
            bytes = Base64.getMimeDecoder().decode(resource.getOrDefault("data", ""));
        } catch (IllegalArgumentException cut) {
            attachments.leaveOut(resource.getOrDefault("file-name", ""));
            return;
        }
        attachments.add(resource.getOrDefault("file-name", ""), bytes);
    }

    private static String markdown(String content) {
        Document page = Jsoup.parse(content, "", HtmlMarkdown.xhtml());
        for (Element box : page.select("en-todo")) {
            boolean ticked = box.attr("checked").equals("true");
            boolean alone = box.closest("td") instanceof Element cell && !cell.hasText();
            box.before(alone ? ticked ? "yes" : "no" : ticked ? "Done: " : "To do: ");
        }
        page.select("li[style*=--en-checked:true] > div:first-child").prepend("Done: ");
        page.select("li[style*=--en-checked:false]").addClass(ExportMarks.OPEN);
        page.select("en-crypt, div[style*=--en-task-group]").remove();
        page.select("div[style*=-en-codeblock] > div").after("\n");
        page.select("div[style*=-en-codeblock]").tagName("pre");
        return HtmlMarkdown.of(page.body());
    }
}
