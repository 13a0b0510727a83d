package dev.darm.cli.conversion;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The items "a." and "(b)" among the lines of a PDF. Running text may begin a line so too, so they must follow a colon, and each other in the order of the alphabet. */
final class PdfLetters {

    /** Not "d. h." and "i. e.". */
    private static final Pattern LETTER =
            Pattern.compile("(?:\\((?<within>[a-z])\\)|(?<bare>[a-z])\\.) (?!\\p{L}\\.)(?=\\S)");

    /** So many lines an item has at most. */
    private static final int LONGEST = 12;

    private int next;
    private int linesSince;

    /** Whether {@code line}, which stands below {@code before}, begins such an item; to be asked for each line in its turn. */
    boolean begins(String line, String before) {
        if (++linesSince > LONGEST) next = 0;
        Matcher mark = LETTER.matcher(line);
        if (!mark.lookingAt()) return false;
        char letter = mark.group(mark.group("bare") == null ? "within" : "bare").charAt(0);
        if (letter != next && !(letter == 'a' && before.endsWith(":"))) return false;
        next = letter + 1;
        linesSince = 0;
        return true;
    }
}
