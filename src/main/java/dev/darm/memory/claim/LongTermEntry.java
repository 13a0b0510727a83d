package dev.darm.memory.claim;

import dev.darm.codec.Hash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A claim in long-term memory, as a node holds it: what the block commits to, and the body beside the chain.
 *
 * @param commitment the salted hash that stands in the block (its key in the chain)
 * @param claim the claim itself
 * @param sources where it was read, at least one, in the order of {@link Mention#foremostFirst}
 * @param headings above each of the sources
 * @param confidence consolidated confidence of the YES voters, 0 to 1
 * @param salience at nomination, 0 to 1
 * @param height the block that promoted it
 * @param standing whether it is held, contested, withdrawn by its source, superseded, or quarantined
 * @param promotedAt the block's time
 * @param supersededBy the commitment of the entry that won against this one; empty but for a superseded one
 * @param rivals the commitments of the entries on the other side of its open contests; empty but for a contested one
 * @param votes heads that said YES, in the vote with the most of them
 * @param turns the times at which long-term memory began and ceased to say it, by turns
 */
public record LongTermEntry(
        Hash commitment,
        Claim claim,
        List<SourceRef> sources,
        List<String> headings,
        double confidence,
        double salience,
        long height,
        Standing standing,
        Instant promotedAt,
        Optional<Hash> supersededBy,
        List<Hash> rivals,
        int votes,
        List<Instant> turns) {

    /** The state of an entry in long-term memory; nothing is ever deleted. */
    public enum Standing {
        /** Agreed on, and nothing speaks against it. */
        HELD,
        /** A grounded claim that contradicts it was agreed on too; both stay until evidence decides. */
        CONTESTED,
        /** No source says it any longer. */
        WITHDRAWN,
        /** A contradicting claim won. */
        SUPERSEDED,
        /** Agreed on, but it failed the last stages of the validity suite at commit: it is no answer, and weighs nothing. */
        QUARANTINED;

        /** Whether long-term memory still says it. */
        public boolean holds() {
            return this == HELD || this == CONTESTED;
        }

        /** Whether the heads have decided against it. */
        public boolean isDisbelieved() {
            return this == SUPERSEDED || this == QUARANTINED;
        }
    }

    public LongTermEntry {
        sources = List.copyOf(sources);
        headings = List.copyOf(headings);
        rivals = List.copyOf(rivals);
        turns = List.copyOf(turns);
        if (headings.size() != sources.size())
            throw new IllegalArgumentException(sources.size() + " sources have " + headings.size() + " headings");
    }

    /** An entry with one heading for all sources, which nothing superseded, and of which nobody asks who voted for it. */
    public LongTermEntry(
            Hash commitment,
            Claim claim,
            List<SourceRef> sources,
            String heading,
            double confidence,
            double salience,
            long height,
            Standing standing,
            Instant promotedAt) {
        this(
                commitment,
                claim,
                sources,
                Collections.nCopies(sources.size(), heading),
                confidence,
                salience,
                height,
                standing,
                promotedAt,
                Optional.empty(),
                List.of(),
                0,
                standing.holds() ? List.of(promotedAt) : List.of());
    }

    /** The headings above its first source, which has the latest date. */
    public String heading() {
        return headings.getFirst();
    }

    public List<Mention> mentions() {
        return Mention.all(sources, headings);
    }

    /** Whether long-term memory said it at {@code time}. */
    public boolean heldAt(Instant time) {
        return turns.stream().filter(turn -> !turn.isAfter(time)).count() % 2 == 1;
    }

    /** The same with a turn at {@code time}, where its standing has become another than its turns tell; no turn lies before an earlier one. */
    public LongTermEntry turnedAt(Instant time) {
        if (standing.holds() == (turns.size() % 2 == 1)) return this;
        List<Instant> more = new ArrayList<>(turns);
        more.add(turns.isEmpty() || time.isAfter(turns.getLast()) ? time : turns.getLast());
        return with(standing, supersededBy, rivals, more);
    }

    public LongTermEntry withStanding(Standing next) {
        return with(next, Optional.empty(), List.of(), turns);
    }

    /** The same, lost against {@code winner}. */
    public LongTermEntry superseded(Hash winner) {
        return with(Standing.SUPERSEDED, Optional.of(winner), List.of(), turns);
    }

    /** The same in open contests with the entries {@code others}. */
    public LongTermEntry contestedBy(List<Hash> others) {
        return with(Standing.CONTESTED, Optional.empty(), others, turns);
    }

    private LongTermEntry with(Standing next, Optional<Hash> winner, List<Hash> others, List<Instant> times) {
        return new LongTermEntry(
                commitment,
                claim,
                sources,
                headings,
                confidence,
                salience,
                height,
                next,
                promotedAt,
                winner,
                others,
                votes,
                times);
    }

    /** The same, said at these places and no others. */
    public LongTermEntry saidAt(Collection<Mention> places) {
        return inOrder(Mention.foremostFirst(places));
    }

    private LongTermEntry inOrder(List<Mention> places) {
        return with(Mention.sources(places), Mention.headings(places), confidence, salience, votes);
    }

    /** The same with the source at {@code place}, from 0, before the others. */
    public LongTermEntry ledBy(int place) {
        List<Mention> all = new ArrayList<>(mentions());
        all.addFirst(all.remove(place));
        return inOrder(all);
    }

    /** The same with no less confidence, salience and votes than these. */
    public LongTermEntry atLeast(double otherConfidence, double otherSalience, int otherVotes) {
        return with(
                sources,
                headings,
                Math.max(confidence, otherConfidence),
                Math.max(salience, otherSalience),
                Math.max(votes, otherVotes));
    }

    private LongTermEntry with(List<SourceRef> from, List<String> under, double sure, double worth, int yes) {
        return new LongTermEntry(
                commitment,
                claim,
                from,
                under,
                sure,
                worth,
                height,
                standing,
                promotedAt,
                supersededBy,
                rivals,
                yes,
                turns);
    }
}
