package dev.darm.memory.claim;

import dev.darm.codec.Hash;
import java.util.Locale;
import java.util.regex.Pattern;

/** The name of a thing that agents tell of, as it is compared: underscores are spaces, and capitals do not count. */
public final class ThingName {

    private static final int MARK_DIGITS = 12;

    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[^_\\s])_++(?=\\S)");

    private ThingName() {}

    /** The name without what does not count. */
    public static String plain(String name) {
        return name.replace('_', ' ').strip().toLowerCase(Locale.ROOT);
    }

    /** The name as a sentence has it: with its capitals, and with the underscores at its ends, for {@code _id} is not {@code id}. */
    public static String written(String name) {
        return BETWEEN_WORDS.matcher(name).replaceAll(" ").strip();
    }

    /** A short hash of the name, by which the source of a word says what the word is about; 12 hexadecimal digits. */
    public static String mark(String name) {
        return Hash.of(plain(name)).hex().substring(0, MARK_DIGITS);
    }
}
