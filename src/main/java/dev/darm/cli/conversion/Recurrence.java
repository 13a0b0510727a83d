package dev.darm.cli.conversion;

import java.time.DayOfWeek;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule by which an event repeats (RFC 5545, 3.3.10) in words: "every 2 months on the second Monday until 7 April 2024". */
final class Recurrence {

    private static final Map<String, String> UNITS =
            Map.of("HOURLY", "hour", "DAILY", "day", "WEEKLY", "week", "MONTHLY", "month", "YEARLY", "year");

    private static final Set<String> KNOWN =
            Set.of("FREQ", "INTERVAL", "UNTIL", "COUNT", "WKST", "BYDAY", "BYMONTH", "BYMONTHDAY", "BYSETPOS");

    private static final List<String> ORDINALS = List.of("first", "second", "third", "fourth", "fifth");
    private static final Pattern WEEKDAY = Pattern.compile("([+-]?[1-5])?(MO|TU|WE|TH|FR|SA|SU)");

    private Recurrence() {}

    /** A rule that has no words here is given as it is written. */
    static String words(String rule, CalendarTime start) {
        Map<String, String> parts = new HashMap<>();
        for (String part : rule.strip().toUpperCase(Locale.ROOT).split(";", -1))
            if (part.indexOf('=') > 0) parts.put(part.split("=", 2)[0], part.split("=", 2)[1]);
        String unit = UNITS.get(parts.getOrDefault("FREQ", ""));
        try {
            if (unit != null && KNOWN.containsAll(parts.keySet()))
                return every(unit, parts) + days(unit, parts, start) + end(parts, start) + weeks(unit, parts);
        } catch (RuntimeException noWords) {
            // given as it is written
        }
        return "by the rule " + rule.strip().replace(';', ' ');
    }

    private static String every(String unit, Map<String, String> parts) {
        int interval = Integer.parseInt(parts.getOrDefault("INTERVAL", "1"));
        return interval == 1 ? "every " + unit : "every " + interval + " " + unit + "s";
    }

    private static String days(String unit, Map<String, String> parts, CalendarTime start) {
        String weekdays = parts.getOrDefault("BYDAY", "");
        String days = parts.getOrDefault("BYMONTHDAY", "");
        String months = parts.getOrDefault("BYMONTH", "");
        String position = parts.getOrDefault("BYSETPOS", "");
        // it counts within the unit, and the words within a month
        if (!position.isEmpty() && !unit.equals("month") && !(unit.equals("year") && months.matches("\\d+")))
            throw new IllegalArgumentException("a position in no one month");
        if (weekdays.isEmpty() && days.isEmpty()) {
            if (unit.equals("week")) weekdays = start.at().getDayOfWeek().name().substring(0, 2);
            if (unit.equals("month") || unit.equals("year"))
                days = String.valueOf(start.at().getDayOfMonth());
            if (unit.equals("year") && months.isEmpty())
                months = String.valueOf(start.at().getMonthValue());
        }
        if (!weekdays.isEmpty() && !days.isEmpty()) throw new IllegalArgumentException("both");
        if (unit.equals("year") && months.isEmpty()) throw new IllegalArgumentException("in no month");
        UnaryOperator<String> month =
                number -> Month.of(Integer.parseInt(number)).getDisplayName(TextStyle.FULL, Locale.ENGLISH);
        if (!position.isEmpty()) {
            String kind = anyOf(weekdays);
            return list(" on ", position, at -> ordinal(at) + " " + kind) + list(" in ", months, month);
        }
        if (days.matches("\\d+") && months.matches("\\d+")) return " on " + days + " " + month.apply(months);
        return list(" on ", weekdays, Recurrence::weekday)
                + list(" on ", days, day -> day.startsWith("-") ? ordinal(day) + " day" : "day " + day)
                + list(" in ", months, month);
    }

    private static String list(String before, String values, UnaryOperator<String> words) {
        if (values.isEmpty()) return "";
        return Stream.of(values.split(",", -1)).map(words).collect(Collectors.joining(" and ", before, ""));
    }

    private static String weekday(String written) {
        Matcher day = WEEKDAY.matcher(written);
        if (!day.matches()) throw new IllegalArgumentException(written);
        String name = name(day(day.group(2)));
        return day.group(1) == null ? name : ordinal(day.group(1)) + " " + name;
    }

    /** "weekday", "Saturday or Sunday". */
    private static String anyOf(String weekdays) {
        List<DayOfWeek> days = daysOf(weekdays);
        if (days.size() == DayOfWeek.values().length) return "day";
        if (days.size() == 5 && days.getLast() == DayOfWeek.FRIDAY) return "weekday";
        return days.stream().map(Recurrence::name).collect(Collectors.joining(" or "));
    }

    /** Said only where it gives other days than weeks that begin on Monday. */
    private static String weeks(String unit, Map<String, String> parts) {
        if (!unit.equals("week") || parts.getOrDefault("INTERVAL", "1").equals("1") || !parts.containsKey("BYDAY"))
            return "";
        DayOfWeek begin = day(parts.getOrDefault("WKST", "MO"));
        List<DayOfWeek> days = daysOf(parts.get("BYDAY"));
        return days.getFirst().compareTo(begin) < 0 && days.getLast().compareTo(begin) >= 0
                ? ", in weeks from " + name(begin) + " on"
                : "";
    }

    private static List<DayOfWeek> daysOf(String weekdays) {
        return Stream.of(weekdays.split(",", -1))
                .map(Recurrence::day)
                .distinct()
                .sorted()
                .toList();
    }

    private static DayOfWeek day(String letters) {
        return Stream.of(DayOfWeek.values())
                .filter(one -> one.name().substring(0, 2).equals(letters))
                .findFirst()
                .orElseThrow();
    }

    private static String name(DayOfWeek day) {
        return day.getDisplayName(TextStyle.FULL, Locale.ENGLISH);
    }

    private static String ordinal(String written) {
        int number = Integer.parseInt(written);
        if (number == -1) return "the last";
        return "the " + ORDINALS.get(Math.abs(number) - 1) + (number < 0 ? " last" : "");
    }

    private static String end(Map<String, String> parts, CalendarTime start) {
        if (parts.containsKey("COUNT")) return ", " + Integer.parseInt(parts.get("COUNT")) + " times in all";
        if (!parts.containsKey("UNTIL")) return "";
        return " until "
                + CalendarTime.of(parts.get("UNTIL"), "", start.at().getZone())
                        .orElseThrow()
                        .inTheZoneOf(start)
                        .day();
    }
}
