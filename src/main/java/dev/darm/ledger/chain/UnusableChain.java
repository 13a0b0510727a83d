package dev.darm.ledger.chain;

import java.io.IOException;
import java.util.Optional;

/** A log that cannot be opened as the chain of a genesis; the message says why and what to do. Nothing was changed. */
public final class UnusableChain extends IOException {

    private static final long serialVersionUID = 1L;

    /** The words that stand for the node's file in the advice; whoever knows the file puts it in their place. */
    public static final String ANY_FILE = "FILE, with this node's .conf as FILE";

    private static final String REPAIR = "./darm chain repair " + ANY_FILE;
    private static final String FETCH =
            "Nothing was changed. Stop the node and fetch what is damaged from the others: " + REPAIR;

    /** 0 when no height is known. */
    private final long height;

    public UnusableChain(String message) {
        super(message);
        this.height = 0;
    }

    private UnusableChain(long height, String message) {
        super(message);
        this.height = height;
    }

    /** The block of {@code height} is the first that is damaged or missing. */
    static UnusableChain at(long height, String why) {
        return new UnusableChain(height, "the chain is damaged at height %d: %s %s".formatted(height, why, FETCH));
    }

    /** The log is damaged before its first block. */
    static UnusableChain atItsBeginning(String why) {
        return new UnusableChain("the chain is damaged at its beginning: %s %s".formatted(why, FETCH));
    }

    /** A repair has left its work undone. */
    static UnusableChain halfRepaired() {
        return new UnusableChain(
                "a repair of the chain was interrupted before its last step. Nothing was changed. Run it again: "
                        + REPAIR);
    }

    /** In a file that is read, the block of {@code height} is the first that is damaged or missing. */
    static UnusableChain inFile(long height, String why) {
        return new UnusableChain(height, why);
    }

    /** The message says all; an actor that fails by it logs no trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }

    /** The first height that is damaged or missing, when it is known. */
    public Optional<Long> height() {
        return height == 0 ? Optional.empty() : Optional.of(height);
    }
}
