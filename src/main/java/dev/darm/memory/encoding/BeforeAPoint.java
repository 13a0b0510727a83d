package dev.darm.memory.encoding;

import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An expression whose matches end with a point before white space. It is tried just before such points: tried at every character, a dozen of them took more
 * than half of the time of reading a document.
 *
 * @param reach the characters of its longest match
 */
record BeforeAPoint(Pattern pattern, int reach) {

    static BeforeAPoint of(int reach, String expression) {
        return new BeforeAPoint(Pattern.compile(expression), reach);
    }

    boolean isIn(String text) {
        Matcher matcher = pattern.matcher(text).useTransparentBounds(true);
        for (int point = text.indexOf('.');
                point >= 0 && point + 1 < text.length();
                point = text.indexOf('.', point + 1))
            if ((Character.isWhitespace(text.charAt(point + 1)) || Character.isSpaceChar(text.charAt(point + 1)))
                    && matcher.region(Math.max(0, point + 1 - reach), point + 1).find()) return true;
        return false;
    }

    /** {@code text} with {@code replacement} for each match, as {@link Matcher#replaceAll(Function)} takes it. */
    String replaced(String text, Function<MatchResult, String> replacement) {
        return isIn(text) ? pattern.matcher(text).replaceAll(replacement) : text;
    }
}
