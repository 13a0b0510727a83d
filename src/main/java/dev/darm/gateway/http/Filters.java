package dev.darm.gateway.http;

import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Refusal;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.PointInTime;
import dev.darm.memory.recall.Tier;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Filters of memory as requests give them: each of {@link #FIELDS} is a field of the body, or a parameter. */
final class Filters {

    static final List<String> FIELDS =
            List.of("source", "project", "tier", "standing", "since", "for-project", "for-user");

    private static final String AS_OF = "as-of";
    private static final String KNOWN_AT = "known-at";

    private Filters() {}

    /** {@link #FIELDS}, and those that a request has beside them. */
    static List<String> fieldsAnd(String... others) {
        return Stream.concat(FIELDS.stream(), Stream.of(others)).toList();
    }

    /** The same for a question or a search, which may also be for a time of the past. */
    static List<String> fieldsOfSearchAnd(String... others) {
        return Stream.concat(fieldsAnd(others).stream(), Stream.of(AS_OF, KNOWN_AT))
                .toList();
    }

    /**
     * @param field the text of a field, when it is given
     * @param zone in which a day of the past ends
     */
    static MemoryFilter of(Function<String, Optional<String>> field, ZoneId zone) {
        Function<String, Optional<String>> given =
                name -> field.apply(name).map(String::strip).filter(word -> !word.isEmpty());
        return new MemoryFilter(
                given.apply("source").map(SourceScope::new),
                given.apply("project").map(word -> Json.name("project", word)),
                given.apply("tier").map(word -> oneOf("tier", word, List.of(Tier.STM, Tier.LTM))),
                given.apply("standing").map(word -> oneOf("standing", word, Arrays.asList(Standing.values()))),
                given.apply("since").map(word -> time("since", word, day -> day.atStartOfDay(ZoneOffset.UTC))),
                past(given.apply(AS_OF), given.apply(KNOWN_AT), zone),
                asker(given));
    }

    /** For whom is asked, by the fields {@code for-project} and {@code for-user}. */
    static Optional<Asker> asker(Function<String, Optional<String>> field) {
        return Asker.of(
                field.apply("for-project").map(word -> Json.name("project", word)),
                field.apply("for-user").map(word -> Json.name("user", word)));
    }

    private static <E extends Enum<E>> E oneOf(String field, String word, List<E> all) {
        for (E one : all) if (one.name().equalsIgnoreCase(word)) return one;
        throw Refusal.badRequest("bad-" + field, "there is no " + field + " '" + word + "'", "one of " + all);
    }

    /** A day counts whole. */
    private static Optional<PointInTime> past(Optional<String> asOf, Optional<String> knownAt, ZoneId zone) {
        if (asOf.isPresent() && knownAt.isPresent())
            throw Refusal.badRequest("two-times", "'as-of' and 'known-at' are both given", "one of them");
        Function<LocalDate, ZonedDateTime> end =
                day -> day.atTime(LocalTime.MAX).atZone(zone);
        return asOf.map(word -> new PointInTime(PointInTime.Kind.AS_OF, time(AS_OF, word, end), zone))
                .or(() -> knownAt.map(
                        word -> new PointInTime(PointInTime.Kind.KNOWN_AT, time(KNOWN_AT, word, end), zone)));
    }

    private static Instant time(String field, String word, Function<LocalDate, ZonedDateTime> ofDay) {
        Refusal bad = Refusal.badRequest(
                "bad-" + field,
                "'" + field + "' is '" + word + "'",
                "a day or a time, 2026-03-04 or 2026-03-04T05:06:07Z");
        // a year of more digits has a sign before it
        if (!Character.isDigit(word.charAt(0))) throw bad;
        try {
            return word.length() > 10
                    ? Instant.parse(word)
                    : ofDay.apply(LocalDate.parse(word)).toInstant();
        } catch (DateTimeParseException e) {
            throw bad;
        }
    }
}
