package dev.darm.memory.recall;

import dev.darm.memory.encoding.NamedDate;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event that repeats, read back from the row that an event of a calendar became: "Date: first on Tuesday, 1 September 2026; Repeats: every 2 weeks on Tuesday until 7
 * April 2027, but not on 5 January 2027". The days are those of RFC 5545, 3.3.10, with weeks that begin on Monday unless the row says otherwise.
 */
final class EventSeries {

    private static final String MARK = "; Repeats: ";

    /** The day of an event, or its first and last. */
    static final Pattern DATE = Pattern.compile("; Date: (?:first on )?([^;]++)");

    /** A time stamp of Org or Logseq that repeats: {@code 2027-02-09 Tue 17:00 +1w}. */
    private static final Pattern STAMP =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) \\p{L}{2,3}\\.?(?: [\\d:-]{4,11})? [.+]?\\+([1-9]\\d?)([dwmy])\\b");

    /** An event that repeats is on so many days each time at most. */
    private static final int LONGEST = 31;

    private static final Pattern RULE = Pattern.compile(
            "every (?:(?<interval>[1-9]\\d{0,3}) )?(?<unit>day|week|month|year)s?(?: on (?<days>[^,]+?))?(?: in (?<months>[^,]+?))?(?: until (?<until>[^,]++))?(?:, (?<count>\\d{1,6}) times in all)?(?:, in weeks from (?<begin>\\p{L}++) on)?(?=,|$)");

    private static final Pattern EXCEPTION = Pattern.compile(
            "(also on|only before|but not on|at another time on) ((?:\\d|(?<=\\d) \\p{L}++ |, (?=\\d))++)");

    private static final List<String> ORDINALS = List.of("first", "second", "third", "fourth", "fifth");

    private static final Pattern ONE_DAY = Pattern.compile(
            "day (?<date>\\d{1,2})|(?<birthday>\\d{1,2}) (?<month>\\p{L}++)|(?:the (?:(?<nth>first|second|third|fourth|fifth) )?(?<last>last )?)?(?<name>\\p{L}*day(?: or \\p{L}+day){0,5})");

    /** A series with a number of times is followed for so many days. */
    private static final int MOST_DAYS = 20_000;

    /** A series that ends within so many years has keys for each. */
    private static final int MOST_YEARS = 20;

    private final Optional<LocalDate> first;

    /** The days that it lasts after the one on which it begins. */
    private final int further;

    private final String words;
    private final Optional<MatchResult> rule;

    /** Tells the days on which it begins; made when one is first asked for. */
    private @Nullable Predicate<LocalDate> begins;

    private EventSeries(List<LocalDate> first, String words) {
        this.first = first.stream().findFirst();
        this.further = first.isEmpty()
                ? 0
                : Math.clamp(ChronoUnit.DAYS.between(first.getFirst(), first.getLast()), 0, LONGEST);
        this.words = words;
        Matcher found = RULE.matcher(words);
        this.rule = found.lookingAt() ? Optional.of(found.toMatchResult()) : Optional.empty();
    }

    /** That of {@code claim}, where it is such a row or has such a stamp. Of a rule that has no words only the first day is known. */
    static Optional<EventSeries> in(String claim) {
        int at = claim.indexOf(MARK);
        if (at < 0 || !claim.contains("Event: ")) return claim.indexOf('+') < 0 ? Optional.empty() : stamped(claim);
        Matcher first = DATE.matcher(claim);
        return Optional.of(new EventSeries(
                first.find() ? days(first.group(1)).toList() : List.of(),
                claim.substring(at + MARK.length()).split(";", 2)[0]));
    }

    private static Optional<EventSeries> stamped(String claim) {
        Matcher stamp = STAMP.matcher(claim);
        if (!stamp.find()) return Optional.empty();
        return Occasion.day(stamp.group(1))
                .map(first -> new EventSeries(
                        List.of(first),
                        "every " + stamp.group(2)
                                + switch (stamp.group(3)) {
                                    case "d" -> " days";
                                    case "w" ->
                                        " weeks on "
                                                + first.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
                                    case "m" -> " months on day " + first.getDayOfMonth();
                                    default -> " years on " + first.getDayOfMonth() + " " + first.getMonth();
                                }));
    }

    /** The {@linkplain Occasion#keysOf keys} of its days: all birthdays, and all that has ended, need not be looked at for each day. */
    Set<String> keys() {
        Set<String> keys = Stream.concat(first.stream(), excepted("also on"))
                .map(LocalDate::toString)
                .collect(Collectors.toCollection(TreeSet::new));
        if (rule.isEmpty() && further == 0) return keys;
        List<String> days = further > 0 ? List.of() : listed(rule.orElseThrow().group("days"));
        List<String> always = days.isEmpty()
                ? List.of(Occasion.ANY_DAY)
                : days.stream().map(EventSeries::key).toList();
        int from = first.map(LocalDate::getYear).orElse(0);
        int until = Stream.concat(days(rule.map(one -> one.group("until")).orElse("")), excepted("only before"))
                .mapToInt(LocalDate::getYear)
                .min()
                .orElse(Integer.MAX_VALUE);
        for (String key : always)
            if (until - from > MOST_YEARS) keys.add(key);
            else IntStream.rangeClosed(from, until).forEach(year -> keys.add(Occasion.inYear(key, year)));
        return keys;
    }

    private static String key(String words) {
        Matcher day = ONE_DAY.matcher(words);
        if (!day.matches()) return Occasion.ANY_DAY;
        Optional<String> key = day.group("birthday") != null
                ? birthday(day).map(MonthDay::toString)
                : named(DayOfWeek.values(), day.group("name")).map(DayOfWeek::name);
        return key.orElse(Occasion.ANY_DAY);
    }

    boolean isOn(LocalDate day) {
        if (begins == null) begins = begins();
        return day.minusDays(further).datesUntil(day.plusDays(1)).anyMatch(begins);
    }

    /** One that is at another time has a row of its own. */
    private Predicate<LocalDate> begins() {
        List<LocalDate> without = Stream.concat(excepted("but not on"), excepted("at another time on"))
                .toList();
        List<LocalDate> named =
                Stream.concat(first.stream(), excepted("also on")).toList();
        LocalDate end = excepted("only before").findFirst().orElse(LocalDate.MAX);
        Predicate<LocalDate> ruled = rule.map(this::ruled).orElse(_ -> false);
        return day -> day.isBefore(end) && !without.contains(day) && (named.contains(day) || ruled.test(day));
    }

    private Predicate<LocalDate> ruled(MatchResult rule) {
        Predicate<LocalDate> follows = follows(rule);
        LocalDate last = rule.group("count") != null && first.isPresent()
                ? first.get()
                        .datesUntil(first.get().plusDays(MOST_DAYS))
                        .filter(follows)
                        .limit(Integer.parseInt(rule.group("count")))
                        .reduce(first.get(), (_, later) -> later)
                : days(rule.group("until") == null ? "" : rule.group("until"))
                        .findFirst()
                        .orElse(LocalDate.MAX);
        return day -> first.filter(day::isBefore).isEmpty() && !day.isAfter(last) && follows.test(day);
    }

    private Predicate<LocalDate> follows(MatchResult rule) {
        int interval = rule.group("interval") == null ? 1 : Integer.parseInt(rule.group("interval"));
        List<Predicate<LocalDate>> days = new ArrayList<>();
        for (String one : listed(rule.group("days"))) days.add(day(one));
        List<Month> months = listed(rule.group("months")).stream()
                .flatMap(name -> named(Month.values(), name).stream())
                .toList();
        DayOfWeek begin = named(DayOfWeek.values(), rule.group("begin")).orElse(DayOfWeek.MONDAY);
        return day -> (months.isEmpty() || months.contains(day.getMonth()))
                && (days.isEmpty() || days.stream().anyMatch(one -> one.test(day)))
                && first.map(start -> between(start, day, rule.group("unit"), begin) % interval == 0)
                        .orElse(true);
    }

    private static long between(LocalDate start, LocalDate day, String unit, DayOfWeek begin) {
        return switch (unit) {
            case "day" -> ChronoUnit.DAYS.between(start, day);
            case "week" ->
                ChronoUnit.WEEKS.between(
                        start.with(TemporalAdjusters.previousOrSame(begin)),
                        day.with(TemporalAdjusters.previousOrSame(begin)));
            case "month" -> ChronoUnit.MONTHS.between(YearMonth.from(start), YearMonth.from(day));
            default -> day.getYear() - start.getYear();
        };
    }

    /** "Tuesday", "the second last Friday", "day 15", "the last day", "the first Saturday or Sunday", "9 August". */
    private static Predicate<LocalDate> day(String words) {
        Matcher one = ONE_DAY.matcher(words);
        if (!one.matches()) return _ -> false;
        if (one.group("date") != null) return day -> day.getDayOfMonth() == Integer.parseInt(one.group("date"));
        if (one.group("birthday") != null) return day -> birthday(one).equals(Optional.of(MonthDay.from(day)));
        Set<DayOfWeek> among = among(one.group("name"));
        Predicate<LocalDate> counts = day -> among.contains(day.getDayOfWeek());
        boolean backwards = one.group("last") != null;
        if (one.group("nth") == null && !backwards) return counts;
        int before = one.group("nth") == null ? 0 : ORDINALS.indexOf(one.group("nth"));
        return counts.and(day -> (backwards
                                ? day.plusDays(1).datesUntil(day.with(TemporalAdjusters.firstDayOfNextMonth()))
                                : day.withDayOfMonth(1).datesUntil(day))
                        .filter(counts)
                        .count()
                == before);
    }

    private static Set<DayOfWeek> among(String names) {
        return switch (names) {
            case "day" -> EnumSet.allOf(DayOfWeek.class);
            case "weekday" -> EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
            default ->
                Stream.of(names.split(" or "))
                        .flatMap(name -> named(DayOfWeek.values(), name).stream())
                        .collect(Collectors.toSet());
        };
    }

    private static Optional<MonthDay> birthday(MatchResult day) {
        int date = Integer.parseInt(day.group("birthday"));
        return named(Month.values(), day.group("month"))
                .filter(month -> date >= 1 && date <= month.maxLength())
                .map(month -> MonthDay.of(month, date));
    }

    private Stream<LocalDate> excepted(String how) {
        return EXCEPTION
                .matcher(words)
                .results()
                .filter(one -> one.group(1).equals(how))
                .flatMap(one -> days(one.group(2)));
    }

    private static Stream<LocalDate> days(String text) {
        return NamedDate.in(text).stream()
                .filter(date -> date.year() > 0 && date.day() > 0)
                .flatMap(date -> Occasion.day(date, LocalDate.EPOCH).stream());
    }

    private static List<String> listed(@Nullable String words) {
        return words == null ? List.of() : List.of(words.split(" and "));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] all, @Nullable String name) {
        return Stream.of(all)
                .filter(one -> name != null && one.name().equals(name.toUpperCase(Locale.ROOT)))
                .findFirst();
    }
}
