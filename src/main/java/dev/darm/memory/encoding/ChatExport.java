package dev.darm.memory.encoding;

import dev.darm.memory.encoding.Value.Fields;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The chat programs whose exports in JSON are known by their keys. A point in a key leads into an object. */
enum ChatExport {
    MATRIX("event_id", "sender", "content.body", "origin_server_ts"),
    GOOGLE_CHAT("creator.user_type", "creator.name", "text", "created_date"),
    TEAMS("messageType", "from.user.displayName", "body.content", "createdDateTime"),
    MATTERMOST("message", "user", "message", "create_at"),
    ROCKET_CHAT("msg", "u.username", "msg", "ts"),
    ZULIP("content", "sender_full_name", "content", "timestamp");

    /** The words of another, which Matrix puts before a reply to them. */
    private static final Pattern REPLIED_TO = Pattern.compile("\\A> (?:\\* )?<@[^\\n]*+(?:\\n>[^\\n]*+)*+");

    /** Keys that none of these programs writes: such a record only looks like a message. */
    private static final Pattern SAYS_MORE = Pattern.compile("(?i)title|amount|price|total|quantity|status");

    private static final Pattern MATRIX_ID = Pattern.compile("^@([^:]+):.+");

    /** A key that each of its messages has, also one without words. */
    private final String mark;

    private final String author;
    private final String text;
    private final String time;

    ChatExport(String mark, String author, String text, String time) {
        this.mark = mark;
        this.author = author;
        this.text = text;
        this.time = time;
    }

    /** The message that {@code record} is in one of these exports; its text is empty for a picture, a reaction or a notice. */
    static Optional<RecordedMessage> message(Fields record) {
        return Arrays.stream(values())
                .flatMap(export -> export.read(record).stream())
                .findFirst();
    }

    private Optional<RecordedMessage> read(Fields record) {
        if (record.text(mark).isEmpty()
                || record.fields().stream().map(Value.Field::key).anyMatch(SAYS_MORE.asMatchPredicate()))
            return Optional.empty();
        // a topic or a caption stands under another key, and is read as a record
        if (!isNotice(record) && record.text(text).orElse("").isBlank()) return Optional.empty();
        return record.text(author)
                .flatMap(name -> record.text(time)
                        .flatMap(when -> RecordedMessage.of(
                                this == MATRIX ? MATRIX_ID.matcher(name).replaceFirst("$1") : name,
                                isNotice(record) ? "" : words(record),
                                when)));
    }

    private boolean isNotice(Fields record) {
        return switch (this) {
            case MATTERMOST -> record.text("type").orElse("").startsWith("system_");
            case ROCKET_CHAT -> !record.text("t").orElse("").isEmpty();
            case MATRIX ->
                record.text("type").orElse("").matches("m\\.reaction|m\\.room\\.(?:member|redaction|power_levels)");
            case GOOGLE_CHAT -> record.text(text).isEmpty();
            case TEAMS, ZULIP -> false;
        };
    }

    private String words(Fields record) {
        String written = record.text(text).orElse("");
        String words = this == TEAMS || this == ZULIP
                ? withoutMarkup(written)
                : REPLIED_TO.matcher(written).replaceFirst("");
        String subject = record.text("subject").orElse("");
        return subject.isBlank() || words.isBlank() ? words : subject + ": " + words.strip();
    }

    /** Blocks and cells stay apart, and a quotation is marked as one. */
    private static String withoutMarkup(String written) {
        return MarkdownInline.plain(written.replaceAll("```quote\\n([^`]*+)```", "<blockquote>$1</blockquote>")
                .replaceAll("(?<=[\\p{L}\\p{N}])</(?:li|td|th)>", "; ")
                .replaceAll("(?<=[\\p{L}\\p{N}])</(?:p|div|h\\d)>(?=.)", ". ")
                .replaceAll("</(?:p|div|li|td|th|h\\d)>", " ")
                .replaceAll("<blockquote\\b[^<>]{0,300}>\\s*+", "(quoted) \u201C")
                .replace("</blockquote>", "\u201D. "));
    }
}
