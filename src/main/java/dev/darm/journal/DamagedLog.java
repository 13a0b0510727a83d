package dev.darm.journal;

import java.io.IOException;
import java.util.List;

/**
 * A log that lost or changed records which it had once made durable. It is refused as a whole: what is left of it cannot
 * be told from what somebody was promised.
 */
public final class DamagedLog extends IOException {

    private static final long serialVersionUID = 1L;

    private static final String VOTES = "votes";
    private static final String BRANCHES = "branches/";
    private static final String LIBRARY = "library/";
    private static final String BODIES = "bodies/";
    private static final String BODY_KEYS = "body-keys";

    /** The folders of logs that a node sets aside by itself, so that nobody has anything to do. */
    private static final List<String> SET_ASIDE = List.of("swarm/", "dht/");

    private final String file;
    private final long offset;
    private final long record;
    private final String what;

    private DamagedLog(String file, long offset, long record, String message) {
        // a log without any file is named by its folder
        super(message + advice(file + "/"));
        this.file = file;
        this.offset = offset;
        this.record = record;
        this.what = message;
    }

    private static String advice(String file) {
        if (SET_ASIDE.stream().anyMatch(file::startsWith)) return "";
        if (file.startsWith(LIBRARY))
            return " Nothing was changed. Move the folder `library` out of the data folder and start the node: it keeps its key, and the nodes that have the second copies"
                    + " of its documents copy them anew. Those without one, as on a node that is alone, must be fed again.";
        if (file.startsWith(BODIES)) return moveTexts("the folder `bodies`");
        if (file.startsWith(BODY_KEYS))
            return moveTexts("`bodies` and all that begins with `body-keys`")
                    + " Delete what you have moved once it is ready: that still opens what is forgotten later.";
        if (file.startsWith(BRANCHES))
            return " Nothing was changed. Move the folder `branches` out of the data folder, and start the node only while all others run and are in reach,"
                    + " or it may contradict its own records: it fetches them, and keeps its key. Those that it had given to nobody are lost, and so are the proofs of its own.";
        return " Nothing was changed. Move the data folder away and let the node catch up from its peers; a validator comes back only under a new key"
                + " (move its .validator file away, then ./darm keys, ./darm up, ./darm validators join NODE). "
                + (file.startsWith(VOTES)
                        ? "Votes must never be taken from an older copy: the others would see the node vote twice."
                        : "Or put back all nodes from one copy, never one validator alone: the others would see it vote twice.");
    }

    private static String moveTexts(String folders) {
        return " Nothing was changed. Move " + folders
                + " out of the data folder and start the node: it keeps its key, and fetches the texts of its claims from"
                + " the others. A node that is alone has nobody to ask, and needs a copy of its data folder.";
    }

    /** Record {@code record}, which starts at byte {@code offset} of {@code file}, is the first bad one. */
    static DamagedLog at(String file, long offset, long record, String why) {
        return new DamagedLog(
                file, offset, record, "%s: record %d at byte %d is damaged: %s.".formatted(file, record, offset, why));
    }

    /** The log ends well-formed at byte {@code offset} of {@code file}, before the height it had reached. */
    static DamagedLog shorter(String file, long offset, long first, long next, long marked) {
        return new DamagedLog(
                file,
                offset,
                next,
                "%s: the log was cut short at byte %d: %d records, its height mark says %d (first %d)."
                        .formatted(file, offset, next - first, marked - first, first));
    }

    /** A description of the damage and its place, without what to do about it. */
    public String what() {
        return what;
    }

    /** The file that holds the first bad record, relative to the data folder. */
    public String file() {
        return file;
    }

    /** Where in {@link #file} the first bad record starts, in bytes. */
    public long offset() {
        return offset;
    }

    /** The number of the first bad or missing record. */
    public long record() {
        return record;
    }
}
