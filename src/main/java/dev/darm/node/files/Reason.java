package dev.darm.node.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** The reason for which a file could not be used, in words: the JDK's exceptions often say no more than its name. */
public final class Reason {

    private Reason() {}

    /** The reason alone, for a message that names the file. */
    public static String of(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied";
            case NoSuchFileException absent -> "no such file or folder";
            case CharacterCodingException binary -> "it is no text in UTF-8";
            case DirectoryNotEmptyException full -> "it is not empty";
            case FileSystemException system when system.getReason() != null -> system.getReason();
            default -> failure.getMessage() == null ? "no reason was given" : failure.getMessage();
        };
    }

    /** The message of an unchecked exception, or else the file and the reason of its cause. */
    public static String of(UncheckedIOException failure) {
        String message = failure.getMessage();
        if (!(failure.getCause() instanceof IOException cause)) return String.valueOf(message);
        if (message != null && !message.equals(cause.toString()))
            return message.contains(": ") ? message : message + ": " + of(cause);
        return cause instanceof FileSystemException system ? system.getFile() + ": " + of(cause) : of(cause);
    }
}
