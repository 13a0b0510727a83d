package dev.darm.memory.recall;

import dev.darm.memory.encoding.Texts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A question that sets two things against each other: "Which is heavier, the lathe or the saw?", "Has Gotha more floods than Celle?". It is a {@link Superlative} among two rows. In English.
 *
 * @param superlative the wording of the same question on all rows
 * @param word the comparative, in lower case
 * @param rivals the names of the two, in lower case and without an article
 */
public record Comparative(String superlative, String word, List<String> rivals) {

    private static final Map<String, String> SUPERLATIVES = superlatives();
    private static final String WORD =
            "(?<word>" + String.join("|", new TreeSet<>(SUPERLATIVES.keySet()).reversed()) + ")";

    private static final Pattern WHICH = Pattern.compile(
            "wh(?:ich|at|o)(?: of the two| of them| of these| one)?(?<kind>(?: \\S++){0,2}?) "
                    + "(?<verb>is|are|was|were|has|have|had|costs?|weighs?) (?:the |an? )?" + WORD
                    + "(?<named>(?: [^\\s,:]++){0,3}?)(?:[,:] | [-\u2013\u2014] )(?<one>.{1,60}?) or (?<other>.{1,60})");

    private static final Pattern WHETHER =
            Pattern.compile("(?:is|are|was|were|has|had|do|does|did) (?<one>.{1,60}?)(?<kind>)"
                    + "(?: (?<verb>have|cost|weigh))? (?:an? )?" + WORD
                    + "(?<named>(?: \\S++){0,3}?) than (?<other>.{1,60})");

    private static final Pattern ARTICLE = Pattern.compile("^(?:the|an?|my|our) ");

    private static Map<String, String> superlatives() {
        Map<String, String> all = new HashMap<>(Map.of(
                "more", "most",
                "less", "least",
                "more expensive", "most expensive",
                "less expensive", "least expensive"));
        Stream.of(
                        "fewer greater higher lower larger bigger smaller longer shorter taller heavier lighter deeper shallower wider narrower faster slower older younger cheaper"
                                .split(" "))
                .forEach(word -> all.put(word, word.substring(0, word.length() - 1) + "st"));
        return Map.copyOf(all);
    }

    /** The one that has the {@linkplain Question#wording wording} {@code asked}. */
    static Optional<Comparative> worded(String asked) {
        if (!asked.contains(" or ") && !asked.contains(" than ") || asked.contains(" not ")) return Optional.empty();
        return Stream.of(WHICH, WHETHER)
                .map(form -> form.matcher(asked))
                .filter(Matcher::matches)
                .findFirst()
                .map(Comparative::of)
                .filter(both -> both.terms().stream().noneMatch(List::isEmpty));
    }

    private static Comparative of(Matcher parts) {
        String word = parts.group("word");
        return new Comparative(
                "which%s %s the %s%s"
                        .formatted(
                                parts.group("kind"),
                                Objects.requireNonNullElse(parts.group("verb"), "is"),
                                SUPERLATIVES.get(word),
                                parts.group("named")),
                word,
                List.of(plain(parts.group("one")), plain(parts.group("other"))));
    }

    /** Whether {@code name} is all that one of the two is called: a laptop sleeve is no laptop, and West Virginia is not Virginia. */
    boolean names(String name) {
        return rivals.contains(plain(name));
    }

    /** Whether each of the two is just one of the rows with these {@code names}, all of which it {@link #names}. */
    boolean isBetween(List<String> names) {
        return names.size() == 2 && !plain(names.getFirst()).equals(plain(names.getLast()));
    }

    /** For each of the two, the terms by which its row is found. */
    List<List<String>> terms() {
        return rivals.stream().map(Superlative::termsOf).toList();
    }

    private static String plain(String name) {
        return ARTICLE.matcher(String.join(" ", Texts.lowerCaseWords(name))).replaceFirst("");
    }
}
