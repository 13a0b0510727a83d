package dev.darm.cli.conversion;

/**
 * A file within a mail or a note, still to be read.
 *
 * @param name what tells it from the other texts of its file; it ends with a slash and the name of the attached file
 */
@SuppressWarnings("ArrayRecordComponent")
record Attachment(String name, FileFormat format, byte[] bytes) implements Converted {

    /** Bytes of the largest that is read. */
    static final int LARGEST = 32 << 20;

    /** That it gave no text, or not all of it. */
    Omission unread(String why) {
        return new Omission(Omission.Kind.ATTACHMENT, file() + ": " + why);
    }

    String file() {
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
