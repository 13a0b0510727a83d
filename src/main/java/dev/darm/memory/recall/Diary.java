package dev.darm.memory.recall;

import dev.darm.memory.claim.SaidAt;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The notes of days gone by, for an {@link AgendaQuery} that looks back: "What did I do on Monday?", "What happened last week?". In English. */
final class Diary {

    private static final String WRITTEN = "written ";
    private static final String WE = "(?:i|we)";

    /** The words before the days. */
    private static final Pattern ASKS = Pattern.compile(
            "(?:what(?: else)? (?:did " + WE
                    + " (?:do|get done|work on|note(?: down)?|write(?: down)?)|have " + WE
                    + " (?:done|worked on)|(?:was i|were we) (?:doing|working on)|(?:has )?happened|was (?:done|going on))"
                    + "|(?:what (?:is|was) in|what are|show(?: me)?) (?:my|our|the) (?:notes?|diary|journal) (?:of|from|for))(?: on)? ");

    private static final Pattern WEEKDAY = Pattern.compile("(last |this )?(mon|tues|wednes|thurs|fri|satur|sun)day");
    private static final Pattern DAYS_AGO = Pattern.compile("(\\d{1,3}|two|three|four|five|six) days ago");
    private static final List<String> NUMBERS = List.of("two", "three", "four", "five", "six");

    private Diary() {}

    /** The days that {@code asked}, in lower case and without its mark, looks back on; empty where it is another question. */
    static Optional<List<LocalDate>> days(String asked, LocalDate today) {
        for (int at = asked.indexOf(' ') + 1; at > 0; at = asked.indexOf(' ', at) + 1) {
            if (!ASKS.matcher(asked.substring(0, at)).matches()) continue;
            Optional<List<LocalDate>> days = when(asked.substring(at), today);
            if (days.isPresent()) return days;
        }
        return Optional.empty();
    }

    private static Optional<List<LocalDate>> when(String words, LocalDate today) {
        LocalDate monday = today.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
        return switch (words) {
            case "today" -> from(today, today);
            case "yesterday" -> from(today.minusDays(1), today.minusDays(1));
            case "the day before yesterday" -> from(today.minusDays(2), today.minusDays(2));
            case "this week" -> from(monday, today);
            case "last week" -> from(monday.minusWeeks(1), monday.minusDays(1));
            case "last weekend" -> from(monday.minusDays(2), monday.minusDays(1));
            default ->
                weekday(words, today)
                        .or(() -> daysAgo(words, today))
                        .or(() -> AgendaQuery.date(words, today.minusYears(1).plusDays(1)))
                        .map(List::of);
        };
    }

    private static Optional<List<LocalDate>> from(LocalDate first, LocalDate last) {
        return Optional.of(first.datesUntil(last.plusDays(1)).toList());
    }

    /** Who asks on a Monday what he did on Monday means the one before. */
    private static Optional<LocalDate> weekday(String words, LocalDate today) {
        Matcher named = WEEKDAY.matcher(words);
        if (!named.matches()) return Optional.empty();
        DayOfWeek day = DayOfWeek.valueOf(named.group(2).toUpperCase(Locale.ROOT) + "DAY");
        return Optional.of(today.with(
                "this ".equals(named.group(1))
                        ? TemporalAdjusters.previousOrSame(day)
                        : TemporalAdjusters.previous(day)));
    }

    private static Optional<LocalDate> daysAgo(String words, LocalDate today) {
        Matcher ago = DAYS_AGO.matcher(words);
        if (!ago.matches()) return Optional.empty();
        int word = NUMBERS.indexOf(ago.group(1));
        return Optional.of(today.minusDays(word < 0 ? Integer.parseInt(ago.group(1)) : word + 2));
    }

    /** The key under which the index has what was written on {@code day}, such as {@code 2026-03-04}. */
    static String key(String day) {
        return WRITTEN + day;
    }

    static boolean isKey(String key) {
        return key.startsWith(WRITTEN);
    }

    /**
     * The first of {@code days} of which {@code claim} tells: by the days that it has {@code named}, or else by that of its note. A task that is open was not done, and the messages
     * of a chat are mostly those of others.
     */
    static Optional<LocalDate> dayOf(Candidate claim, Occasion named, List<LocalDate> days) {
        if (OpenTasks.isTask(claim.claim().text(), claim.heading())) return Optional.empty();
        if (named.hasDates()) return days.stream().filter(named::isOn).findFirst();
        return claim.said()
                .filter(said -> !said.toTheMinute() || claim.told())
                .map(SaidAt::day)
                .flatMap(Occasion::day)
                .filter(days::contains);
    }
}
