package dev.darm.memory.recall;

import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.NamedDate;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days on which something takes place, as a claim names them: by a date, from one date to another, by a day of the week, or as a {@link Series}. An open task in
 * the note of a day is for that day.
 *
 * @param keys one of which each such day has among {@linkplain #keysOf its own}
 * @param holds tells of a day with one of these whether it is one
 */
record Occasion(Set<String> keys, Predicate<LocalDate> holds) {

    private static final Occasion NONE = new Occasion(Set.of(), _ -> false);

    /** The key of what may fall on any day. */
    private static final String ANY_DAY = "series";

    /** Of a longer stretch only the first and the last day count. */
    private static final int MOST_DAYS = 31;

    private static final Literals DAY = Literals.of("day");

    private static final Pattern WEEKDAY = Pattern.compile(
            "(?<denied>\\b(?:not|never|except|but|last|since|from)(?: on)? )?(?<each>\\b(?i:every|each) )?(?<!\\p{L})(?<name>(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day)(?<several>s)?(?![\\p{L}'\u2019])");

    /** A day of the week in such a sentence lies behind. */
    private static final Pattern PAST = Pattern.compile(
            "\\b(?:was|were|had|did|went|came|got|met|saw|paid|bought|\\p{L}{2,}[^e\\W]ed(?! (?:to|for|until)\\b))\\b");

    /** "The first Monday of the month" and "every other Monday" are not each one. */
    private static final Pattern NOT_EACH =
            Pattern.compile("(?i)\\b(?:first|second|third|fourth|other|alternate|\\d(?:st|nd|rd|th)) \\p{L}+days?\\b");

    private static final Pattern UP_TO = Pattern.compile(" ?(?:to|until|till|through|[-\u2013]) ?(?:\\p{L}+day,? )?");
    private static final Pattern EACH_YEAR = Pattern.compile("(?i)\\b(?:birthday|anniversary|(?:every|each) year)\\b");

    /** That of {@code claim}, below {@code heading}. */
    static Occasion of(String claim, String heading) {
        Optional<Series> series = Series.in(claim);
        if (series.isPresent()) return new Occasion(series.get().keys().orElse(Set.of(ANY_DAY)), series.get()::isOn);
        List<NamedDate> dates =
                NamedDate.in(claim).stream().filter(date -> date.day() > 0).toList();
        if (!dates.isEmpty()) return byDates(claim, dates, written(heading));
        Occasion weekly = DAY.in(claim) ? byWeekdays(claim, written(heading)) : NONE;
        if (!weekly.keys.isEmpty() || !OpenTasks.isTask(claim, heading)) return weekly;
        return written(heading)
                .map(day -> new Occasion(Set.of(day.toString()), _ -> true))
                .orElse(NONE);
    }

    /** The keys under which all stands that may be on {@code day}. */
    static Set<String> keysOf(LocalDate day) {
        return Set.of(
                day.toString(),
                MonthDay.from(day).toString(),
                day.getDayOfWeek().name(),
                ANY_DAY);
    }

    boolean isOn(LocalDate day) {
        return keysOf(day).stream().anyMatch(keys::contains) && holds.test(day);
    }

    private static Optional<LocalDate> written(String heading) {
        return SaidAt.of(heading).flatMap(said -> day(said.day()));
    }

    /** A date without a year is the next such day after its note was written; where the note has no date, that of any year. */
    private static Occasion byDates(String claim, List<NamedDate> dates, Optional<LocalDate> written) {
        Set<String> keys = new TreeSet<>();
        Optional<LocalDate> from = written.filter(_ -> !EACH_YEAR.matcher(claim).find());
        for (int at = 0; at < dates.size(); at++) {
            NamedDate date = dates.get(at);
            boolean range = at + 1 < dates.size()
                    && UP_TO.matcher(
                                    claim.substring(date.to(), dates.get(at + 1).from()))
                            .matches();
            NamedDate end = range ? dates.get(++at) : date;
            boolean anyYear = date.year() == 0 && end.year() == 0 && from.isEmpty();
            // of any year means of a leap year
            LocalDate since = end.year() > 0
                    ? LocalDate.of(end.year(), end.month(), 1).minusMonths(11)
                    : from.orElse(LocalDate.of(2000, 1, 1));
            day(date, since).ifPresent(first -> stretch(first, day(end, first).orElse(first))
                    .forEach(day -> keys.add(anyYear ? MonthDay.from(day).toString() : day.toString())));
        }
        return new Occasion(keys, _ -> true);
    }

    private static List<LocalDate> stretch(LocalDate first, LocalDate last) {
        long more = ChronoUnit.DAYS.between(first, last);
        return more < 0 || more >= MOST_DAYS
                ? List.of(first, last)
                : first.datesUntil(last.plusDays(1)).toList();
    }

    /** "On Friday" in a note with a date is the next one; "on Fridays" is each from then on, and so is "on Friday" in a note without. */
    private static Occasion byWeekdays(String claim, Optional<LocalDate> written) {
        if (NOT_EACH.matcher(claim).find() || PAST.matcher(claim).find()) return NONE;
        Set<String> keys = new TreeSet<>();
        for (Matcher found = WEEKDAY.matcher(claim); found.find(); ) {
            if (found.group("denied") != null) continue;
            DayOfWeek day = DayOfWeek.valueOf(found.group("name").toUpperCase(Locale.ROOT));
            boolean each = found.group("each") != null || found.group("several") != null || written.isEmpty();
            keys.add(
                    each
                            ? day.name()
                            : written.get()
                                    .with(TemporalAdjusters.nextOrSame(day))
                                    .toString());
        }
        return new Occasion(keys, day -> written.filter(day::isBefore).isEmpty());
    }

    /** The day that {@code date} names; without a year, the first from {@code since} on. Empty where no calendar has it. */
    static Optional<LocalDate> day(NamedDate date, LocalDate since) {
        boolean passed = date.month().compareTo(since.getMonth()) < 0
                || date.month() == since.getMonth() && date.day() < since.getDayOfMonth();
        YearMonth month =
                YearMonth.of(date.year() > 0 ? date.year() : since.getYear() + (passed ? 1 : 0), date.month());
        return month.isValidDay(date.day()) ? Optional.of(month.atDay(date.day())) : Optional.empty();
    }

    /** The same for one in figures, such as {@code 2026-03-04}. */
    static Optional<LocalDate> day(String figures) {
        try {
            return Optional.of(LocalDate.parse(figures));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
