package dev.darm.cli;

/**
 * The progress of learning, in claims. Nobody has counted those of the documents that are still to be read, and nodes read no further while many claims
 * wait; so these documents are taken to hold as many as the ones before.
 */
final class Headway {

    private final long knownAtFirst;
    private int mostDocuments;
    private int done;
    private int total = 1;

    Headway(LearningWait.Look first) {
        knownAtFirst = first.known();
        see(first);
    }

    void see(LearningWait.Look look) {
        mostDocuments = Math.max(mostDocuments, look.documents());
        done = (int) Math.max(done, look.known() - knownAtFirst);
        long counted = done + look.claims();
        long unread =
                Math.ceilDiv(Math.max(1, counted) * look.documents(), Math.max(1, mostDocuments - look.documents()));
        total = Math.clamp(counted + unread, 1, Integer.MAX_VALUE);
    }

    /** The claims that were agreed on since the first look. */
    int done() {
        return done;
    }

    /** These and those that are expected to follow; at least 1. */
    int total() {
        return total;
    }
}
