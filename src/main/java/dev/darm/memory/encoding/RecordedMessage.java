package dev.darm.memory.encoding;

import dev.darm.memory.encoding.Value.Fields;
import dev.darm.memory.encoding.Value.Scalar;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A record that is a message of a chat, as one of a {@link ChatExport} or as the exports of Discord and Messenger have them: with a speaker, a text, a date with a time of day, and no title or amount.
 *
 * @param time by the clock that the record has, and a count of seconds by UTC; empty where it is written otherwise than by ISO 8601 or in English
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

    /** As Google writes a time in English: {@code Tuesday, March 3, 2026 at 9:05:00 PM UTC}, or with the day first and 24 hours. */
    private static final DateTimeFormatter IN_WORDS = DateTimeFormatter.ofPattern(
            "[MMMM d, uuuu 'at' h:mm:ss a][d MMMM uuuu 'at' HH:mm:ss] 'UTC'", Locale.ENGLISH);

    /** Types of records that tell who comes and goes. */
    private static final Pattern COMING_AND_GOING = Pattern.compile("join|leave|part|quit");

    static Optional<RecordedMessage> of(Fields record) {
        return ChatExport.message(record).or(() -> ofAnyProgram(record));
    }

    /** Empty where {@code author} is no name, or {@code time} has no clock. */
    static Optional<RecordedMessage> of(String author, String text, String time) {
        if (author.isBlank()
                || author.length() > LONGEST_NAME
                || !CLOCK.matcher(time).find()) return Optional.empty();
        return Optional.of(
                new RecordedMessage(Texts.folded(author), Secrets.without(SecretsInCode.without(text)), time(time)));
    }

    private static Optional<RecordedMessage> ofAnyProgram(Fields record) {
        Optional<String> author = first(record, AUTHORS)
                .flatMap(value -> value instanceof Fields person ? text(person, NAMES) : text(value));
        Optional<String> text = text(record, TEXTS);
        Optional<String> time = text(record, TIMES);
        if (author.isEmpty()
                || text.isEmpty()
                || time.isEmpty()
                || record.fields().stream().anyMatch(RecordedMessage::saysMore)) return Optional.empty();
        // a register of members may say why somebody left
        boolean notice =
                record.text("type").filter(COMING_AND_GOING.asMatchPredicate()).isPresent()
                        && record.get("channel").isPresent();
        return of(author.get(), notice ? "" : text.get(), time.get());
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
            if (written.matches("\\d{10}(?:\\d{3}|\\.\\d+)?"))
                return Optional.of(LocalDateTime.ofEpochSecond(
                        Long.parseLong(written.substring(0, DIGITS_OF_SECONDS)), 0, ZoneOffset.UTC));
            if (written.endsWith(" UTC") && written.contains(" at "))
                return Optional.of(LocalDateTime.parse(
                        written.replaceFirst("^\\p{L}+, ", "").replace('\u202F', ' '), IN_WORDS));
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
        return keys.stream().flatMap(key -> record.get(key).stream()).findFirst();
    }
}
