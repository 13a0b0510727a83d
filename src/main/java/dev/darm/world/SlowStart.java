package dev.darm.world;

/**
 * How much a node that lags asks its peers for at a time, and how long it waits for the answer. As TCP does, it begins with little and doubles that while the answers take hardly
 * longer for it. On a narrow link something so arrives every few seconds, other messages do not wait long behind it, and no second peer is asked for what is on its way. A link that is
 * only long, or a busy peer, makes all answers late alike and does not keep them small.
 *
 * <p>Time is counted in the ticks of its owner, of a second or two; amounts in any unit.
 */
public final class SlowStart {

    /** An answer that takes no more ticks beyond the latency is followed by a larger one. */
    private static final int SOON = 1;

    /** One that takes more than these, by a smaller one. */
    private static final int LATE = 3;

    private final int least;
    private final int most;
    private final int leastPatience;
    private final int mostPatience;
    private int amount;
    private int patience;

    /** The ticks of the quickest answer since the least amount was asked for. */
    private int latency;

    /**
     * @param least the first and smallest amount, 1 to {@code most}
     * @param leastPatience the first and shortest wait in ticks, 1 to {@code mostPatience}
     * @throws IllegalArgumentException when one is out of its range
     */
    public SlowStart(int least, int most, int leastPatience, int mostPatience) {
        if (least < 1 || least > most || leastPatience < 1 || leastPatience > mostPatience)
            throw new IllegalArgumentException(
                    "amounts of %d to %d and waits of %d to %d ticks; expected them to rise from 1 or more"
                            .formatted(least, most, leastPatience, mostPatience));
        this.least = least;
        this.most = most;
        this.leastPatience = leastPatience;
        this.mostPatience = mostPatience;
        this.amount = least;
        this.patience = leastPatience;
    }

    /** How much to ask for next. */
    public int amount() {
        return amount;
    }

    /** For how many ticks to wait for it. */
    public int patience() {
        return patience;
    }

    /** The next answer is waited for as briefly as the first: those before tell nothing of it. */
    public void losePatience() {
        patience = leastPatience;
    }

    /**
     * An answer came {@code ticks} after its question.
     *
     * @param full whether there was more than it held; a shorter one does not show what the link carries
     */
    public void answered(int ticks, boolean full) {
        patience = Math.clamp(2L * ticks + 1, leastPatience, mostPatience);
        latency = amount == least ? ticks : Math.min(latency, ticks);
        if (ticks > latency + LATE) amount = Math.max(least, amount / 2);
        else if (full && ticks <= latency + SOON) amount = Math.clamp(2L * amount, least, most);
    }
}
