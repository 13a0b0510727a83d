package dev.darm.memory.recall;

import java.net.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The state of the machine's sentence encoder, as far as its answers tell. */
final class EncoderPresence {

    private enum State {
        /** It has not answered yet, and may be loading. */
        AWAITED,
        /** It has never answered, and nothing listens at its address: this machine runs none. */
        NONE,
        WORKS,
        GONE
    }

    private State state = State.AWAITED;

    /** Whether the last call had no answer. */
    private boolean silent;

    /** Whether it answered last; questions do not wait for one that did not. */
    boolean works() {
        return state == State.WORKS;
    }

    /** Whether it has answered before, and did not last. */
    boolean isGone() {
        return state == State.GONE;
    }

    /** Whether it works or soon may, so that an answer by words alone is only for now. */
    boolean isExpected() {
        return state != State.NONE;
    }

    /** @param due claims that have no sentence vector yet */
    MeaningGap gap(int due) {
        return switch (state) {
            case NONE -> new MeaningGap(false, 0, true);
            case AWAITED -> new MeaningGap(false, 0, silent);
            case GONE -> new MeaningGap(true, 0, true);
            case WORKS -> new MeaningGap(false, due, silent);
        };
    }

    /**
     * Notes how a call ended that was made only to tell people whether it runs. Questions go on as before, for at a start it may not listen yet.
     *
     * @param failure null when it answered
     */
    void probed(@Nullable Throwable failure) {
        silent = failure != null;
    }

    /** @param failure of a call; null when it answered */
    void heard(@Nullable Throwable failure, Logger log) {
        probed(failure);
        State before = state;
        if (failure == null) state = State.WORKS;
        else if (before == State.WORKS || before == State.GONE) state = State.GONE;
        else state = isRefusal(failure) ? State.NONE : State.AWAITED;
        if (state == before) return;
        switch (state) {
            case WORKS -> log.info("the sentence encoder answers");
            case GONE ->
                log.warn(
                        "the sentence encoder is gone, so what is said in other words is not found: {}",
                        String.valueOf(failure));
            case NONE -> log.info("no sentence encoder runs (./darm encoder), so questions go by their words alone");
            case AWAITED -> {}
        }
    }

    private static boolean isRefusal(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof ConnectException) return true;
        return false;
    }
}
