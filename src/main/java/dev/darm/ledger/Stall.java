package dev.darm.ledger;

/** The watch on a ledger that has work and stays at one height. A chain that moves is in the middle of a block most of the time, so one look cannot tell. */
final class Stall {

    /** Ticks, which are a second apart by default. Chosen: a few rounds, each of whose proposers may be away. */
    static final int TICKS = 10;

    private long height;
    private int ticks;

    void tick(long heightNow, boolean hasWork) {
        ticks = hasWork && heightNow == height ? Math.min(TICKS, ticks + 1) : 0;
        height = heightNow;
    }

    /** {@code status} with the step {@value LedgerStatus#STALLED}, where it is. */
    LedgerStatus toldIn(LedgerStatus status) {
        if (ticks < TICKS || status.height() != height || status.isStuck()) return status;
        return new LedgerStatus(
                status.node(),
                status.height(),
                status.round(),
                LedgerStatus.STALLED,
                status.validators(),
                status.standing(),
                status.waitingPayloads(),
                status.waitingBytes(),
                status.voteSyncs(),
                status.blockSyncs());
    }
}
