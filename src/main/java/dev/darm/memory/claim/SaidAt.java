package dev.darm.memory.claim;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time at which a source said something, as the headings of its passage name it: the date of a note, the time of a message, the
 * {@code "time"} of a fact.
 *
 * @param time such as {@code 2026-03-04} or {@code 2026-03-04T09:15}; the later one sorts behind the earlier
 */
public record SaidAt(String time) implements Comparable<SaidAt> {

    private static final Pattern TIME =
            Pattern.compile("(?<![\\d-])(\\d{4}-[01]\\d-[0-3]\\d)(?:[T ]([0-2]\\d:[0-5]\\d(?::[0-5]\\d)?))?(?![\\d-])");

    /** The last time in {@code heading}: the innermost. */
    public static Optional<SaidAt> of(String heading) {
        List<SaidAt> all = all(heading);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** Each time in {@code heading}, in its order. */
    public static List<SaidAt> all(String heading) {
        if (heading.indexOf('-') < 0) return List.of();
        List<SaidAt> all = new ArrayList<>(1);
        for (Matcher time = TIME.matcher(heading); time.find(); )
            all.add(new SaidAt(time.group(2) == null ? time.group(1) : time.group(1) + "T" + time.group(2)));
        return all;
    }

    /** The last time in {@code heading} as a text by which later ones sort behind earlier ones; empty, and so before all, where it names none. */
    public static String timeIn(String heading) {
        return of(heading).map(SaidAt::time).orElse("");
    }

    /** The time as it is meant in {@code zone}, a day by its beginning; empty for one that no calendar has, such as 31 February. */
    public Optional<Instant> in(ZoneId zone) {
        try {
            LocalDateTime local = toTheMinute()
                    ? LocalDateTime.parse(time)
                    : LocalDate.parse(time).atStartOfDay();
            return Optional.of(local.atZone(zone).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Its day, such as {@code 2026-03-04}. */
    public String day() {
        return time.substring(0, 10);
    }

    /** Whether it falls on a later day than {@code day}. */
    public boolean isAfter(LocalDate day) {
        return day().compareTo(day.toString()) > 0;
    }

    /** Whether the source tells the time of day, as chats do. */
    public boolean toTheMinute() {
        return time.indexOf('T') > 0;
    }

    @Override
    public int compareTo(SaidAt other) {
        return time.compareTo(other.time);
    }

    @Override
    public String toString() {
        return time.replace('T', ' ');
    }
}
