package dev.darm.model;

import java.io.Serial;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A model gave no usable completion; {@link #kind} says how, the message where and what to do. */
public final class ModelFailed extends Exception {

    @Serial
    private static final long serialVersionUID = 1;

    /** In which way a call failed. */
    public enum Kind {
        /** No connection, or it broke before the answer was whole. */
        UNREACHABLE,
        /** Nothing usable within the time allowed, retries included. */
        TOO_SLOW,
        /** The server answered with an HTTP status other than 200. */
        REFUSED,
        /** Status 200, but not the JSON that the protocol names. */
        UNREADABLE,
        /** A well-formed answer without a word in it, or one that was cut off before its end. */
        EMPTY,
        /** No model may be asked: there is none of that size, or the battery or the deadline forbids each. */
        NO_MODEL,
        /** The budget has no room for the call. */
        BUDGET
    }

    private final Kind kind;
    private transient @Nullable Completion counted;

    ModelFailed(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** An answer that is none, but whose tokens the server has counted. */
    static ModelFailed empty(String message, Completion counted) {
        ModelFailed failed = new ModelFailed(Kind.EMPTY, message, null);
        failed.counted = counted;
        return failed;
    }

    /** The failure behind those by which a stage hands it on. */
    public static ModelFailed in(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) cause = cause.getCause();
        return cause instanceof ModelFailed failed
                ? failed
                : new ModelFailed(Kind.UNREADABLE, String.valueOf(cause.getMessage()), cause);
    }

    Optional<Completion> counted() {
        return Optional.ofNullable(counted);
    }

    public Kind kind() {
        return kind;
    }
}
