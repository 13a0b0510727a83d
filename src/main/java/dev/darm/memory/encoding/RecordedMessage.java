package dev.darm.memory.encoding;

import dev.darm.memory.encoding.Value.Fields;
import dev.darm.memory.encoding.Value.Scalar;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A record that is a message of a chat, as the exports of Discord and Messenger have them: it has a speaker, a text, a date with a time of day, and no title or amount.
 *
 * @param time by the clock that the record has, and a count of seconds by UTC; empty where it is written otherwise than by ISO 8601
 */
record RecordedMessage(String author, String text, Optional<LocalDateTime> time) {

    private static final List<String> AUTHORS =
            List.of("sender_name", "sender", "speaker", "author", "from", "nick", "username", "user");
    private static final List<String> NAMES = List.of("nickname", "display_name", "name", "username");
    private static final List<String> TEXTS = List.of("text", "content", "message", "body");
    private static final List<String> TIMES =
            List.of("timestamp", "timestamp_ms", "time", "date", "created_at", "sent");
    private static final Pattern CLOCK = Pattern.compile("^.{0,40}\\d{4}.{1,20}\\d:\\d\\d|^\\d{10}");
    private static final int LONGEST_NAME = 60;
    private static final int DIGITS_OF_SECONDS = 10;

    static Optional<RecordedMessage> of(Fields record) {
        Optional<String> author = first(record, AUTHORS)
                .flatMap(value -> value instanceof Fields person ? text(person, NAMES) : text(value))
                .filter(name -> !name.isBlank() && name.length() <= LONGEST_NAME);
        Optional<String> text = text(record, TEXTS);
        Optional<String> time = text(record, TIMES);
        if (author.isEmpty()
                || text.isEmpty()
                || time.filter(CLOCK.asPredicate()).isEmpty()
                || record.fields().stream().anyMatch(RecordedMessage::saysMore)) return Optional.empty();
        return Optional.of(
                new RecordedMessage(Texts.folded(author.get()), Secrets.without(text.get()), time(time.get())));
    }

    /** A title or an amount, which the text alone would lack. */
    private static boolean saysMore(Value.Field field) {
        return field.key().matches("(?i)title|subject")
                || !field.key().matches("(?i).*id")
                        && !TEXTS.contains(field.key())
                        && field.value() instanceof Scalar value
                        && value.text().matches("-?\\d{1,7}(?:[.,]\\d+)?");
    }

    private static Optional<LocalDateTime> time(String written) {
        try {
            if (written.matches("\\d{10}(?:\\d{3})?"))
                return Optional.of(LocalDateTime.ofEpochSecond(
                        Long.parseLong(written.substring(0, DIGITS_OF_SECONDS)), 0, ZoneOffset.UTC));
            if (!written.matches("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[^apAP]*")) return Optional.empty();
            return Optional.of(LocalDateTime.parse(
                    written.substring(0, "2026-12-31T23:59".length()).replace(' ', 'T')));
        } catch (DateTimeException e) {
            // no day of the calendar: the message has its author only
            return Optional.empty();
        }
    }

    private static Optional<String> text(Fields record, List<String> keys) {
        return first(record, keys).flatMap(RecordedMessage::text);
    }

    private static Optional<String> text(Value value) {
        return value instanceof Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
    }

    private static Optional<Value> first(Fields record, List<String> keys) {
        for (String key : keys)
            for (Value.Field field : record.fields())
                if (field.key().equalsIgnoreCase(key)) return Optional.of(field.value());
        return Optional.empty();
    }
}
