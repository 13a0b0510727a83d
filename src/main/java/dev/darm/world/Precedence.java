package dev.darm.world;

/**
 * The precedence of questions over learning on the processors of a machine ({@code docs/decisions/0059-questions-go-first.md}). Safe for threads.
 */
public interface Precedence {

    /** That of a world in which learning holds no question up, as in the simulator. */
    Precedence NONE = new Precedence() {};

    /** Says whether so much waits to be learned that questions need it. */
    default void need(boolean needed) {}

    /** Whether a question is to be announced. */
    default boolean isNeeded() {
        return false;
    }

    /** Somebody waits for an answer from a node of this machine. */
    default void questionBegan() {}

    /** One of those has got it. */
    default void questionEnded() {}

    /** Blocks while somebody waits: for some seconds at most, and for half of the time. Only for threads that no question needs. */
    default void giveWay() {}
}
