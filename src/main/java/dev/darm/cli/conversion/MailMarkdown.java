package dev.darm.cli.conversion;

import dev.darm.cli.conversion.MailReply.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.james.mime4j.codec.DecodeMonitor;
import org.apache.james.mime4j.codec.DecoderUtil;
import org.apache.james.mime4j.dom.Body;
import org.apache.james.mime4j.dom.Entity;
import org.apache.james.mime4j.dom.Message;
import org.apache.james.mime4j.dom.Multipart;
import org.apache.james.mime4j.dom.TextBody;
import org.apache.james.mime4j.dom.address.Mailbox;
import org.apache.james.mime4j.dom.address.MailboxList;
import org.apache.james.mime4j.dom.field.ContentTypeField;
import org.apache.james.mime4j.message.DefaultMessageBuilder;
import org.apache.james.mime4j.stream.Field;
import org.apache.james.mime4j.stream.MimeConfig;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/**
 * A mail as Markdown: its subject is the title, date and sender stand in the front matter, and the text is what this mail
 * adds ({@link MailReply}).
 *
 * @param id what the mail is known by in its mailbox: its day and a mark of its message id
 */
record MailMarkdown(FrontMatter front, String text, String id, Attachments files) {

    /** A sender as Mailman's archives hide the address: {@code ada at example.org (Ada Brandt)}. */
    private static final Pattern OF_AN_ARCHIVE = Pattern.compile("\\S++ at \\S++ \\((.{1,200})\\)");

    /** A text part that says much less than the page beside it only points to that. */
    private static final int POINTER = 4;

    private static final Pattern FIRST_PERSON = Pattern.compile(
            "\\b(?:I(?=['\u2019]| (?!is |has )\\p{Ll})|(?:[Mm]y|[Ii]ch|[Mm]eine?[mnrs]?|[Jj]e|mon|[Yy]o) |[Jj]['\u2019])");

    static MailMarkdown of(byte[] bytes) throws IOException {
        DefaultMessageBuilder builder = new DefaultMessageBuilder();
        builder.setMimeEntityConfig(MimeConfig.PERMISSIVE);
        builder.setDecodeMonitor(DecodeMonitor.SILENT);
        Message mail = builder.parseMessage(new ByteArrayInputStream(bytes));
        try {
            String date = date(mail);
            String subject = mail.getSubject() == null ? "" : mail.getSubject();
            FrontMatter front = FrontMatter.title(
                            subject.replaceFirst("(?i)^(?:(?:re|aw|fwd?|wg|antw|sv|tr)\\s*:\\s*)+", ""))
                    .with("date", date)
                    .with("from", sender(mail));
            String known = mail.getMessageId() == null ? date + subject : mail.getMessageId();
            String day = date.length() < 10 ? "undated" : date.substring(0, 10);
            String text = text(mail, Kind.of(subject));
            // some say all in the subject
            if (text.isBlank()) text = MarkdownText.line(MarkdownText.escaped(subject));
            return new MailMarkdown(
                    front,
                    signed(text, sender(mail)),
                    day + "-" + Integer.toHexString(known.hashCode()),
                    MailAttachments.of(mail));
        } finally {
            mail.dispose();
        }
    }

    /** {@code text} with each paragraph in which the sender speaks of themselves under their name, as a call-out: nobody asks what "I" did. */
    private static String signed(String text, String sender) {
        if (sender.isBlank()) return text;
        List<String> paragraphs = new ArrayList<>();
        boolean own = true;
        for (String paragraph : text.split("\n\n", -1)) {
            // a heading begins a mail that is passed on
            own &= !paragraph.startsWith("#") && !paragraph.contains("```");
            boolean speaks = own
                    && Character.isLetter(paragraph.isEmpty() ? ' ' : paragraph.charAt(0))
                    && !paragraph.endsWith(":")
                    && FIRST_PERSON.matcher(paragraph).find();
            paragraphs.add(
                    speaks
                            ? "> [!quote] " + MarkdownText.escaped(sender) + "\n> " + paragraph.replace("\n", "\n> ")
                            : paragraph);
        }
        return String.join("\n\n", paragraphs);
    }

