package dev.darm.memory.consolidation;

import dev.darm.codec.WireTypes;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.Edition;
import dev.darm.memory.longterm.EditionBallot;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.Marks;
import dev.darm.memory.longterm.Nomination;
import java.util.List;

/** The messages of consolidation between nodes. */
public final class ConsolidationWire implements WireTypes {

    @Override
    public int firstId() {
        return 300;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                Consolidator.Consider.class,
                Consolidator.CountBallot.class,
                Nomination.class,
                Disclosure.class,
                Ballot.class,
                LongTermMemory.FetchBodies.class,
                LongTermMemory.BodiesFetched.class,
                LongTermMemory.Contains.class,
                LongTermMemory.Contained.class,
                StatisticsLearner.Consider.class,
                StatisticsLearner.CountBallot.class,
                Edition.class,
                EditionBallot.class,
                LongTermMemory.FetchMarks.class,
                LongTermMemory.MarksFetched.class,
                Marks.class);
    }
}
