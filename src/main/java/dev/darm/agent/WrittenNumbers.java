package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ways in which one number is written: "16GB" and "16 GB", "3" and "three", "2nd" and "second". */
final class WrittenNumbers {

    private static final Pattern WITH_LETTERS = Pattern.compile("\\W*(\\d{1,9})(\\p{L}{0,4})\\W*");

    /** A time of day, or thousands. */
    private static final Pattern FIGURES = Pattern.compile(
            "(?<![\\d.,:])(?:\\d{1,2}(?::| ?h ?)\\d{2}|[1-9]\\d{0,2}(?:[.,' \\u00A0\\u202F]\\d{3}){1,3}|\\d{4,12})(?![.,:]?\\d)");

    private static final List<String> COUNTS = List.of(
            "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve");
    private static final List<String> PLACES = List.of(
            "zeroth", "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth");

    private WrittenNumbers() {}

    /**
     * Whether the numbers in {@code word} are there.
     *
     * @param around the terms of {@code claim}, its place and its passage; another spelling counts in the claim alone
     */
    static boolean areIn(String word, Predicate<String> around, String claim) {
        if (Question.numbers(word).stream().allMatch(around)) return true;
        if (isInOtherFigures(word, claim)) return true;
        Matcher written = WITH_LETTERS.matcher(word.toLowerCase(Locale.ROOT));
        if (!written.matches()) return false;
        String said = claim.toLowerCase(Locale.ROOT);
        String letters = written.group(2);
        if (!letters.isEmpty() && !letters.matches("st|nd|rd|th"))
            return !letters.equals("a")
                    && Kinds.anyOf("(?<!\\d[.,])" + written.group(1) + " " + letters)
                            .matcher(said)
                            .find();
        List<String> words = letters.isEmpty() ? COUNTS : PLACES;
        int number = Integer.parseInt(written.group(1));
        // "Pump 2 stands in one corner" is not on pump 1
        return number < words.size()
                && (number != 1 || !letters.isEmpty() || !Question.hasDigit(said))
                && Kinds.anyOf(words.get(number)).matcher(said).find();
    }

    /** Whether {@code term} has a digit, or is a small number in letters. */
    static boolean isOne(String term) {
        return Question.hasDigit(term) || Terms.ofEach(COUNTS).contains(term);
    }

    /** "1200" and "1.200", "9h30" and "09:30". */
    private static boolean isInOtherFigures(String word, String claim) {
        Matcher asked = FIGURES.matcher(word);
        if (!asked.find() || !word.replace(asked.group(), "").matches("\\W*")) return false;
        String plain = plain(asked.group());
        return FIGURES.matcher(claim)
                .results()
                .anyMatch(said -> plain(said.group()).equals(plain));
    }

    private static String plain(String figures) {
        return figures.matches(".*[h:].*")
                ? figures.replaceFirst("^0", "").replaceAll(" ?h ?", ":")
                : figures.replaceAll("\\D", "");
    }
}
