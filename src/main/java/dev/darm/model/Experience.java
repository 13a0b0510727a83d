package dev.darm.model;

import java.util.Optional;

/**
 * All that a node has learned of one model. An answer that passes a gate counts as good until somebody says otherwise, which overrates a model whose wrong answers are
 * plausible; so the outcomes of tasks with a known answer are also kept by themselves, where daily use cannot water them down. Not safe for threads.
 */
final class Experience {

    /** Fewer outcomes tell too little to be kept, or to go by. Chosen. */
    static final int FEWEST = 16;

    /** A start loses at most about one in so many of the outcomes since the one before; to keep each would fill the branch. */
    private static final int LOST = 5;

    private Classifier all = new Classifier();
    private Classifier examined = new Classifier();
    private long sinceStart;
    private long shared;
    private long due = FEWEST;

    /**
     * The prospects of a model for one request.
     *
     * @param likely that its answer is right, 0 to 1
     * @param usually the same whatever the question
     * @param caught the share of its failures that the gate sees
     */
    record Prospects(double likely, double usually, double caught) {}

    /** @param blind whether the gate sees only that there is an answer, as with the tasks of an examination */
    Prospects prospects(float[] features, boolean blind) {
        double likely = all.likely(features);
        if (!blind || examined.outcomes() < FEWEST) return new Prospects(likely, all.usually(), all.caught());
        return new Prospects(Math.min(likely, examined.likely(features)), examined.usually(), examined.caught());
    }

    /** Takes note of what a gate saw; {@link Outcome#WRONG} takes back that the same answer was good. */
    void seen(float[] features, Outcome outcome) {
        if (outcome == Outcome.WRONG) all.overturn(features);
        else all.learn(features, outcome);
        sinceStart++;
    }

    /** Takes note of an answer that was held against the right one. */
    void examined(float[] features, Outcome outcome) {
        all.learn(features, outcome);
        examined.learn(features, outcome);
        sinceStart++;
    }

    long outcomes() {
        return all.outcomes();
    }

    /** The {@linkplain Classifier#text text} of all that was learned, when so much has been added that it should be kept anew. */
    Optional<String> toKeep() {
        if (sinceStart < due) return Optional.empty();
        due = sinceStart + Math.max(FEWEST, sinceStart / (LOST - 1));
        return Optional.of(all.text());
    }

    /** The same of the examinations, where they are news for other nodes and worth telling. */
    Optional<String> toShare() {
        if (examined.outcomes() < FEWEST || examined.outcomes() <= shared) return Optional.empty();
        shared = examined.outcomes();
        return Optional.of(examined.text());
    }

    /** Takes what this node had learned before a start, unless it has learned more since. */
    void restore(String kept) {
        all = fuller(all, kept);
    }

    /** Takes the examinations that some node has shared, unless more are known here. */
    void adopt(String told) {
        shared = Math.max(shared, Classifier.of(told).outcomes());
        examined = fuller(examined, told);
        all = fuller(all, told);
    }

    private static Classifier fuller(Classifier own, String text) {
        Classifier other = Classifier.of(text);
        return other.outcomes() > own.outcomes() ? other : own;
    }
}
