package dev.darm.memory.recall;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The part of memory that a search is limited to; a field that is empty limits nothing.
 *
 * @param source a document, a folder or an agent, of which at least one source of a claim must be
 * @param project on which an agent worked that told the claim
 * @param tier that holds the claim
 * @param standing of the claim in long-term memory; short-term memory has only {@link Standing#QUARANTINED} ones, and those without a standing
 * @param since the time from which on the claim must have been agreed on, or, in short-term memory, first heard of
 * @param past the time for which memory is asked, where that is not now: what was withdrawn or superseded since counts, and what came later does not
 * @param asker for whom one asks: what agents told only for another project or user does not count
 */
public record MemoryFilter(
        Optional<SourceScope> source,
        Optional<String> project,
        Optional<Tier> tier,
        Optional<Standing> standing,
        Optional<Instant> since,
        Optional<PointInTime> past,
        Optional<Asker> asker) {

    /** All of memory. */
    public static final MemoryFilter NONE = of(Optional.empty());

    /** All that {@code asker} sees. */
    public static MemoryFilter of(Optional<Asker> asker) {
        return of(Optional.empty(), asker);
    }

    /** All that {@code asker} sees of {@code source}. */
    public static MemoryFilter of(Optional<SourceScope> source, Optional<Asker> asker) {
        return new MemoryFilter(
                source,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                asker);
    }

    /** Whether it leaves out no more than what was told for other projects and users: that is mostly little, and need not be known before a search. */
    boolean looksEverywhere() {
        return new MemoryFilter(source, project, tier, standing, since, past, Optional.empty()).equals(NONE);
    }

    public boolean admits(LongTermEntry entry) {
        return admits(Tier.LTM, entry.sources(), Optional.of(entry.standing()), Optional.of(entry.promotedAt()));
    }

    /** Whether a claim passes of which this is known. Where its time is not, it does not count. */
    public boolean admits(
            Tier of, Collection<SourceRef> sources, Optional<Standing> standingOf, Optional<Instant> time) {
        return tier.map(of::equals).orElse(true)
                && (standing.isEmpty() || standing.equals(standingOf))
                && (since.isEmpty() || time.isEmpty() || !time.get().isBefore(since.get()))
                && sources.stream().anyMatch(one -> admits(one.uri()));
    }

    /** Whether what the source {@code uri} says may pass. */
    public boolean admits(String uri) {
        return source.map(scope -> scope.covers(uri)).orElse(true)
                && (project.isEmpty()
                        || AgentSource.of(uri).map(AgentSource::project).equals(project))
                && isSeen(uri);
    }

    /** Whether one of {@code sources} is no word that an agent told for another project or user. */
    boolean isSeen(Collection<SourceRef> sources) {
        return asker.isEmpty() || sources.stream().anyMatch(one -> isSeen(one.uri()));
    }

    /** {@code entry} as it was at the time that is asked for, and as the asker sees it. */
    LongTermEntry seen(LongTermEntry entry) {
        return ofTheAsker(past.map(then -> then.seen(entry)).orElse(entry));
    }

    /** {@code entry} without the sources that the asker does not see; as it is where none would be left, as of the other side of a contest. */
    public LongTermEntry ofTheAsker(LongTermEntry entry) {
        if (asker.isEmpty() || entry.sources().size() == 1) return entry;
        List<Mention> seen = entry.mentions().stream()
                .filter(mention -> isSeen(mention.source().uri()))
                .toList();
        return seen.isEmpty() || seen.size() == entry.sources().size() ? entry : entry.saidAt(seen);
    }

    private boolean isSeen(String uri) {
        return asker.map(one -> one.sees(uri)).orElse(true);
    }
}
