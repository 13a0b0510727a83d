package dev.darm.memory.encoding;

import java.util.Map;
import java.util.regex.Pattern;

/** Sizes in tables, which are written as letters and asked for in words. */
final class Sizes {

    private static final Pattern HEAD = Pattern.compile("(?i)(?:(?:t-?)?shirt[ _]?)?size");
    private static final Map<String, String> WORDS = Map.of("S", "small", "M", "medium", "L", "large");

    private Sizes() {}

    /** {@code cell} with its word, "L (large)", where it is a size by its {@code head}; else as it is. */
    static String spelt(String head, String cell) {
        return WORDS.containsKey(cell) && HEAD.matcher(head).matches() ? cell + " (" + WORDS.get(cell) + ")" : cell;
    }
}
