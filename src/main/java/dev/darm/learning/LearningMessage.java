package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.Example;
import java.util.List;
import java.util.Optional;

/** The requests of one node's {@link Learner} to another's, and their replies. A request may come twice, and is worked on once. */
public sealed interface LearningMessage {

    sealed interface Request extends LearningMessage {}

    sealed interface Reply extends LearningMessage {}

    /** Asks for a {@link Piece} of a file, from a byte on. */
    record Fetch(Hash file, int offset) implements Request {}

    /** @param size of the whole file */
    record Piece(int size, Octets bytes) implements Reply {}

    /** Asks a head to train on its share. */
    record Train(RoundPlan plan) implements Request {}

    /** @param plan its hash */
    record Trained(Hash plan, SignedUpdate update, Octets file) implements Reply {}

    /**
     * Asks a head to endorse a motion.
     *
     * @param plan of the round, where the adapter is new and trained here
     * @param heldOut the claims on which it is to gain
     */
    record Examine(Motion motion, Optional<RoundPlan> plan, List<Example> heldOut) implements Request {}

    record Endorsed(Endorsement endorsement) implements Reply {}

    /** Asks for the claims of answers that were called good there. */
    record ListApproved() implements Request {}

    record Approved(List<Hash> claims) implements Reply {}

    /** The request is being worked on; another reply will follow. */
    record AtWork() implements Reply {}

    record No(String why) implements Reply {}
}
