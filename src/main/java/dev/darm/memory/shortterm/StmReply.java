package dev.darm.memory.shortterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.MemoryNews;
import java.util.List;

/** A message of a shard of short-term memory: an answer, or news for the node. */
public sealed interface StmReply {

    /** The kinds of outcome for one candidate (Algorithm 11). */
    enum Kind {
        /** Not confident enough; it stays in the agent's buffer. */
        HELD_IN_EB,
        /** The graph holds the opposite, and this node has no evidence of its own for the claim. */
        CONTRADICTED,
        /** An entry said it already and was reinforced; nothing at all happened when it was the same source again. */
        MERGED,
        /** A new entry. */
        PROMOTED_TO_STM,
        /** Long-term memory has it, from this very document. */
        ALREADY_PROMOTED,
        /** The shard is full of entries that wait for the swarm's agreement; offer it again later. */
        NO_ROOM,
        /** An entry has it in other letters, and the heads will not hear of this source with that; offer it again later. */
        SPELT_OTHERWISE;

        /** Whether it is to be offered again. */
        public boolean isPutOff() {
            return this == NO_ROOM || this == SPELT_OTHERWISE;
        }
    }

    /** The outcome for the claim {@code claimId}; {@code entryId} is the entry that holds it, itself when there is none. */
    record Outcome(Hash claimId, Kind kind, Hash entryId) {}

    /** One outcome a candidate, in their order, durable; {@code room} entries can still be taken in. */
    record Remembered(List<Outcome> outcomes, int room) implements StmReply {}

    /** For the event stream. */
    record News(MemoryNews news) implements StmReply {}
}
