package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A temporal conflict (DARM-ANN 6.0 §8.3): a challenge that a quorum agreed on, against the entries that it names.
 *
 * @param challenge commitment of the challenge, which is also the challenger's side
 * @param salt of the challenge, by which evidence is blinded in this contest; empty while its body is not here
 * @param challenger id of the claim that challenges; empty likewise
 * @param targets commitments of the challenged entries, the old side
 * @param openedAt time of the block with the challenge
 * @param dueAt from which block time on it is decided by the votes that there are, unless it is {@link Outcome#TIED} then
 * @param old what was voted for the old side
 * @param fresh what was voted for the challenger
 * @param named passages that votes of this contest have named, and sources that have had their vote, blinded
 * @param outcome how it stands
 */
public record Contest(
        Hash challenge,
        Optional<Hash> salt,
        Optional<Hash> challenger,
        List<Hash> targets,
        Instant openedAt,
        Instant dueAt,
        Side old,
        Side fresh,
        SortedSet<Hash> named,
        Outcome outcome) {

    /** Evidence-votes for one side. */
    public record Side(int votes, long scores) {

        static final Side NONE = new Side(0, 0);

        Side with(int score) {
            return new Side(votes + 1, scores + score);
        }
    }

    /** How a contest stands. */
    public enum Outcome {
        /** Evidence may still decide it. */
        OPEN,
        /** Its time is over, and as many agents say one side as the other: both stay contested until more is said for one, or one goes. */
        TIED,
        /** The old side had more scores, or kept a tie: the challenger is superseded. */
        KEPT,
        /** The challenger had more, or won a tie: what it challenged is superseded. */
        REPLACED,
        /** One side no longer stood, so there was nothing left to decide. */
        MOOT
    }

    boolean open() {
        return outcome == Outcome.OPEN || outcome == Outcome.TIED;
    }

    Contest with(Outcome next) {
        return new Contest(challenge, salt, challenger, targets, openedAt, dueAt, old, fresh, named, next);
    }

    Contest tallied(Side forOld, Side forFresh, SortedSet<Hash> nowNamed) {
        return new Contest(challenge, salt, challenger, targets, openedAt, dueAt, forOld, forFresh, nowNamed, outcome);
    }

    /** Whether a block of this {@code time} would end the wait for evidence. */
    public boolean isDue(Instant time) {
        return outcome == Outcome.OPEN && !dueAt.isAfter(time);
    }

    /** Whether {@code side} is the commitment of one of the two sides. */
    public boolean has(Hash side) {
        return challenge.equals(side) || targets.contains(side);
    }

    /** Those of {@code sources} whose passages no vote of this contest has named; none while its salt is unknown. */
    public List<SourceRef> notNamed(List<SourceRef> sources) {
        return salt.map(key -> sources.stream()
                        .filter(source ->
                                !named.contains(FetchedPassage.of(key, source).passage()))
                        .toList())
                .orElse(List.of());
    }

    /** The commitments of the challenge and of its targets. */
    public List<Hash> sides() {
        return Stream.concat(Stream.of(challenge), targets.stream()).toList();
    }
}
