package dev.darm.learning;

import dev.darm.codec.WireTypes;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.Example;
import java.util.List;

/** The messages by which nodes learn adapters; ids from 1200. Append only. */
public final class LearningWire implements WireTypes {

    @Override
    public int firstId() {
        return 1200;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                Learner.FromPeer.class,
                LearningMessage.Fetch.class,
                LearningMessage.Piece.class,
                LearningMessage.Train.class,
                LearningMessage.Trained.class,
                LearningMessage.Examine.class,
                LearningMessage.Endorsed.class,
                LearningMessage.ListApproved.class,
                LearningMessage.Approved.class,
                LearningMessage.AtWork.class,
                LearningMessage.No.class,
                RoundPlan.class,
                SignedUpdate.class,
                Motion.class,
                Example.class,
                Endorsement.class);
    }
}
