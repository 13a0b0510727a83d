package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.CorpusStatistics;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** A message of a {@link LongTermMemoryCore}. */
public sealed interface LongTermOutput {

    /** An entry is new, or its standing or sources changed. */
    record Learned(LongTermEntry entry) implements LongTermOutput {}

    /** The chain has spoken of these claims, by their ids, as said by these documents, by their URIs. */
    record Promoted(SortedMap<Hash, Set<String>> documents) implements LongTermOutput {}

    /** These claims were agreed on, but failed the last stages of the validity suite at commit. */
    record Quarantined(List<Hash> claimIds) implements LongTermOutput {}

    /**
     * A record stands in the chain; what it says was told before, as far as its bodies are here.
     *
     * @param inEffect the numbers of the items that passed, from 0; none where the record came too late
     */
    record RecordSeen(Hash nomination, long height, List<Integer> inEffect) implements LongTermOutput {}

    /** This entry is forgotten: nothing here may know any longer what it said. */
    record Erased(Hash commitment, Hash claimId) implements LongTermOutput {}

    /** Destroy the keys of these bodies; {@code at} is the time of the tombstone's block. */
    record DestroyBodies(List<Hash> commitments, Instant at) implements LongTermOutput {}

    /** A tombstone stands in the chain, and what it says was told before. */
    record TombstoneSeen(Hash request, long height) implements LongTermOutput {}

    record ChainAt(long applied, boolean caughtUp) implements LongTermOutput {}

    /** These rules of the chain are in force from the next block on. */
    record RulesInForce(MemoryRules rules) implements LongTermOutput {}

    /** This version of the encoder's statistics is in effect; told only when all of the chain here is applied. */
    record StatisticsInEffect(CorpusStatistics statistics) implements LongTermOutput {}

    /** This version is to be learned next; told only when all of the chain here is applied. */
    record StatisticsDue(Edition.Due due) implements LongTermOutput {}

    /** To a node: send me these. */
    record FetchBodies(List<Hash> commitments) implements LongTermOutput {}

    /** Keep these, which came from another node and match their commitments. */
    record KeepBodies(List<Disclosure> disclosures) implements LongTermOutput {}
}
