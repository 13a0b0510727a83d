package dev.darm.memory.encoding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * A value of which a named thing has one at a time, however an English sentence words it: the day on which it was built or expires, who leads it, where it has its seat,
 * how many it counts. For what people are told; nodes agree on nothing by it, for most of these change, and a contest without dates keeps the older value.
 *
 * @param of the terms of the thing and of the property, the same for all wordings
 */
record Particular(Set<String> of, Given value) {

    private static final LatestReadings<String, Optional<Particular>> LATEST =
            new LatestReadings<>(1_024, ParticularReader::read);

    private static final int MONTHS_TO_RECUR = 3;

    /** Letters that a short form has fewer than its name, at least: Martin is not Martina. */
    private static final int SHORTER_BY = 3;

    /** Nor is Paul Pauline. */
    private static final Pattern OF_A_WOMAN = Pattern.compile("i[an]n?[ae]|ett[ae]|ell[ae]|ica");

    /** A value. None excludes what is the same more exactly. */
    sealed interface Given {}

    /** @param month 1 to 12; it and the others are 0 where they are not named */
    record Day(int year, int month, int day) implements Given {}

    record Count(long number) implements Given {}

    /** @param words of the name, in lower case and without titles; at least one */
    record Person(List<String> words) implements Given {}

    /** @param words the same of a place */
    record Seat(List<String> words, boolean country) implements Given {}

    /** Whether two sentences give one particular values that cannot both be true. */
    static boolean differ(String text, String other) {
        return ofTheSame(text, other, (one, two) -> one.excludes(two.value));
    }

    /** Whether two sentences name one holder of an office, once in short: "K. Drewell" or "Kate Drewell" for "Katherine Drewell". */
    static boolean nameOneHolder(String text, String other) {
        return ofTheSame(
                text,
                other,
                (one, two) -> one.value instanceof Person first
                        && two.value instanceof Person second
                        && (shortens(first, second) || shortens(second, first)));
    }

    /** Whether both sentences give the same particular of the same thing, and {@code holds} is true of the two. */
    private static boolean ofTheSame(String text, String other, BiPredicate<Particular, Particular> holds) {
        return of(text).flatMap(one -> of(other).filter(two -> one.of.equals(two.of) && holds.test(one, two)))
                .isPresent();
    }

    private static boolean shortens(Person brief, Person whole) {
        String given = brief.words.getFirst();
        String full = whole.words.getFirst();
        return brief.words.getLast().equals(whole.words.getLast())
                && full.length() - given.length() >= SHORTER_BY
                && (given.length() == 1
                        || !OF_A_WOMAN.matcher(full.substring(given.length())).matches())
                && full.startsWith(given.replaceFirst("(?<=...)e$", ""));
    }

    private static Optional<Particular> of(String text) {
        return ParticularReader.mayHaveOne(text) ? LATEST.of(text) : Optional.empty();
    }

    private boolean excludes(Given other) {
        return switch (value) {
            case Day one ->
                other instanceof Day two
                        && !(of.contains(ParticularReader.DUE) && mayRecur(one, two))
                        && (differ(one.year, two.year) || differ(one.month, two.month) || differ(one.day, two.day));
            case Count one -> other instanceof Count two && one.number != two.number;
            case Person one -> other instanceof Person two && !mayBeOne(one, two);
            // a town may lie in a country
            case Seat one ->
                other instanceof Seat two
                        && one.country == two.country
                        && !mayBeOne(one.words, two.words)
                        && !mayBeOne(two.words, one.words);
        };
    }

    /** A thing that is due or closes in two years may do so in each, unless it is only put off over New Year. */
    private static boolean mayRecur(Day one, Day two) {
        return differ(one.year, two.year)
                && (one.month == 0
                        || two.month == 0
                        || Math.abs(12 * (one.year - two.year) + one.month - two.month) >= MONTHS_TO_RECUR);
    }

    private static boolean differ(int one, int other) {
        return one != 0 && other != 0 && one != other;
    }

    /** "Kate Drewell" may be "Katherine Drewell" and "Drewell", but not "Tom Drewell". */
    private static boolean mayBeOne(Person one, Person two) {
        return one.words.containsAll(two.words)
                || two.words.containsAll(one.words)
                || one.words.getLast().equals(two.words.getLast())
                        && one.words.getFirst().regionMatches(0, two.words.getFirst(), 0, 1);
    }

    /** "Munich" may be "München", and "NYC" "New York City". */
    private static boolean mayBeOne(List<String> place, List<String> other) {
        String initials =
                String.join("", other.stream().map(word -> word.substring(0, 1)).toList());
        return place.stream()
                .anyMatch(word -> word.equals(initials)
                        || other.stream().anyMatch(its -> word.regionMatches(0, its, 0, 3) || word.equals(its)));
    }
}
