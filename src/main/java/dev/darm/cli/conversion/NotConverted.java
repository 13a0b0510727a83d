package dev.darm.cli.conversion;

/** A file that gives no text; the message says why, for people. */
public final class NotConverted extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean mayPass;

    public NotConverted(String reason) {
        this(reason, false);
    }

    private NotConverted(String reason, boolean mayPass) {
        super(reason);
        this.mayPass = mayPass;
    }

    /** One that lies with the machine or the moment, and not with what the file holds. */
    public static NotConverted forNow(String reason) {
        return new NotConverted(reason, true);
    }

    /** Whether the same file may give its text another time. */
    public boolean mayPass() {
        return mayPass;
    }

    /** The reason, such as "it needs a password". */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
