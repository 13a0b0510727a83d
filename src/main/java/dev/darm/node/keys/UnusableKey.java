package dev.darm.node.keys;

import java.io.IOException;

/** A key or certificate that is missing or cannot be used; the message names the file, the reason and what to do. */
public class UnusableKey extends IOException {

    private static final long serialVersionUID = 1L;

    public UnusableKey(String message) {
        super(message);
    }

    /** A file that does not hold what it should. */
    static final class Damaged extends UnusableKey {

        private static final long serialVersionUID = 1L;

        Damaged(String what) {
            super(what + "; restore the file from a copy");
        }
    }

    /** A certificate whose time is over, by this machine's clock. */
    public static final class Ended extends UnusableKey {

        private static final long serialVersionUID = 1L;

        Ended(String message) {
            super(message);
        }
    }
}
