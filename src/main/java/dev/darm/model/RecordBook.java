package dev.darm.model;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** The branches of a fleet as a place for what changes seldom: each record is signed by its node, durable, and reaches all others. */
public interface RecordBook {

    /** @param author the name of its node */
    record Written(String id, String author, String time, String text) {}

    /** Completes when {@code text}, of 64 KiB at most, is durable on this node. */
    CompletionStage<?> append(String branch, String text);

    /** All records, each behind those that its author knew; none of a branch that is not there. One that comes late may stand before others. */
    CompletionStage<List<Written>> read(String branch);

    /** The same from the place {@code from} on, 0 or more. */
    default CompletionStage<List<Written>> read(String branch, long from) {
        return read(branch).thenApply(all -> all.stream().skip(from).toList());
    }
}
