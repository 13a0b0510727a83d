package dev.darm.memory.encoding;

import java.time.Month;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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

    /** Names of months that are other words too; so are all of three letters. */
    private static final Set<String> AMBIGUOUS = Set.of("march", "mars", "mayo", "sept");

    /** … and those that are first names. */
    private static final Set<String> PEOPLE = Set.of("april", "avril", "abril", "may", "june", "julio", "august");

    private static final Pattern THE = Pattern.compile("(?i)(?<!\\p{L})the $");

    private static final String YEAR = "(?<year>(?:1[5-9]|20)\\d\\d)";
    private static final String DAY = "(?<day>3[01]|[12]\\d|0?[1-9])";
    private static final String MONTH = "(?<month>1[0-2]|0?[1-9])";
    private static final String ORDINAL = "(?<ordinal>st|nd|rd|th|er|\\.)?";
    private static final String BEGINS = "(?<![\\p{L}\\p{N}]|\\d[.,:])";
    private static final String ENDS = "(?![\\p{L}\\p{N}]|[.,:]\\d)";
    private static final String UP_TO = "(?: ?[-\u2013] ?| (?:to|until|bis|au|al) | (?<and>and|und|et|y) )";

    private static final List<Pattern> IN_FIGURES = List.of(
            Pattern.compile(
                    "(?<!\\d)" + YEAR + "(?<mark>[-_/])(?=\\d\\d)" + MONTH + "(?:\\k<mark>" + DAY + ")?(?!\\d)"),
            Pattern.compile(BEGINS + DAY + "\\." + MONTH + "\\." + YEAR + ENDS));

    private static final Pattern DAY_BEFORE = Pattern.compile(BEGINS + DAY + ORDINAL + " (?:of |de )?$");
    private static final Pattern DAY_BEHIND = Pattern.compile("\\.? (?:the )?" + DAY + "(?:st|nd|rd|th)?" + ENDS);
    private static final Pattern YEAR_BEHIND = Pattern.compile("\\.?,? (?:of |de )?" + YEAR + ENDS);
    private static final Pattern FIRST_DAY = Pattern.compile(BEGINS + DAY + ORDINAL + UP_TO + "$");
    private static final Pattern LAST_DAY = Pattern.compile("(?! [-\u2013])" + UP_TO + DAY + "(?:st|nd|rd|th)?" + ENDS);

    private static final Pattern BEFORE_A_MONTH = Pattern.compile(
            "(?i)(?<!\\p{L})(?:in|since|until|during|early|late|mid|last|next|(?:end|start|beginning|middle|week|half) of|im|seit|bis|ende|anfang|en)[ -]$");
    private static final Pattern BEFORE_A_DAY = Pattern.compile(
            "(?i)(?<!\\p{L})(?:on|of|the|by|for|from|since|until|am|vom|seit|bis|le|el|\\p{L}+(?:day|tag),?) $");

    /** Before a number that may belong to it: "the Windows 11 October update". */
    private static final Pattern NAME = Pattern.compile("(?<=\\S )\\p{Lu}\\p{L}* $");

    /** Characters before a month or a day that tell whether it is one. */
    private static final int BEFORE = 16;

    private static Map<String, Month> months() {
        Map<String, Month> months = new HashMap<>();
        for (Month month : Month.values())
            NoteDate.MONTHS.get(month.ordinal()).forEach(name -> months.put(name, month));
        return Map.copyOf(months);
    }

    /** Those of {@code text} that can hardly be anything else, in their order: "April" alone may be a person. */
    public static List<NamedDate> in(String text) {
        return find(text, true);
    }

    /** The terms of all that may be a date in {@code text}, and of each day of "12 to 14 June": one too many keeps nothing from being found. */
    static Set<String> termsIn(String text) {
        Set<String> terms = new LinkedHashSet<>();
        for (NamedDate date : find(text, false)) {
            terms.addAll(date.terms());
            if (date.day == 0) continue;
            Matcher before = upTo(FIRST_DAY, text, date.from);
            Matcher behind = LAST_DAY.matcher(text).region(date.to, text.length());
            if (before.find()) terms.addAll(date.daysUpTo(before));
            // not the 20 of "3 June to 20 July"
            if (Character.isLetter(text.charAt(date.from)) && behind.lookingAt()) terms.addAll(date.daysUpTo(behind));
        }
        return terms;
    }

    /** The terms of the days from this one to the {@code other} of its month; of "1 and 30 June" only that. */
    private List<String> daysUpTo(Matcher other) {
        int end = number(other, "day");
        int start = other.group("and") == null ? day : end;
        return IntStream.rangeClosed(Math.min(start, end), Math.max(start, end))
                .mapToObj(one -> monthTerm() + "-" + one)
                .toList();
    }

    private static List<NamedDate> find(String text, boolean sure) {
        List<NamedDate> dates = new ArrayList<>();
        BitSet taken = new BitSet();
        if (Texts.hasFourDigits(text) && hasAMarkInANumber(text))
            for (Pattern form : IN_FIGURES)
                for (Matcher found = form.matcher(text); found.find(); )
                    new NamedDate(
                                    found.start(),
                                    found.end(),
                                    number(found, "year"),
                                    Month.of(number(found, "month")),
                                    number(found, "day"))
                            .addTo(dates, taken);
        for (int at = 0; at < text.length(); at++) {
            int from = at;
            while (at < text.length() && Character.isLetter(text.charAt(at))) at++;
            if (at - from >= 3 && "jfmasonde".indexOf(Character.toLowerCase(text.charAt(from))) >= 0)
                around(text, from, at, sure).ifPresent(date -> date.addTo(dates, taken));
        }
        dates.sort(Comparator.comparingInt(NamedDate::from));
        return dates;
    }

    /** Each date in figures has one, and a year alone has none. */
    private static boolean hasAMarkInANumber(String text) {
        for (int at = 1; at + 1 < text.length(); at++)
            if (Character.isDigit(text.charAt(at - 1))
                    && "-_/.".indexOf(text.charAt(at)) >= 0
                    && Character.isDigit(text.charAt(at + 1))) return true;
        return false;
    }

    /** Unless one of its characters is {@code taken} by another. */
    private void addTo(List<NamedDate> dates, BitSet taken) {
        if (!taken.get(from, to).isEmpty()) return;
        taken.set(from, to);
        dates.add(this);
    }

    /** The date around the word from {@code from} to {@code to}, if that is a month. */
    private static Optional<NamedDate> around(String text, int from, int to, boolean sure) {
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
        // not "port 22 may be closed"
        boolean looksSo = name.length() > 3 && !AMBIGUOUS.contains(name) || Character.isUpperCase(text.charAt(from));
        boolean mayBeOfAName = dayBefore
                && before.group("ordinal") == null
                && upTo(NAME, text, begin).find();
        boolean noName = name.length() > 3 && !AMBIGUOUS.contains(name) && !PEOPLE.contains(name)
                || (PEOPLE.contains(name) || name.equals("march"))
                        && upTo(THE, text, from).find();
        boolean is = looksSo && (!sure || (day > 0 ? !mayBeOfAName : noName))
                || upTo(day > 0 ? BEFORE_A_DAY : BEFORE_A_MONTH, text, begin).find();
        return Optional.of(new NamedDate(begin, end, 0, month, day)).filter(any -> is);
    }

    private static Matcher upTo(Pattern ending, String text, int end) {
        return ending.matcher(text).region(Math.max(0, end - BEFORE), end).useTransparentBounds(true);
    }

    private static int number(Matcher found, String group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }

    /** {@code text} with what {@code other} gives in the place of each date that {@link #in} finds. */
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

    /** The terms of its day, month and year, as far as they are named: {@code month-3-4}, {@code month-3}, {@code 2026}. */
    public List<String> terms() {
        List<String> terms = new ArrayList<>();
        if (day > 0) terms.add(narrowestTerm());
        terms.add(monthTerm());
        if (year > 0) terms.add(String.valueOf(year));
        return terms;
    }

    /** The first of its {@link #terms}. */
    public String narrowestTerm() {
        return day == 0 ? monthTerm() : monthTerm() + "-" + day;
    }

    /** Whether {@code term} is the {@link #narrowestTerm} of a day. */
    public static boolean isTermOfADay(String term) {
        return term.startsWith("month-") && term.indexOf('-', "month-".length()) > 0;
    }

    private String monthTerm() {
        return "month-" + month.getValue();
    }

    /** In English words, such as "4 March 2026". */
    public String inWords() {
        return (day == 0 ? "" : day + " ")
                + month.name().charAt(0)
                + month.name().substring(1).toLowerCase(Locale.ROOT)
                + (year == 0 ? "" : " " + year);
    }
}
