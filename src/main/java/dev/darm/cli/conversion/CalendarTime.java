package dev.darm.cli.conversion;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A day or a time in a calendar (RFC 5545).
 *
 * @param timed whether it has a time of day
 * @param zone the name of its time zone; empty where that is the reader's own, or none
 */
record CalendarTime(ZonedDateTime at, boolean timed, String zone) {

    static final String UTC = "UTC";

    private static final Pattern WRITTEN = Pattern.compile("(\\d{8})(?:T(\\d\\d)(\\d\\d)\\d\\d(Z?))?");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH);
    private static final DateTimeFormatter WEEKDAY = DateTimeFormatter.ofPattern("EEEE, ", Locale.ENGLISH);

    /** As it is written: in UTC where it says so, and else in the zone of this {@code name} and these {@code rules}. */
    static Optional<CalendarTime> of(String value, String name, ZoneId rules) {
        Matcher written = WRITTEN.matcher(value.strip());
        if (!written.lookingAt()) return Optional.empty();
        try {
            LocalDate day = LocalDate.parse(written.group(1), DateTimeFormatter.BASIC_ISO_DATE);
            if (written.group(2) == null) return Optional.of(new CalendarTime(day.atStartOfDay(rules), false, ""));
            boolean utc = !written.group(4).isEmpty();
            return Optional.of(new CalendarTime(
                    day.atTime(Integer.parseInt(written.group(2)), Integer.parseInt(written.group(3)))
                            .atZone(utc ? ZoneOffset.UTC : rules),
                    true,
                    utc ? UTC : name));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The same moment in another zone; a day is the same everywhere. */
    CalendarTime in(ZoneId rules, String name) {
        return timed ? new CalendarTime(at.withZoneSameInstant(rules), true, name) : this;
    }

    CalendarTime inTheZoneOf(CalendarTime other) {
        return in(other.at.getZone(), other.zone);
    }

    String day() {
        return DAY.format(at);
    }

    String weekdayAndDay() {
        return WEEKDAY.format(at) + day();
    }

    String clock() {
        return at.toLocalTime().toString();
    }
}
