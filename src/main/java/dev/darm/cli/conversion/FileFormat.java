package dev.darm.cli.conversion;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A format that is made Markdown, or the lines of a chat, before a node reads it. */
public enum FileFormat {
    HTML,
    PDF,
    DOCX,
    XLSX,
    PPTX,
    /** A text, a spreadsheet or a presentation of LibreOffice. */
    OPEN_DOCUMENT,
    EPUB,
    /** One mail, as mail programs save it (RFC 5322). */
    MAIL,
    /** Many mails in one file (RFC 4155). */
    MAILBOX,
    /** Notes as Joplin exports them in one file. */
    JOPLIN,
    EVERNOTE,
    /** Pages as MediaWiki exports them in XML. */
    MEDIAWIKI,
    /** One note of Google Keep in JSON. */
    KEEP,
    /** The marked passages of a Kindle. */
    CLIPPINGS,
    RICH_TEXT,
    CALENDAR,
    CONTACTS,
    /** Also the transcripts of meetings. */
    SUBTITLES,
    /** Of Jupyter. */
    NOTEBOOK,
    /** JSON as Telegram and Slack export it. */
    CHAT,
    /** Conversations with a language model in JSON. */
    ASSISTANT,
    /** The source of a manual page. It is refused with advice: as text it would be nonsense, and the programs that set it follow its orders to read other files. */
    ROFF;

    /** So much of the beginning of a file tells its format. */
    public static final int START_BYTES = 8192;

    /** Mailboxes of Thunderbird have no ending, and the archives of mailing lists end with {@code .txt}. */
    private static final Pattern FIRST_MAIL =
            Pattern.compile("From \\S.{0,200} \\d\\d:\\d\\d:\\d\\d .{0,20}\\r?\\n[A-Za-z][\\w-]{0,60}: ");

    private static final Pattern FIELD = Pattern.compile("[A-Za-z][\\w.-]{0,80}:");
    private static final Pattern OF_PROGRAM =
            Pattern.compile("(?i)(?:Received|Return-Path|Delivered-To|Message-ID|MIME-Version):");
    private static final Pattern OF_MAIL = Pattern.compile(OF_PROGRAM + "|(?:From|To|Date|Subject):");

    private static final Pattern PAGE = Pattern.compile("(?i)\\s*+<(?:!DOCTYPE html|html)[\\s>]");
    private static final Pattern CARD = Pattern.compile("(?i)(?:\u00EF\u00BB\u00BF)?\\s*+BEGIN:VCARD\\r*+\\n");
    private static final Pattern MANUAL = Pattern.compile("(?m)^\\.(?:TH|Dt) ");

    private static final Map<String, FileFormat> ENDINGS = Map.ofEntries(
            Map.entry("html", HTML),
            Map.entry("htm", HTML),
            Map.entry("xhtml", HTML),
            Map.entry("pdf", PDF),
            Map.entry("docx", DOCX),
            Map.entry("docm", DOCX),
            Map.entry("xlsx", XLSX),
            Map.entry("xlsm", XLSX),
            Map.entry("pptx", PPTX),
            Map.entry("pptm", PPTX),
            Map.entry("ppsx", PPTX),
            Map.entry("odp", OPEN_DOCUMENT),
            Map.entry("odt", OPEN_DOCUMENT),
            Map.entry("ods", OPEN_DOCUMENT),
            Map.entry("epub", EPUB),
            Map.entry("jex", JOPLIN),
            Map.entry("enex", EVERNOTE),
            Map.entry("ics", CALENDAR),
            Map.entry("srt", SUBTITLES),
            Map.entry("vtt", SUBTITLES),
            Map.entry("ipynb", NOTEBOOK),
            Map.entry("eml", MAIL),
            Map.entry("mbox", MAILBOX));

    /**
     * The format of a file by its name and its first bytes; empty for all that a node reads itself.
     *
     * @param start its first {@link #START_BYTES}, or all there is
     */
    public static Optional<FileFormat> of(String file, byte[] start) {
        String name = file.toLowerCase(Locale.ROOT);
        FileFormat named = ENDINGS.get(name.substring(name.lastIndexOf('.') + 1));
        if (named != null) return Optional.of(named);
        String text = new String(start, StandardCharsets.ISO_8859_1);
        if (text.startsWith("%PDF-")) return Optional.of(PDF);
        if (text.startsWith("{\\rtf")) return Optional.of(RICH_TEXT);
        if (name.matches("(?:.*/)?[^./]+|.*\\.(?:txt|log)")
                && PAGE.matcher(text).lookingAt()) return Optional.of(HTML);
        if (!name.endsWith(".md") && MediaWikiPages.looksLikeThem(text)) return Optional.of(MEDIAWIKI);
        // geneticists have another format with the ending of vCard
        if (!name.endsWith(".md") && CARD.matcher(text).lookingAt()) return Optional.of(CONTACTS);
        if (name.endsWith(".txt") && KindleClippings.looksLikeThem(text)) return Optional.of(CLIPPINGS);
        if (name.endsWith(".json") && KeepNote.looksLikeOne(text)) return Optional.of(KEEP);
        if (FIRST_MAIL.matcher(text).lookingAt()) return Optional.of(MAILBOX);
        // in a Maildir a name ends with that of a host
        boolean note = name.matches(".*\\.(?:md|markdown|txt|ya?ml|log|csv|org|rst|conf|ini)")
                && !name.matches(".*/new/\\d[^/]*");
        if (!note && isMail(text)) return Optional.of(MAIL);
        if (name.matches(".*\\.(?:json|jsonl|ndjson)") && AssistantChats.looksLikeOne(text))
            return Optional.of(ASSISTANT);
        if (name.endsWith(".json") && ChatLines.looksLikeChat(text)) return Optional.of(CHAT);
        if (name.matches(".*\\.(?:[1-9][a-z]{0,5}|man)(?:\\.in)?")
                && MANUAL.matcher(text).find()) return Optional.of(ROFF);
        return Optional.empty();
    }

    /** The mails of Maildir and MH have no ending. Each has fields that only a mail program writes, and nothing but fields before its text; those of its way may fill all of {@code start}. */
    private static boolean isMail(String start) {
        if (!FIELD.matcher(start).lookingAt()) return false;
        List<String> head = start.lines().takeWhile(line -> !line.isEmpty()).toList();
        long fields = head.stream()
                .map(OF_MAIL::matcher)
                .filter(Matcher::lookingAt)
                .map(field -> field.group().toLowerCase(Locale.ROOT))
                .distinct()
                .count();
        return fields >= (head.size() > 30 ? 1 : 3)
                && head.stream().anyMatch(line -> line.contains("@"))
                // the last may be cut
                && head.subList(0, head.size() - 1).stream()
                        .allMatch(line -> Character.isWhitespace(line.charAt(0))
                                || FIELD.matcher(line).lookingAt())
                && head.stream().anyMatch(line -> OF_PROGRAM.matcher(line).lookingAt());
    }

    /** Whether a file that looks like it may be any other JSON. */
    public boolean isGuessed() {
        return this == CHAT || this == ASSISTANT || this == KEEP;
    }
}
