package dev.darm.agent.team;

/** Somebody's wish that a job end before its time. The runs of a job come one after the other, so only the latest listens. Safe for threads. */
public final class Cancellation {

    static final String WHY = "it was cancelled";

    private boolean cancelled;
    private Runnable listener = () -> {};

    /** Ends the run that is under way, and each later one as it begins. */
    public void cancel() {
        Runnable told;
        synchronized (this) {
            cancelled = true;
            told = listener;
        }
        told.run();
    }

    public synchronized boolean isCancelled() {
        return cancelled;
    }

    /** Takes the place of the listener before; false when it is too late to listen. */
    synchronized boolean listen(Runnable next) {
        listener = next;
        return !cancelled;
    }
}
