package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import java.util.List;

/**
 * Claims of long-term memory of which each leads to the next.
 *
 * @param said where it ends, or why it counts, for people
 * @param claims their ids, in order
 */
public record Trail(String said, List<Hash> claims) {

    public Trail {
        claims = List.copyOf(claims);
    }
}
