package dev.darm.journal;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The places of one persistence id's events in the log. 16 bytes a record. */
final class EventPositions {

    private long[] records = new long[4];
    private long[] lastSequences = new long[4];
    private int size;
    private long highest;
    private long deletedTo;

    /** The record that tells how far the id had come when all its events are deleted. */
    private long lastWord;

    /** The lowest of {@link #records}, which are in the order of their events and not always in that of the log. */
    private long lowest = Long.MAX_VALUE;

    void written(long record, long lastSequence) {
        insert(size, record, lastSequence);
    }

    /** The events that end with {@code lastSequence} are in {@code record} now; their earlier record may be gone. */
    void moved(long record, long lastSequence) {
        int at = Arrays.binarySearch(lastSequences, 0, size, lastSequence);
        if (at < 0) insert(-at - 1, record, lastSequence);
        else records[at] = record;
        findLowest();
    }

    private void findLowest() {
        lowest = Arrays.stream(records, 0, size).min().orElse(Long.MAX_VALUE);
    }

    private void insert(int at, long record, long lastSequence) {
        if (size == records.length) {
            records = Arrays.copyOf(records, size * 2);
            lastSequences = Arrays.copyOf(lastSequences, size * 2);
        }
        System.arraycopy(records, at, records, at + 1, size - at);
        System.arraycopy(lastSequences, at, lastSequences, at + 1, size - at);
        records[at] = record;
        lastSequences[at] = lastSequence;
        size++;
        lowest = Math.min(lowest, record);
        highest = Math.max(highest, lastSequence);
    }

    void deleted(long record, long toSequence, long highestThen) {
        lastWord = record;
        highest = Math.max(highest, highestThen);
        deletedTo = Math.max(deletedTo, toSequence);
        int gone = 0;
        while (gone < size && lastSequences[gone] <= deletedTo) gone++;
        records = Arrays.copyOfRange(records, gone, Math.max(size, gone + 4));
        lastSequences = Arrays.copyOfRange(lastSequences, gone, Math.max(size, gone + 4));
        size -= gone;
        findLowest();
    }

    /** The records that hold events from {@code from} to {@code to}, in the order they were written. */
    long[] holding(long from, long to) {
        return IntStream.range(0, size)
                .filter(at -> lastSequences[at] >= from && (at == 0 || lastSequences[at - 1] < to))
                .mapToLong(at -> records[at])
                .toArray();
    }

    /** The number of records with live events. */
    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The oldest record that must stay: the first with a live event, else the one that knows {@link #highest}. */
    long oldest() {
        return size == 0 ? lastWord : lowest;
    }

    long highest() {
        return highest;
    }

    /** Events up to this one are deleted. */
    long deletedTo() {
        return deletedTo;
    }
}
