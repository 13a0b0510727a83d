package dev.darm.model;

import dev.darm.settings.Checked;
import dev.darm.world.Stages;
import java.io.Serial;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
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
        /** The prompt is longer than the context of every model that is large enough, or of the one that was asked. */
        TOO_LONG,
        /** The budget has no room for the call, or has cut it short. */
        BUDGET
    }

    private final Kind kind;
    private transient @Nullable Completion counted;
    private Budget.@Nullable Limit limit;
    private boolean onlyThought;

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

    /** The same where all of them went into thinking. */
    static ModelFailed ofThoughts(String message, Completion counted) {
        ModelFailed failed = empty(message, counted);
        failed.onlyThought = true;
        return failed;
    }

    boolean onlyThought() {
        return onlyThought;
    }

    static ModelFailed budget(Budget.Limit limit, ModelEntry model) {
        return budget(limit, "the budget has not the " + Checked.word(limit) + " for a call of " + model.name());
    }

    /** A call that was made, and had not ended when its share of {@code limit} had. */
    static ModelFailed cutShort(Budget.Limit limit, ModelEntry model) {
        return budget(
                limit,
                model.name() + " came to no end within the " + Checked.word(limit) + " that the budget had for it");
    }

    private static ModelFailed budget(Budget.Limit limit, String message) {
        ModelFailed failed = new ModelFailed(Kind.BUDGET, message, null);
        failed.limit = limit;
        return failed;
    }

    /** The limit that was met, of {@link Kind#BUDGET}. */
    public Optional<Budget.Limit> limit() {
        return Optional.ofNullable(limit);
    }

    /** Whether the server surely has not worked on the request. */
    boolean wasNotRead() {
        return kind == Kind.REFUSED
                || kind == Kind.TOO_LONG
                || Stream.<Throwable>iterate(this, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause ->
                                cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException);
    }

    /** The failure behind those by which a stage hands it on. */
    public static ModelFailed in(Throwable failure) {
        Throwable cause = Stages.cause(failure);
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
