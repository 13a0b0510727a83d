package dev.darm.memory.claim;

import dev.darm.codec.Hash;
import java.util.Locale;

/** The name of a thing that agents tell of, as it is compared: underscores are spaces, and capitals do not count. */
public final class ThingName {

    private static final int MARK_DIGITS = 12;

    private ThingName() {}

    /** The name without what does not count. */
    public static String plain(String name) {
        return withCapitals(name).toLowerCase(Locale.ROOT);
    }

    /** The same where capitals do count. */
    public static String withCapitals(String name) {
        return name.replace('_', ' ').strip();
    }

    /** A short hash of the name, by which the source of a word says what the word is about; 12 hexadecimal digits. */
    public static String mark(String name) {
        return Hash.of(plain(name)).hex().substring(0, MARK_DIGITS);
    }
}
