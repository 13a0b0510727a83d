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

    /** The words of another to which a message replies: in HTML, and as Matrix puts them first. */
    private static final Pattern QUOTED =
            Pattern.compile("(?s)<blockquote\\b.*</blockquote>|\\A> (?:\\* )?<@[^\\n]*+(?:\\n>[^\\n]*+)*+");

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
        if (record.text(mark).isEmpty()) return Optional.empty();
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
            case MATRIX, GOOGLE_CHAT, TEAMS, ZULIP -> false;
        };
    }

    private String words(Fields record) {
        String own = QUOTED.matcher(record.text(text).orElse("")).replaceFirst(" ");
        String words = this == TEAMS || this == ZULIP ? MarkdownInline.plain(own.replace("</p>", "</p> ")) : own;
        String subject = record.text("subject").orElse("");
        return subject.isBlank() || words.isBlank() ? words : subject + ": " + words.strip();
    }
}
