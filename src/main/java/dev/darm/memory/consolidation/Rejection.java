package dev.darm.memory.consolidation;

import dev.darm.memory.longterm.ItemVote;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votes by which the heads refused a claim. No block holds them: only the head that nominated it knows them, until it stops.
 *
 * @param votes that had come when the voting ended, by the name of their head
 */
public record Rejection(Instant time, SortedMap<String, ItemVote> votes) {

    public Rejection {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }
}
