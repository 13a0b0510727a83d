package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of a command line that a text names, as terms: {@code -a}, {@code -P}, {@code --dry-run}. As words they would be lost, for "a" is an article, and
 * {@code -p} and {@code -P} are two options. So are the letters of a format, such as {@code %j}. Several letters behind one dash may be one option or many, and stay words.
 */
public final class Options {

    private static final String BEFORE = "(?<![^\\s(\\[{`'\"\u201C\u2018|,/*+])";

    /** The second has its argument written onto it: {@code -j8}, {@code -pnum or --strip=num}. */
    private static final Pattern SHORT = Pattern.compile(BEFORE
            + "(?:(?:-[A-Za-z0-9]|%[A-Za-z])(?![\\p{L}\\p{N}-]|[.,]\\d)|-[A-Za-z](?=\\d+\\b|[a-z]{2,12}(?:,| or) --))");

    private static final Pattern ANY =
            Pattern.compile(SHORT.pattern() + "|" + BEFORE + "--(\\[no-])?([A-Za-z][A-Za-z0-9-]{0,60}(?<!-))");

    private static final Pattern PROGRAM = Pattern.compile(
            "(?:^|\\b(?:does|is) `?)(?!(?:the|an?|option|flag|switch|explain|is|does|what|how|why|about|use|and) )([a-z]+) --?\\p{Alnum}|-\\p{Alnum}\\S* (?:option |flag |do |for |mean )?(?:of|in) ([a-z]+)(?: do| mean)?\\s*\\??$");

    private Options() {}

    /** The word that stands where a question names the program of an option; it may be one that else says nothing: "What does less -S do?". */
    public static Optional<String> program(String question) {
        Matcher found = PROGRAM.matcher(question);
        return found.find() ? Optional.of(found.group(found.group(1) == null ? 2 : 1)) : Optional.empty();
    }

    /** Those of {@code text} in their order, a long one in lower case; {@code --[no-]color} gives both of its forms. */
    public static List<String> in(String text) {
        if (!mayHaveOne(text)) return List.of();
        List<String> options = new ArrayList<>();
        for (Matcher found = ANY.matcher(text); found.find(); ) {
            if (found.group(2) == null) {
                options.add(found.group());
                continue;
            }
            String name = found.group(2).toLowerCase(Locale.ROOT);
            options.add("--" + name);
            if (found.group(1) != null) options.add("--no-" + name);
        }
        return options;
    }

    /** Spares most texts the expression: their dashes stand within words. */
    private static boolean mayHaveOne(String text) {
        for (int at = text.indexOf('-'); at >= 0; at = text.indexOf('-', at + 1))
            if (at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1))) return true;
        return text.indexOf('%') >= 0;
    }

    /** Whether {@code term} begins like those that {@link #in} gives. */
    public static boolean is(String term) {
        return term.startsWith("-") || term.startsWith("%");
    }

    /** Whether {@code term} is one of a single letter or digit. */
    public static boolean isShort(String term) {
        return term.length() == 2 && is(term);
    }

    /** {@code text} in lower case, but for its short options. */
    public static String lowerBut(String text) {
        if (!mayHaveOne(text)) return text.toLowerCase(Locale.ROOT);
        StringBuilder lower = new StringBuilder();
        int from = 0;
        for (Matcher found = SHORT.matcher(text); found.find(); from = found.end())
            lower.append(text.substring(from, found.start()).toLowerCase(Locale.ROOT))
                    .append(found.group());
        return lower.append(text.substring(from).toLowerCase(Locale.ROOT)).toString();
    }
}
