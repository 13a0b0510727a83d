package dev.darm.ledger;

import dev.darm.crypto.Signature;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The pace at which large messages are sent again: proposals, and blocks for a validator that still speaks of their height. Votes are repeated every second. Done with these too,
 * a narrow link would carry little else, for the first copy is then mostly still on its way.
 */
final class Resending {

    /** A power of two. */
    static final int LONGEST_PAUSE = 8;

    /** Ticks between two offers of blocks to a peer that lacks more than one. */
    private static final int FAR_BEHIND_PAUSE = 32;

    /** @param ticks in which it spoke of that height */
    private record Lag(long height, long ticks) {}

    /** How often consensus has wanted each proposal of this height repeated. */
    private final Map<Signature, Long> repeats = new HashMap<>();

    private final Map<String, Lag> lags = new HashMap<>();
    private final Set<String> heardInThisTick = new HashSet<>();

    /** Whether it is the 1st, 2nd, 4th or a further 8th {@code time}. */
    static boolean isDue(long time) {
        return time < LONGEST_PAUSE ? Long.bitCount(time) == 1 : time % LONGEST_PAUSE == 0;
    }

    /** Whether the proposal with this signature goes out, which consensus has made or repeats. Its first repetition may come at once, and does not. */
    boolean sends(Signature proposal) {
        long repeat = repeats.merge(proposal, 0L, (before, _) -> before + 1);
        return repeat == 0 || repeat > 1 && isDue(repeat);
    }

    /**
     * Whether {@code peer}, which is in reach and has spoken of the decided {@code height}, is sent the blocks from there on. Not the first time: one vote always comes last. One that
     * lacks more than the {@code last} block is told so at each tick and asks by itself, unless it does not have this node in reach.
     */
    boolean helps(String peer, long height, long last) {
        if (!heardInThisTick.add(peer)) return false;
        Lag lag = lags.merge(
                peer,
                new Lag(height, 0),
                (before, now) -> before.height == height ? new Lag(height, before.ticks + 1) : now);
        return height == last ? isDue(lag.ticks) : lag.ticks > 0 && lag.ticks % FAR_BEHIND_PAUSE == 0;
    }

    void tick() {
        heardInThisTick.clear();
    }

    /** A height is decided, or a node has come into reach that has heard nothing yet. */
    void forgetProposals() {
        repeats.clear();
    }
}
