package dev.darm.learning;

/** A refusal to train, keep or deploy an adapter, with its reason for people. Nothing has changed. */
public final class Declined extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Declined(String why) {
        super(why, null, false, false);
    }

    static void unless(boolean holds, String why) {
        if (!holds) throw new Declined(why);
    }
}
