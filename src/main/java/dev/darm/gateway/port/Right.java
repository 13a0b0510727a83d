package dev.darm.gateway.port;

/** The rights that a request may need. An agent has those that its token names; who has the node's own token has all. */
public enum Right {
    /** To ask and to look; whoever reaches the port may, unless a token or {@code darm.gateway.open-to-read} says otherwise. */
    READ('r'),
    /** To tell memory something in one's own name, to rate answers, and to withdraw what one told. */
    WRITE('w'),
    /** To have the swarm forget an entry, and to withdraw what others told. */
    FORGET('f'),
    /** To store, train and roll back teams, and to add and remove models; whoever adds one sees the questions that go to it, and what memory holds on them. */
    MANAGE('m'),
    /** To feed documents in the name of their authors, and to change who decides by which rules; no agent has it. */
    OPERATE('o');

    private final char letter;

    Right(char letter) {
        this.letter = letter;
    }

    public char letter() {
        return letter;
    }

    /** Whether it changes what the swarm remembers or how it decides, so that it needs a token. */
    public boolean changes() {
        return this != READ;
    }

    @Override
    public String toString() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
