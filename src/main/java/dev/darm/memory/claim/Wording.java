package dev.darm.memory.claim;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The test by which short-term memory takes two wordings for one statement: they share every word that carries meaning,
 * in its order. Articles, fillers, case and the punctuation around words may differ; a number, a negation, a name, a
 * preposition or a modal verb may not.
 *
 * <p>Stricter than Algorithm 11, which merges by cosine alone, on purpose: a wrong merge loses a fact for good, a missed
 * one costs a slot, and "port 80 is open" lies near "port 81 is open" and "port 80 is not open" under every encoder.
 */
public final class Wording {

    private static final Set<String> FILLERS =
            Set.of("a", "an", "the", "this", "that", "these", "those", "also", "just", "simply", "so", "very");
    private static final Pattern SPACE = Pattern.compile(" ");
    private static final Pattern OPENING = Pattern.compile("^[\"'“”‘’«(\\[{`]+");
    private static final Pattern CLOSING = Pattern.compile("[\"'“”‘’»)\\]}`,.;:!?]+$");

    private Wording() {}

    /** Equal for texts that may be taken for one statement. */
    public static String key(Claim claim) {
        StringBuilder key = new StringBuilder();
        for (String word : SPACE.split(claim.normalised())) {
            String bare = plain(word)
                    ? word
                    : CLOSING.matcher(OPENING.matcher(word).replaceAll("")).replaceAll("");
            if (FILLERS.contains(bare)) continue;
            // a sign that stands alone is a word of code: "cd .."
            key.append(bare.isEmpty() ? word : bare).append(' ');
        }
        return key.toString();
    }

    /** Whether nothing can stand around {@code word}, as around most. */
    private static boolean plain(String word) {
        return !word.isEmpty() && plain(word.charAt(0)) && plain(word.charAt(word.length() - 1));
    }

    private static boolean plain(char c) {
        return c >= 'a' && c <= 'z' || c >= '0' && c <= '9';
    }
}
