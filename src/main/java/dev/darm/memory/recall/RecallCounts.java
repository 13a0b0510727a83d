package dev.darm.memory.recall;

import java.util.List;

/** The counters of a node's recall since its start; {@link RecallStatistics} says what each counts. */
final class RecallCounts {

    long asked;
    long verbatimHits;
    long nearHits;
    long shardHits;
    long shardLookups;
    long shardLate;
    long misses;
    long shortTermHits;
    long longTermHits;
    long nothing;

    void found(List<Candidate> candidates) {
        if (candidates.stream().anyMatch(one -> one.tier() == Tier.STM)) shortTermHits++;
        if (candidates.stream().anyMatch(one -> one.tier() == Tier.LTM)) longTermHits++;
        if (candidates.isEmpty()) nothing++;
    }

    /** These with the sizes of now. */
    RecallStatistics with(ShardedCache cache, Holdings holdings, int early, int outdated, String encoder) {
        return new RecallStatistics(
                asked,
                verbatimHits,
                nearHits,
                shardHits,
                misses,
                shortTermHits,
                longTermHits,
                nothing,
                cache.localSize(),
                cache.localQuestions(),
                cache.shardSize(),
                cache.shardQuestions(),
                shardLookups,
                shardLate,
                holdings.shortTermSize(),
                holdings.longTermSize(),
                early,
                holdings.unencoded(),
                outdated,
                holdings.meanings().waiting(),
                encoder);
    }
}
