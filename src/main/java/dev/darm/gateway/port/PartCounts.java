package dev.darm.gateway.port;

import dev.darm.broadcast.BroadcastCounts;
import dev.darm.ledger.LedgerStatus;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.knowledge.KnowledgeCounts;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.memory.recall.RecallStatistics;
import dev.darm.metrics.Meter;
import java.util.EnumMap;
import java.util.Map;

/** The statistics of each part of a node as values of its meters. */
final class PartCounts {

    private PartCounts() {}

    static Map<Meter, Long> of(Library.Statistics library) {
        EnumMap<Meter, Long> counts = new EnumMap<>(Meter.class);
        counts.put(Meter.DOCUMENTS, (long) library.documents());
        counts.put(Meter.DOCUMENTS_TO_STUDY, (long) library.unstudied());
        counts.put(Meter.DOCUMENTS_SINGLE, (long) library.single());
        counts.put(Meter.DOCUMENTS_LOST, (long) library.lost());
        return counts;
    }

    static Map<Meter, Long> ofShortTerm(int held) {
        return Map.of(Meter.STM_CLAIMS, (long) held);
    }

    static Map<Meter, Long> of(LongTermStatistics longTerm) {
        EnumMap<Meter, Long> counts = new EnumMap<>(Meter.class);
        counts.put(Meter.LTM_CLAIMS, (long) longTerm.total());
        for (Standing standing : Standing.values())
            counts.put(meter(standing), (long) longTerm.entries().getOrDefault(standing, 0));
        counts.put(Meter.LTM_BODIES_MISSING, (long) longTerm.pending());
        counts.put(Meter.LTM_BODIES_FORGOTTEN, (long) longTerm.forgotten());
        counts.put(Meter.LTM_CONTESTS, (long) longTerm.contests());
        counts.put(Meter.HEADS_DISCOUNTED, (long) longTerm.discounted());
        counts.put(Meter.LTM_HEIGHT, longTerm.applied());
        return counts;
    }

    private static Meter meter(Standing standing) {
        return switch (standing) {
            case HELD -> Meter.LTM_HELD;
            case CONTESTED -> Meter.LTM_CONTESTED;
            case WITHDRAWN -> Meter.LTM_WITHDRAWN;
            case SUPERSEDED -> Meter.LTM_SUPERSEDED;
            case QUARANTINED -> Meter.LTM_QUARANTINED;
        };
    }

    static Map<Meter, Long> of(KnowledgeCounts knowledge) {
        return Map.of(Meter.KNOWLEDGE_CLAIMS, (long) knowledge.claims());
    }

    static Map<Meter, Long> of(RecallStatistics recall) {
        EnumMap<Meter, Long> counts = new EnumMap<>(Meter.class);
        counts.put(Meter.QUESTIONS, recall.lookups());
        counts.put(Meter.RRC_HITS, recall.verbatimHits() + recall.nearHits() + recall.shardHits());
        counts.put(Meter.RRC_SHARD_HITS, recall.shardHits());
        counts.put(Meter.NOTHING_FOUND, recall.nothing());
        counts.put(Meter.RRC_ENTRIES, (long) recall.rrcEntries());
        counts.put(Meter.RRC_QUESTIONS, (long) recall.rrcQuestions());
        counts.put(Meter.RRC_SHARD_ENTRIES, (long) recall.shardEntries());
        counts.put(Meter.RRC_SHARD_QUESTIONS, (long) recall.shardQuestions());
        counts.put(Meter.RRC_SHARD_LOOKUPS, recall.shardLookups());
        counts.put(Meter.RRC_SHARD_LATE, recall.shardLate());
        counts.put(Meter.VECTORS_OUTDATED, (long) recall.outdated());
        counts.put(Meter.SENTENCE_VECTORS_DUE, (long) recall.sentencesDue());
        return counts;
    }

    static Map<Meter, Long> of(LedgerStatus ledger) {
        EnumMap<Meter, Long> counts = new EnumMap<>(Meter.class);
        counts.put(Meter.HEIGHT, ledger.height());
        counts.put(Meter.ROUND, (long) ledger.round());
        counts.put(Meter.POWER_IN_REACH, ledger.powerInReach());
        counts.put(Meter.POWER_NEEDED, ledger.quorumPower());
        counts.put(Meter.PAYLOADS_WAITING, (long) ledger.waitingPayloads());
        counts.put(Meter.PAYLOAD_BYTES_WAITING, ledger.waitingBytes());
        counts.put(Meter.VOTE_SYNCS, ledger.voteSyncs());
        counts.put(Meter.BLOCK_SYNCS, ledger.blockSyncs());
        return counts;
    }

    static Map<Meter, Long> of(BroadcastCounts broadcast) {
        EnumMap<Meter, Long> counts = new EnumMap<>(Meter.class);
        counts.put(Meter.BROADCAST_COPIES, broadcast.copies());
        counts.put(Meter.BROADCAST_COPY_BYTES, broadcast.copyBytes());
        counts.put(Meter.BROADCAST_OVERHEAD_BYTES, broadcast.overheadBytes());
        counts.put(Meter.BROADCAST_REQUESTS, broadcast.requests());
        counts.put(Meter.BROADCAST_TAKEN, broadcast.taken());
        counts.put(Meter.BROADCAST_REPAIRED, broadcast.repaired());
        counts.put(Meter.BROADCAST_REFUSED, broadcast.refused());
        counts.put(Meter.BROADCAST_OVERFLOW, broadcast.overflow());
        return counts;
    }
}
