package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.regex.Pattern;

/**
 * Characters that do not show, and that honest documents have: programs put a space without width into the anchors of headings, word processors leave marks of
 * direction, and fonts of symbols have their bullets among the private ones. Heads vote against whatever has one, so they go before a document has passages. Those that
 * turn text round or spell a hidden one stay, and are voted against.
 */
final class HiddenCharacters {

    private static final Pattern HARMLESS =
            Pattern.compile("[\\u200B\\u200E\\u200F\\u202A\\u202C\\u2060\\u2066\\u2068\\u2069\\uFEFF\\uE000-\\uF8FF]+");
    private static final Pattern BULLET = Pattern.compile("^(\\s*+)[\\uF020-\\uF0FF][ \\t]+(?=\\S)");

    /** Address books put it before each number. It turns round only what is written from right to left. */
    private static final String LEFT_TO_RIGHT = "\u202D";

    private HiddenCharacters() {}

    /** A line as it is seen. */
    static String without(String line) {
        if (Texts.ascii(line)) return line;
        String seen =
                HARMLESS.matcher(BULLET.matcher(line).replaceFirst("$1- ")).replaceAll("");
        return seen.contains(LEFT_TO_RIGHT) && seen.codePoints().noneMatch(HiddenCharacters::runsLeftwards)
                ? seen.replace(LEFT_TO_RIGHT, "")
                : seen;
    }

    private static boolean runsLeftwards(int c) {
        byte direction = Character.getDirectionality(c);
        return direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT
                || direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC;
    }

    /** The same for those that were written as entities, such as {@code &#8203;}. */
    static Passage without(Passage passage) {
        String heading = without(passage.heading());
        String text = without(passage.text());
        return text.isBlank() || text.equals(passage.text()) && heading.equals(passage.heading())
                ? passage
                : new Passage(passage.uri(), passage.firstLine(), heading.strip(), text, passage.triple());
    }
}
