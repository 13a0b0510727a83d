package dev.darm.agent;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An acronym whose long form a question asks for: "What does RCD stand for?" The sentence that gives it has no other word of the question, and is known by initials that stand
 * right beside the acronym (after Schwartz and Hearst 2003).
 */
final class Acronym {

    private static final Pattern ASKED = Pattern.compile(
            "\\s*+(?:(?i:what)(?: does| do| is|['\u2019]s)|Wof\u00FCr steht|Was bedeutet|Que signifie|\u00BF?Qu\u00E9 significa)"
                    + "(?: the (?:abbreviation|acronym|letters)| die Abk\u00FCrzung)? [\"\u201C\u201E]?(?<letters>\\p{Lu}{2,8}+)[\"\u201C\u201D]?"
                    + "(?: (?:stand for|short for|mean))?(?: (?:in|im|here)\\b[^?]{0,80})?\\W*+");

    /** Between two words with an initial: the rest of a compound, and small words. */
    private static final String GAP =
            "(?:-\\p{L}++)?(?:[- /]|,? (?:(?:of|and|for|the|to|on|in|&|f\u00FCr|und|der|de|la|et|y) ){1,2})";

    private final Pattern speltOut;

    private Acronym(String letters) {
        String words = letters.chars()
                .mapToObj(letter -> "(?iu:" + (char) letter + ")\\p{L}++")
                .collect(Collectors.joining(GAP));
        String shortForm = "[\"\u201C`]?" + letters + "s?[\"\u201D`]?";
        // two initials meet by chance: "The AC is always cold"
        String loosely = letters.length() > 2 ? "|: | - | is " : "";
        speltOut = Kinds.anyOf(shortForm
                + "(?: ?= ?|,? (?:which )?(?:stands for|is short for|short for|means|steht f\u00FCr|bedeutet) | ?[(\u2013\u2014] ?"
                + loosely + ")"
                + "(?:the |an? )?[\"\u201C\u201E]?" + words + "|" + words + "[\"\u201D]?(?: \\(|, or )" + shortForm);
    }

    /** Empty for any other question. */
    static Optional<Acronym> askedBy(String question) {
        Matcher asked = ASKED.matcher(question);
        return asked.matches() ? Optional.of(new Acronym(asked.group("letters"))) : Optional.empty();
    }

    boolean isSpeltOutIn(String claim) {
        return speltOut.matcher(claim).find();
    }
}
