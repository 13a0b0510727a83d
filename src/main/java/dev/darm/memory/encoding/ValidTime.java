package dev.darm.memory.encoding;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The days of which a sentence says that it is true: "from 2019 to 2021", "since March 2024", "until 30 June 2026" (valid time: Snodgrass and Ahn 1985). By words
 * alone, in English, German, French and Spanish, and for what people are told: nodes agree on nothing by it.
 *
 * @param first day; {@link LocalDate#MIN} where none is named
 * @param last day, which counts; {@link LocalDate#MAX} where none is named
 */
public record ValidTime(LocalDate first, LocalDate last) {

    private static final String YEAR = "(?:1[5-9]|20)\\d\\d";
    private static final String MONTH =
            NoteDate.MONTHS.stream().flatMap(Set::stream).sorted().collect(Collectors.joining("|", "(?:", ")\\.?"));
    private static final String DAY = "\\d{1,2}(?:st|nd|rd|th|er|\\.)?";

    /** More than a year alone, which may be any number. */
    private static final String DATE =
            "(?:%1$s-\\d\\d-\\d\\d|\\d{1,2}\\.\\d{1,2}\\.%1$s|(?:%3$s (?:of |de )?)?%2$s,? (?:de )?%1$s|%2$s %3$s,? %1$s)"
                    .formatted(YEAR, MONTH, DAY);

    private static final String TIME = "(?:the |dem |zum |le |el )?(" + DATE + "|" + YEAR + ")";

    private static final Pattern BETWEEN = phrase("(?:from|between|von|vom|zwischen|de|du|entre|desde|del) " + TIME
            + "(?: (?:to|until|till|through|and|bis|und|\u00E0|au|et|a|al|hasta|y) | ?[\u2013-] ?)" + TIME);
    private static final Pattern SINCE = phrase("(?:since|as of|effective|starting(?: in| on)?|from(?= " + DATE + "| "
            + YEAR + " on)|seit|ab|depuis|\u00E0 partir d[eu]|desde|a partir del?) " + TIME + "(?: on(?:wards?)?)?");
    private static final Pattern UNTIL = phrase("(?:until|till|bis|jusqu['\u2019](?:en|au)|hasta) " + TIME);
    private static final Pattern DURING = phrase("(?:in|on|during|im(?: jahre?)?|am|en) " + TIME);

    private static final Pattern A_MONTH = phrase(MONTH);

    /** Behind a number that is no year. */
    private static final Pattern UNIT = Pattern.compile(
            "(?i) ?(?:[%\u00B0\u20AC$\u00A3]|(?:euros?|dollars?|pounds?|franken|met(?:re|er|ro)s?|m\u00E8tres|miles|feet|k?m|mm|k?g"
                    + "|litres?|liters?|k?wh?|watts?|rpm|[kmg]?hz|[kmg]b|ms|calories|kcal|people|users|words|hours|hrs|eur|usd|gbp|chf|zeichen|w\u00F6rter|personen|st\u00FCck)(?!\\p{L}))");

    /** Before two numbers that are values: "rose from 1900 to 2000". */
    private static final Pattern OF_VALUES = Pattern.compile(
            "(?i)(?<!\\p{L})(?:r[io]ses?|risen|f[ae]lls?|raised|lowered|(?:in|de)creased|grew|dropped|reduced|changed|went"
                    + "|ranges?|var(?:y|ies)|costs?|ports?|numbers?|values?|stieg|sank|erh\u00F6ht|kostet|pass\u00E9|subi\u00F3|baj\u00F3)(?!\\p{L})");

    /** A word behind a number, which is its unit unless it is a small one. */
    private static final Pattern NEXT_WORD = Pattern.compile(" (\\p{Ll}+)");

    /** Before this a number alone is more often an amount than a year. Chosen. */
    private static final int FIRST_BARE_YEAR = 1900;

    private static final Pattern PART = Pattern.compile("\\d+|\\p{L}{3,}");
    private static final Pattern FOUR_DIGITS = Pattern.compile(YEAR);

    /** A time that a text names, and the text without it. */
    public record Named(ValidTime time, String rest) {}

    public ValidTime {
        if (last.isBefore(first)) throw new IllegalArgumentException(last + " is before " + first);
    }

    private static Pattern phrase(String words) {
        return Pattern.compile(
                "(?<![\\p{L}\\p{N}])" + words + "(?![\\p{L}\\p{N}]|[.,:]\\d)",
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** One day. */
    public static ValidTime of(LocalDate day) {
        return new ValidTime(day, day);
    }

    /** Empty where {@code sentence} names no such days, or several stretches of them. */
    public static Optional<ValidTime> of(String sentence) {
        if (!namesYear(sentence)) return Optional.empty();
        Set<ValidTime> found = new HashSet<>();
        Matcher between = BETWEEN.matcher(sentence);
        while (between.find()) {
            Optional<ValidTime> to = days(between, 2, sentence);
            days(between, 1, sentence).flatMap(from -> to.flatMap(from::upTo)).ifPresent(found::add);
        }
        String rest = between.replaceAll(" ");
        List<ValidTime> since = all(SINCE, rest);
        List<ValidTime> until = all(UNTIL, rest);
        if (since.size() == 1 && until.size() == 1)
            since.getFirst().upTo(until.getFirst()).ifPresent(found::add);
        else {
            since.forEach(from -> found.add(new ValidTime(from.first, LocalDate.MAX)));
            until.forEach(to -> found.add(new ValidTime(LocalDate.MIN, to.last)));
        }
        return found.size() == 1 ? found.stream().findAny() : Optional.empty();
    }

    /** The one year, month or day that {@code question} asks about: "Who was treasurer in 2020?". */
    public static Optional<Named> askedIn(String question) {
        List<ValidTime> all = namesYear(question) ? all(DURING, question) : List.of();
        return all.size() == 1
                ? Optional.of(new Named(
                        all.getFirst(),
                        DURING.matcher(question)
                                .replaceFirst("")
                                .replace(" ?", "?")
                                .strip()))
                : Optional.empty();
    }

    /** Whether {@code text} has a number that may be a year. */
    public static boolean namesYear(String text) {
        return Texts.hasFourDigits(text) && FOUR_DIGITS.matcher(text).find();
    }

    /** Whether {@code text} has a word that may be a month. */
    public static boolean namesMonth(String text) {
        return A_MONTH.matcher(text).find();
    }

    /** The days of which the sentence speaks for sure: "until June" does not say since when, and is taken for the year before. */
    public ValidTime surely() {
        return first.equals(LocalDate.MIN) ? new ValidTime(last.minusYears(1), last) : this;
    }

    public boolean overlaps(ValidTime other) {
        return !first.isAfter(other.last) && !other.first.isAfter(last);
    }

    private Optional<ValidTime> upTo(ValidTime end) {
        return end.last.isBefore(first) ? Optional.empty() : Optional.of(new ValidTime(first, end.last));
    }

    private static List<ValidTime> all(Pattern phrase, String text) {
        return phrase.matcher(text)
                .results()
                .flatMap(found -> days(found, 1, text).stream())
                .toList();
    }

    /** The days of a year, a month or a date; empty for an amount, and for what no calendar has. */
    private static Optional<ValidTime> days(MatchResult found, int group, String text) {
        if (UNIT.matcher(text).region(found.end(group), text.length()).lookingAt()) return Optional.empty();
        List<Integer> numbers = new ArrayList<>();
        int month = 0;
        for (MatchResult part : PART.matcher(found.group(group).toLowerCase(Locale.ROOT))
                .results()
                .toList()) {
            if (Character.isDigit(part.group().charAt(0))) numbers.add(Integer.parseInt(part.group()));
            for (int at = 0; at < NoteDate.MONTHS.size(); at++)
                if (NoteDate.MONTHS.get(at).contains(part.group())) month = at + 1;
        }
        List<Integer> yearFirst = numbers.getFirst() >= 1000 ? numbers : numbers.reversed();
        int year = yearFirst.getFirst();
        if (month == 0 && numbers.size() == 1 && (year < FIRST_BARE_YEAR || isAmount(found, text)))
            return Optional.empty();
        try {
            if (yearFirst.size() > 1)
                return Optional.of(of(LocalDate.of(year, month == 0 ? yearFirst.get(1) : month, yearFirst.getLast())));
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
        LocalDate begin = LocalDate.of(year, Math.max(1, month), 1);
        return Optional.of(
                new ValidTime(begin, begin.plusMonths(month == 0 ? 12 : 1).minusDays(1)));
    }

    private static boolean isAmount(MatchResult found, String text) {
        if (found.start() == 0) return false;
        Matcher next = NEXT_WORD.matcher(text).region(found.end(), text.length());
        return next.lookingAt() && !StopWords.isFunction(next.group(1))
                || !text.endsWith("?")
                        && OF_VALUES.matcher(text).region(0, found.start()).find();
    }
}
