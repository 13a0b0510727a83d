package dev.darm.cli;

/**
 * The progress of learning, in percent of the claims. Nobody has counted those of the documents that are still to be read, and nodes read no further while
 * many claims wait; so these documents are taken to hold as many as the ones before. That guess changes with each document, so it is not shown, and the
 * percentage never goes back.
 */
final class Headway {

    private static final int ALL = 100;

    private final long knownAtFirst;
    private int mostDocuments;
    private int percent;

    Headway(LearningWait.Look first) {
        knownAtFirst = first.known();
        mostDocuments = first.documents();
    }

    /** By how many percent {@code look} is further than those before, 0 and above. No look gives the last one: a node may not have told yet what waits on it. */
    int see(LearningWait.Look look) {
        mostDocuments = Math.max(mostDocuments, look.documents());
        long done = Math.max(0, look.known() - knownAtFirst);
        long counted = Math.max(1, done + look.claims());
        long unread = Math.ceilDiv(counted * look.documents(), Math.max(1, mostDocuments - look.documents()));
        int before = percent;
        percent = Math.clamp(ALL * done / (counted + unread), before, ALL - 1);
        return percent - before;
    }

    /** The percent that are left, 1 to 100. */
    int rest() {
        return ALL - percent;
    }
}