    static void read(byte[] bytes, TextSink out) throws IOException, NotConverted {
        MailMarkdown mail = of(bytes);
        if (mail.isEmpty()) throw NotConverted.empty();
        mail.write("", out);
    }

    boolean isEmpty() {
        return text.isBlank() && !files.hasDocuments();
    }

    /** Its text under {@code name}, and its files below that. */
    void write(String name, TextSink out) throws IOException, NotConverted {
        if (!text.isBlank()) out.markdown(name, front, text);
        files.pass(name, out);
    }

    /** With the offset that the sender's clock had; in UTC when the header is of no usual form. */
    private static String date(Message mail) {
        Field field = mail.getHeader() == null ? null : mail.getHeader().getField("Date");
        if (field == null) return "";
        String written = field.getBody()
                .replaceAll("\\([^)]*\\)", "")
                .replaceAll("\\s+", " ")
                .strip();
        try {
            return OffsetDateTime.parse(written, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toString();
        } catch (DateTimeException e) {
            return mail.getDate() == null ? "" : mail.getDate().toInstant().toString();
        }
    }

    private static String sender(Message mail) {
        Field written = mail.getHeader().getField("From");
        Matcher archived =
                OF_AN_ARCHIVE.matcher(written == null ? "" : written.getBody().strip());
        if (archived.matches()) return DecoderUtil.decodeEncodedWords(archived.group(1), DecodeMonitor.SILENT);
        MailboxList from = mail.getFrom();
        if (from == null || from.isEmpty()) return "";
        Mailbox first = from.get(0);
        return first.getName() == null || first.getName().isBlank() ? first.getAddress() : first.getName();
    }

    private static String text(Entity entity, Kind kind) throws IOException {
        Body body = entity.getBody();
        if (body instanceof Message passedOn) return passedOn(passedOn);
        if ("attachment".equalsIgnoreCase(entity.getDispositionType())) return "";
        String type = String.valueOf(entity.getMimeType()).toLowerCase(Locale.ROOT);
        if (body instanceof Multipart parts) {
            List<String> texts = new ArrayList<>();
            for (Entity part : parts.getBodyParts()) texts.add(text(part, kind));
            if (type.equals("multipart/alternative")) return best(texts);
            texts.removeIf(String::isBlank);
            return String.join("\n\n", texts);
        }
        if (!(body instanceof TextBody words)) return "";
        return switch (type) {
            case "text/plain" -> MailReply.ofPlain(read(words, entity.getCharset()), flowed(entity), kind);
            case "text/html" -> html(read(words, entity.getCharset()), kind);
            default -> "";
        };
    }

    /** Below a heading with its sender and day, for its "I" is another's. */
    private static String passedOn(Message mail) throws IOException {
        String text = text(mail, Kind.of(String.valueOf(mail.getSubject())));
        String origin = Stream.of(sender(mail), date(mail).replaceFirst("T.*", ""))
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(", "));
        return text.isBlank() || origin.isEmpty() ? text : "## " + MarkdownText.escaped(origin) + "\n\n" + text;
    }

    /** The simplest is first, unless it says little beside another. */
    private static String best(List<String> texts) {
        String best = "";
        for (String text : texts) if (best.isBlank() || text.length() > best.length() * POINTER) best = text;
        return best;
    }

    private static String html(String source, Kind kind) {
        Document page = Jsoup.parse(source);
        MailReply.removeQuotes(page, kind);
        String text = HtmlMarkdown.of(page.body());
        return text.isBlank() ? HtmlMarkdown.of(Jsoup.parse(source).body()) : text;
    }

    private static boolean flowed(Entity entity) {
        return entity.getHeader() != null
                && entity.getHeader().getField("Content-Type") instanceof ContentTypeField type
                && "flowed".equalsIgnoreCase(type.getParameter("format"));
    }

    private static String read(TextBody body, String charset) throws IOException {
        try (InputStream in = body.getInputStream()) {
            byte[] bytes = in.readAllBytes();
            return new String(bytes, PlainFile.charset(bytes, named(charset)));
        }
    }

    private static Charset named(String charset) {
        try {
            return charset == null ? StandardCharsets.UTF_8 : Charset.forName(charset);
        } catch (IllegalArgumentException e) {
            return StandardCharsets.ISO_8859_1;
        }
    }
}
