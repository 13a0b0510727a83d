package dev.darm.cli.conversion;

/** A file that gives no text; the message says why, for people. */
public final class NotConverted extends Exception {

    private static final long serialVersionUID = 1L;

    private static final String EMPTY = "it holds no text";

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

    /** One that could be read, and says nothing. */
    static NotConverted empty() {
        return new NotConverted(EMPTY);
    }

    /** The same, of a file that holds what is not read, which {@code leftOut} names. */
    static NotConverted emptyBut(String leftOut) {
        return new NotConverted(EMPTY + " that is read, only " + leftOut);
    }

    /** Whether it is {@link #empty}; of the process that converts only the reason comes back. */
    public boolean isEmpty() {
        return reason().equals(EMPTY) || reason().startsWith(EMPTY + " that");
    }

    /** Whether a file that was taken for one of {@code format} is to be read as any other JSON; a deleted note is not. */
    public boolean isOfAnotherFormat(FileFormat format) {
        return format.isGuessed() && !mayPass && !(format == FileFormat.KEEP && isEmpty());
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
