package dev.darm.memory.encoding;

import java.time.Month;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tartarus.snowball.ext.EnglishStemmer;

/**
 * A month or a day that a text names, however it is written: "March 4", "4th of March 2026", "4. März", "4.3.2026", "2026-03-04", "in March". All of these have the same {@link #terms}, so a
 * question finds the note of that day. "3/4/2026" is none, for nobody knows which of two days it is. Nodes agree on nothing by it.
 *
 * @param from where its words begin in the text
 * @param to where they end
 * @param year 0 where it is not named
 * @param day of the month; 0 where it is not named
 */
public record NamedDate(int from, int to, int year, Month month, int day) {

    private static final Map<String, Month> MONTHS = months();

    /** The term of each month, January first: that of its English name. */
    private static final List<String> TERMS = List.of(Month.values()).stream()
            .map(month -> Terms.stem(new EnglishStemmer(), month.name().toLowerCase(Locale.ROOT)))
            .toList();

    /** Names of months that are other words too; so are all of three letters. */
    private static final Set<String> AMBIGUOUS = Set.of("march", "mars", "mayo", "sept");

    private static final String YEAR = "(?<year>(?:1[5-9]|20)\\d\\d)";
    private static final String DAY = "(?<day>3[01]|[12]\\d|0?[1-9])";
    private static final String MONTH = "(?<month>1[0-2]|0?[1-9])";
    private static final String BEGINS = "(?<![\\p{L}\\p{N}]|\\d[.,:])";
    private static final String ENDS = "(?![\\p{L}\\p{N}]|[.,:]\\d)";

    private static final List<Pattern> IN_FIGURES = List.of(
            Pattern.compile(
                    "(?<!\\d)" + YEAR + "(?<mark>[-_/])(?=\\d\\d)" + MONTH + "(?:\\k<mark>" + DAY + ")?(?!\\d)"),
            Pattern.compile(BEGINS + DAY + "\\." + MONTH + "\\." + YEAR + ENDS));

    private static final Pattern DAY_BEFORE = Pattern.compile(BEGINS + DAY + "(?:st|nd|rd|th|er|\\.)? (?:of |de )?$");
    private static final Pattern DAY_BEHIND = Pattern.compile("\\.? (?:the )?" + DAY + "(?:st|nd|rd|th)?" + ENDS);
    private static final Pattern YEAR_BEHIND = Pattern.compile("\\.?,? (?:of |de )?" + YEAR + ENDS);
    private static final Pattern OF_TIME = Pattern.compile(
            "(?i)(?<!\\p{L})(?:in|on|of|since|until|during|early|late|mid|last|next|im|am|seit|bis|en|le|el)[ -](?:the )?$");

    /** Characters before a month that may belong to it, or tell that it is one. */
    private static final int BEFORE = 12;

    private static Map<String, Month> months() {
        Map<String, Month> months = new HashMap<>();
        for (Month month : Month.values())
            NoteDate.MONTHS.get(month.ordinal()).forEach(name -> months.put(name, month));
        return Map.copyOf(months);
    }

    /** Those of {@code text}, in their order. */
    public static List<NamedDate> in(String text) {
        List<NamedDate> dates = new ArrayList<>();
        int digits = 0;
        boolean mayHaveYear = false;
        for (int at = 0; at < text.length(); at++) {
            digits = Character.isDigit(text.charAt(at)) ? digits + 1 : 0;
            mayHaveYear |= digits == 4;
            int from = at;
            while (at < text.length() && Character.isLetter(text.charAt(at))) at++;
            if (at == from) continue;
            if (at - from >= 3 && "jfmasonde".indexOf(Character.toLowerCase(text.charAt(from))) >= 0)
                inWords(text, from, at).filter(date -> date.isBeside(dates)).ifPresent(dates::add);
            at--;
        }
        if (!mayHaveYear) return dates;
        for (Pattern form : IN_FIGURES)
            for (Matcher found = form.matcher(text); found.find(); ) {
                NamedDate date = new NamedDate(
                        found.start(),
                        found.end(),
                        number(found, "year"),
                        Month.of(number(found, "month")),
                        number(found, "day"));
                if (date.isBeside(dates)) dates.add(date);
            }
        dates.sort(Comparator.comparingInt(NamedDate::from));
        return dates;
    }

    /** Whether it shares no character with any of {@code others}. */
    private boolean isBeside(List<NamedDate> others) {
        return others.stream().allMatch(other -> other.to <= from || to <= other.from);
    }

    /** The date around the word from {@code from} to {@code to}, if that is a month. */
    private static Optional<NamedDate> inWords(String text, int from, int to) {
        String name = text.substring(from, to).toLowerCase(Locale.ROOT);
        Month month = MONTHS.get(name);
        if (month == null) return Optional.empty();
        Matcher before = upTo(DAY_BEFORE, text, from);
        Matcher behind = DAY_BEHIND.matcher(text).region(to, text.length());
        boolean dayBefore = before.find();
        boolean dayBehind = !dayBefore && behind.lookingAt();
        int day = dayBefore ? number(before, "day") : dayBehind ? number(behind, "day") : 0;
        int begin = dayBefore ? before.start() : from;
        int end = dayBehind ? behind.end() : to;
        Matcher year = YEAR_BEHIND.matcher(text).region(end, text.length());
        if (year.lookingAt()) return Optional.of(new NamedDate(begin, year.end(), number(year, "year"), month, day));
        // "port 22 may be closed"
        boolean sure = name.length() > 3 && !AMBIGUOUS.contains(name)
                || day > 0 && Character.isUpperCase(text.charAt(from))
                || upTo(OF_TIME, text, begin).find();
        return Optional.of(new NamedDate(begin, end, 0, month, day)).filter(any -> sure);
    }

    private static Matcher upTo(Pattern ending, String text, int end) {
        return ending.matcher(text).region(Math.max(0, end - BEFORE), end).useTransparentBounds(true);
    }

    private static int number(Matcher found, String group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }

    /** {@code text} with what {@code other} gives in the place of each date. */
    public static String replaced(String text, Function<NamedDate, String> other) {
        StringBuilder all = new StringBuilder();
        int from = 0;
        for (NamedDate date : in(text)) {
            all.append(text, from, date.from).append(other.apply(date));
            from = date.to;
        }
        return all.append(text, from, text.length()).toString();
    }

    /** Its words in {@code text}, in which it was found. */
    public String asIn(String text) {
        return text.substring(from, to);
    }

    /** The terms of its day, month and year, as far as they are named: {@code march-4}, {@code march}, {@code 2026}. */
    public List<String> terms() {
        List<String> terms = new ArrayList<>();
        dayTerm().ifPresent(terms::add);
        terms.add(TERMS.get(month.ordinal()));
        if (year > 0) terms.add(String.valueOf(year));
        return terms;
    }

    /** The first of its {@link #terms} where it is a day. */
    public Optional<String> dayTerm() {
        return day == 0 ? Optional.empty() : Optional.of(TERMS.get(month.ordinal()) + "-" + day);
    }

    /** Whether {@code other} may be this day, or lie in this month. */
    public boolean includes(NamedDate other) {
        return month == other.month
                && (day == 0 || day == other.day)
                && (year == 0 || other.year == 0 || year == other.year);
    }

    /** In English words, such as "4 March 2026". */
    public String inWords() {
        return (day == 0 ? "" : day + " ")
                + month.name().charAt(0)
                + month.name().substring(1).toLowerCase(Locale.ROOT)
                + (year == 0 ? "" : " " + year);
    }
}
