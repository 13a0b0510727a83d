package dev.darm;

/** How far tests go. {@code ./darm test} tries each kind of case; {@code ./darm test -Pthorough} tries more of each. */
public final class Thorough {

    /** Whether this is the long run. */
    public static final boolean RUN = Boolean.getBoolean("darm.thorough");

    private Thorough() {}

    /** {@code usual}, or in the long run {@code thorough}. */
    public static int or(int usual, int thorough) {
        return RUN ? thorough : usual;
    }
}
