package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.Terms;
import java.util.List;
import java.util.Optional;

/** Turns what a cache found into an answer, where it may be one. */
record CacheHits(Holdings holdings, ShardedCache cache) {

    /** The cache's find as an answer; none when it may be outdated, has lost a source, is a task that would pass for done, or is contested and this node does not know by which other. */
    Optional<Found.Hit> of(RapidRetrievalCache.Match match, String question) {
        return !cache.mayAnswer(match.entry())
                ? Optional.empty()
                : of(match.entry(), question, match.cosine(), match.verbatim(), Optional.empty());
    }

    Optional<Found.Hit> of(
            LongTermEntry entry, String question, double cosine, boolean verbatim, Optional<String> shardOf) {
        Optional<LongTermEntry> counterpart = holdings.counterpart(entry);
        if (entry.standing() == LongTermEntry.Standing.CONTESTED && counterpart.isEmpty()) return Optional.empty();
        if (holdings.withdrawn().touches(entry)
                || counterpart.filter(holdings.withdrawn()::touches).isPresent()) return Optional.empty();
        if (OpenTasks.passesForDone(Question.of(question), entry.claim().text(), entry.heading()))
            return Optional.empty();
        return Optional.of(new Found.Hit(
                entry.sources().size() == 1 ? entry : EntryPlaces.asked(entry, Terms.searchable(question)),
                entry.confidence(),
                cosine,
                verbatim,
                shardOf,
                counterpart,
                List.of()));
    }
}
