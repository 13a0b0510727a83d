package dev.darm.memory.recall;

import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Change;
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
    static final Pattern ASKS = Pattern.compile(
            "(?:what(?: else)? (?:did " + WE
                    + " (?:do|get done|accomplish|work on|note(?: down)?|write(?: down)?)|have " + WE
                    + " (?:done|worked on)|(?:was i|were we) (?:doing|working on)|(?:has )?happened|was (?:done|going on))"
                    + "|(?:what (?:is|was) in|what are|show(?: me)?) (?:my|our|the) (?:notes?|diary|journal) (?:of|from|for))(?: on)? ");

    /** A verb in the past, or an event of a calendar. */
    private static final Pattern DONE = Pattern.compile(
            "(?i)^(?!.*\\b(?:will|is|are|cancell?ed)\\b).*?(?:\\bEvent: |\\b(?:\\p{L}{2,}[^e\\W]ed|was|were|had|did|went|came|got|met|saw|paid|bought|sold|sent|made|took|wrote|built|ran)\\b)");

    /** Before a day that is not that of the deed: "Booked the flight for 12 December". */
    private static final Pattern FOR_A_DAY = Pattern.compile(
            "(?i)\\b(?:for|dated|due|until|by|to|of|from) (?:the |next )?(?:\\d{4}-|\\d\\d?(?:st|nd|rd|th)? (?:of )?(?:"
                    + Change.MONTHS + ")|tomorrow|" + Change.DAYS + ")");

    private static final Pattern WEEKDAY = Pattern.compile("(last |this )?(mon|tues|wednes|thurs|fri|satur|sun)day");
    private static final Pattern DAYS_AGO = Pattern.compile("(\\d{1,3}|two|three|four|five|six) days ago");
    private static final List<String> NUMBERS = List.of("two", "three", "four", "five", "six");

    private Diary() {}

    /** The days gone by that {@code words}, in lower case, name; empty where they name none. */
    static Optional<List<LocalDate>> when(String words, LocalDate today) {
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
        String text = claim.claim().text();
        if (OpenTasks.isTask(text, claim.heading())) return Optional.empty();
        Optional<LocalDate> written = claim.said()
                .filter(said -> !said.toTheMinute() || claim.told())
                .map(SaidAt::day)
                .flatMap(Occasion::day);
        if (!named.hasDates()) return written.filter(days::contains);
        if (!DONE.matcher(text).find()) return Optional.empty();
        if (FOR_A_DAY.matcher(text).find()) return written.filter(days::contains);
        return days.stream()
                .filter(day -> named.isOn(day) && written.filter(day::isAfter).isEmpty())
                .findFirst();
    }
}
