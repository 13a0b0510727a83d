package dev.darm.memory.claim;

import dev.darm.codec.Hash;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A claim without what reading has put before its author's words: the heading above them, and "To do" or "Done" for a box. They stay the same where a
 * title is changed or a box is ticked, and the id of the claim does not.
 */
public final class OwnWords {

    private static final List<String> BOXES = List.of("to do", "done");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private OwnWords() {}

    /** The id that {@code claim}, which stands below {@code heading}, would have with nothing before it. */
    public static Hash id(Claim claim, String heading) {
        String text = claim.text();
        Set<String> above = words(heading);
        for (int colon = text.indexOf(": "); colon > 0; colon = text.indexOf(": ")) {
            String label = text.substring(0, colon).toLowerCase(Locale.ROOT);
            String rest = text.substring(colon + 2);
            if (rest.isBlank() || !BOXES.contains(label) && !above.containsAll(words(label))) break;
            text = rest;
        }
        return Claim.of(text).id();
    }

    private static Set<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    public static Hash id(ExtractedClaim read) {
        return id(read.claim(), read.heading());
    }
}
