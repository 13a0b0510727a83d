package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.DocumentReader.BadLine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The passages of a file of objects or rows, and what was left out.
 *
 * @param objects how many there are, those of the bad lines included
 */
record PassagesRead(List<Passage> passages, List<BadLine> badLines, int objects) {

    /** The same with one more that was left out. */
    PassagesRead and(Optional<BadLine> bad) {
        return new PassagesRead(
                passages, Stream.concat(badLines.stream(), bad.stream()).toList(), objects + (bad.isPresent() ? 1 : 0));
    }
}
