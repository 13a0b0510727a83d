package dev.darm.memory.recall;

import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.Terms;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days on which something takes place, as a claim names them: by a date, from one date to another, by a day of the week, or as a {@link EventSeries}. An open task in
 * the note of a day is for that day, and so is what has a time there.
 *
 * @param keys one of which each such day has among {@linkplain #keysOf its own}
 * @param holds tells of a day with one of these whether it is one
 */
record Occasion(Set<String> keys, Predicate<LocalDate> holds) {

    private static final Occasion NONE = new Occasion(Set.of(), _ -> false);

    /** The key of what may fall on any day. */
    static final String ANY_DAY = "series";

    /** Of a longer stretch only the first and the last day count: it is a term of office, or a contract. */
    private static final int MOST_DAYS = 92;

    private static final Literals DAY = Literals.of("day");

    private static final String NAME = "(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day";
    private static final Pattern WEEKDAY =
            Pattern.compile("(?<!\\p{L})(?<name>" + NAME + ")(?<several>s)?(?![\\p{L}'\u2019])");

    /** The words before a day of the week on which something is, or those behind it: "Black Friday is a sale" has neither. */
    private static final Pattern BEFORE = Pattern.compile(
            "(?i)(?:\\b(?:(?<each>every|each)|(?<next>next)|on|this|to|for|by|due|until|day(?:,| and| or))|\\bday:) $");

    private static final Pattern BEHIND = Pattern.compile(":| at |,? \\d| (?:morning|afternoon|evening|night)");
    private static final Pattern EACH_WEEK = Pattern.compile("\\b(?:" + NAME + "s|(?i:every|each) " + NAME + ")\\b");

    /** The first Monday of a month is not each one, hours of opening are no event, and a day may be the one that is left out. */
    private static final Pattern NOT_EACH =
            Pattern.compile("(?i)\\b(?:(?:first|second|third|fourth|last|other|alternate|since|\\d(?:st|nd|rd|th)) "
                    + NAME + "|every (?:other|\\d++|two|three|four) |" + NAME + "s? ?(?:to|through|[-\u2013]) ?" + NAME
                    + "|not\\b|never\\b|except\\b)|n['\u2019]t\\b");

    /** A day without a year in such a sentence lies behind. */
    private static final Pattern PAST = Pattern.compile(
            "\\b(?:(?:was|were|had|did|went|came|got|met|saw|paid|bought)|(?:I|[Ww]e|[Hh]e|[Ss]he|[Tt]hey) \\p{Ll}++(?<=[^e]ed))\\b");

    /** So does one in "Nina visited on Saturday", where nothing in the sentence is of the present. */
    private static final Pattern HAPPENED = Pattern.compile(
            "\\p{L} (?:visited|failed|called|arrived|happened|crashed|died|phoned|started|ended|finished|stopped|returned|rained|snowed) on ");

    private static final Pattern PRESENT =
            Pattern.compile("(?i)\\b(?:is|are|be|being|gets?|have|has|needs?|wants?|must|should|and|but)\\b|;");

    /** … unless it tells of a plan. */
    private static final Pattern PLANNED = Pattern.compile(
            "\\b(?:moved|postponed|rescheduled|booked|planned|scheduled|agreed|decided|will|due|until)\\b");

    /** "12 to 14 June 2027" and "June 12-14, 2027". */
    private static final Pattern DAYS_OF_A_MONTH = Pattern.compile(
            "(?<![\\d:.-])(?:(?<from>\\d{1,2})(?:st|nd|rd|th)? ?(?:to|[-\u2013]) ?(?<to>\\d{1,2})(?:st|nd|rd|th)? (?<month>(?i:"
                    + Change.MONTHS + "))|(?<first>(?i:" + Change.MONTHS
                    + ")) (?<begin>\\d{1,2}) ?(?:to|[-\u2013]) ?(?<end>\\d{1,2})(?![\\d:]))(?<year>,? \\d{4})?");

    /** As the plug-ins of Obsidian write it, and Org. */
    private static final Pattern NOTED =
            Pattern.compile("(?:\u2795 ?|(?i:created|added|updated|modified): ?|\\[)\\d{4}-\\d\\d-\\d\\d");

    private static final Pattern OF_A_PLACE = Pattern.compile("(?: / [^:]{1,200})?: ");
    private static final Pattern AT_A_TIME =
            Pattern.compile("(?:^|: |\\bat )[012]?\\d(?::[0-5]\\d| ?[ap]m)(?![\\p{L}\\d:])");

    private static final Pattern UNTIL = Pattern.compile("\\b(?:until|till|through|to) (?:the )?$");

    private static final Pattern UP_TO =
            Pattern.compile(" ?(?:to|until|till|through|[-\u2013]) ?(?:\\p{L}+day,? )?|[^<>]{0,20}>--<");
    private static final Pattern EACH_YEAR = Pattern.compile("(?i)\\b(?:birthday|anniversary|(?:every|each) year)\\b");

    /** That of {@code claim}, below {@code heading}. It costs little where the claim names no day. */
    static Occasion of(String claim, String heading) {
        Optional<EventSeries> series = EventSeries.in(claim);
        if (series.isPresent()) return new Occasion(series.get().keys(), series.get()::isOn);
        boolean task = OpenTasks.isTask(claim, heading);
        if (!task && OpenTasks.boxed(claim).isPresent()) return NONE;
        boolean dated = Terms.searchable(claim).stream().anyMatch(NamedDate::isTermOfADay);
        String text = dated ? DAYS_OF_A_MONTH.matcher(telling(claim)).replaceAll(Occasion::asTwoDates) : claim;
        List<NamedDate> dates = dated ? days(text, heading) : List.of();
        boolean weekday = DAY.in(text) && WEEKDAY.matcher(text).find();
        if (weekday && (dates.isEmpty() || EACH_WEEK.matcher(text).find())) {
            Occasion weekly = byWeekdays(text, dates, written(heading));
            if (!task || !weekly.keys.isEmpty()) return weekly;
        } else if (!dates.isEmpty()) return byDates(text, dates, written(heading));
        // the time of a message is no date of a diary
        return SaidAt.of(heading)
                .filter(said ->
                        task || !said.toTheMinute() && AT_A_TIME.matcher(claim).find() && !isPast(claim))
                .map(said -> new Occasion(Set.of(said.day()), _ -> true))
                .orElse(NONE);
    }

    /** Without the days on which something was noted down; of an event of a calendar, without what it says besides. */
    private static String telling(String claim) {
        Matcher event = EventSeries.DATE.matcher(claim);
        return claim.contains("Event: ") && event.find()
                ? claim.substring(0, event.end())
                : NOTED.matcher(claim).replaceAll("");
    }

    /** Without those of the headings that stand before its own words. */
    private static List<NamedDate> days(String text, String heading) {
        return NamedDate.in(text).stream()
                .filter(date -> date.day() > 0)
                .filter(date -> !heading.contains(date.asIn(text))
                        || !OF_A_PLACE
                                .matcher(text)
                                .region(date.to(), text.length())
                                .lookingAt())
                .toList();
    }

    /** Whether {@code claim} is on something that takes place again and again. */
    static boolean repeats(String claim) {
        return EventSeries.in(claim).isPresent()
                || EACH_WEEK.matcher(claim).find()
                || EACH_YEAR.matcher(claim).find();
    }

    private static String asTwoDates(MatchResult days) {
        boolean monthFirst = days.group("first") != null;
        String month = " " + days.group(monthFirst ? "first" : "month") + Objects.toString(days.group("year"), "");
        return days.group(monthFirst ? "begin" : "from") + month + " to " + days.group(monthFirst ? "end" : "to")
                + month;
    }

    /** The keys under which all stands that may be on {@code day}. Those with its year are for series that end. */
    static Set<String> keysOf(LocalDate day) {
        Set<String> keys = new TreeSet<>(Set.of(day.toString()));
        for (String key :
                List.of(MonthDay.from(day).toString(), day.getDayOfWeek().name(), ANY_DAY))
            keys.addAll(List.of(key, inYear(key, day.getYear())));
        return keys;
    }

    static String inYear(String key, int year) {
        return key + " " + year;
    }

    /** Whether it names days of the week only. */
    boolean isOfAnyWeek() {
        return keys.stream().allMatch(key -> key.endsWith("DAY"));
    }

    /** Whether it names days with their year. */
    boolean hasDates() {
        return keys.stream().anyMatch(key -> Character.isDigit(key.charAt(0)));
    }

    boolean isOn(LocalDate day) {
        return keysOf(day).stream().anyMatch(keys::contains) && holds.test(day);
    }

    private static Optional<LocalDate> written(String heading) {
        return SaidAt.of(heading).flatMap(said -> day(said.day()));
    }

    private static boolean isPast(String claim) {
        boolean happened =
                HAPPENED.matcher(claim).find() && !PRESENT.matcher(claim).find();
        return (happened || PAST.matcher(claim).find())
                && !PLANNED.matcher(claim).find();
    }

    /** A date without a year is the next such day after its note was written, or the last before; where the note has no date, that of any year. */
    private static Occasion byDates(String claim, List<NamedDate> dates, Optional<LocalDate> written) {
        Set<String> keys = new TreeSet<>();
        boolean yearly = EACH_YEAR.matcher(claim).find() && !claim.contains("Event: ");
        boolean past = isPast(claim);
        Optional<LocalDate> from =
                written.filter(_ -> !yearly).map(day -> past ? day.minusYears(1).plusDays(1) : day);
        for (int at = 0; at < dates.size(); at++) {
            NamedDate date = dates.get(at);
            boolean range = at + 1 < dates.size()
                    && UP_TO.matcher(
                                    claim.substring(date.to(), dates.get(at + 1).from()))
                            .matches();
            NamedDate end = range ? dates.get(++at) : date;
            boolean anyYear = date.year() == 0 && end.year() == 0 && from.isEmpty() || yearly && !range;
            if (anyYear && past && !yearly) continue;
            // of any year means of a leap year
            LocalDate since = end.year() > 0
                    ? LocalDate.of(end.year(), end.month(), 1).minusMonths(11)
                    : from.orElse(LocalDate.of(2000, 1, 1));
            day(date, since)
                    .ifPresent(first -> stretch(first, day(end, first).orElse(first))
                            .forEach(
                                    day -> keys.add(anyYear ? MonthDay.from(day).toString() : day.toString())));
        }
        return new Occasion(keys, _ -> true);
    }

    private static List<LocalDate> stretch(LocalDate first, LocalDate last) {
        long more = ChronoUnit.DAYS.between(first, last);
        return more < 0 || more >= MOST_DAYS
                ? List.of(first, last)
                : first.datesUntil(last.plusDays(1)).toList();
    }

    /**
     * "On Friday" in a note with a date is the next one; "on Fridays" is each from then on, and so is "on Friday" in a note without.
     *
     * @param dates from when or until when that is so
     */
    private static Occasion byWeekdays(String claim, List<NamedDate> dates, Optional<LocalDate> written) {
        if (NOT_EACH.matcher(claim).find() || isPast(claim)) return NONE;
        Set<String> keys = new TreeSet<>();
        for (Matcher found = WEEKDAY.matcher(claim); found.find(); ) {
            Matcher before = BEFORE.matcher(claim)
                    .region(Math.max(0, found.start() - 10), found.start())
                    .useTransparentBounds(true);
            boolean led = before.find();
            boolean each = found.group("several") != null || led && before.group("each") != null;
            if (!led
                    && !each
                    && !BEHIND.matcher(claim)
                            .region(found.end(), claim.length())
                            .lookingAt()) continue;
            DayOfWeek day = DayOfWeek.valueOf(found.group("name").toUpperCase(Locale.ROOT));
            TemporalAdjuster next = led && before.group("next") != null
                    ? TemporalAdjusters.next(day)
                    : TemporalAdjusters.nextOrSame(day);
            keys.add(
                    each || written.isEmpty()
                            ? day.name()
                            : written.get().with(next).toString());
        }
        Predicate<LocalDate> holds = day -> written.filter(day::isBefore).isEmpty();
        for (NamedDate date : dates) {
            Optional<LocalDate> bound = date.year() > 0 || written.isPresent()
                    ? day(date, written.orElse(LocalDate.EPOCH))
                    : Optional.empty();
            boolean ends = UNTIL.matcher(claim.substring(0, date.from())).find();
            holds = holds.and(
                    day -> bound.filter(ends ? day::isAfter : day::isBefore).isEmpty());
        }
        return new Occasion(keys, holds);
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
