package dev.darm.learning;

import com.typesafe.config.Config;
import dev.darm.learning.train.Averaging;
import dev.darm.learning.train.LocalTraining;
import dev.darm.settings.Checked;
import java.time.Duration;

/**
 * The keys {@code darm.learning.*}; {@code reference.conf} has the unit, the range and the reason of each.
 *
 * @param examples the most fresh ones of a round
 * @param mostForgotten nats a byte by which an adapter may be worse on what was learned before
 * @param mostFileBytes of an adapter or a base
 * @param patience for a trainer or a head that says it is at work
 * @param ownProcess whether it trains in a process beside the node's, where the world has one
 */
public record LearningSettings(
        Averaging averaging,
        int steps,
        double learningRate,
        int examples,
        double mostForgotten,
        int mostFileBytes,
        Duration patience,
        boolean ownProcess) {

    public static LearningSettings of(Config darm) {
        Checked learning = Checked.section(darm, "learning");
        return new LearningSettings(
                new Averaging(learning.choice("averaging", Averaging.Rule.class), learning.number("clip", 0.001, 1000)),
                learning.integer("steps", 1, LocalTraining.Hyperparameters.MOST_STEPS),
                learning.number("learning-rate", 1e-6, 1),
                learning.integer("examples", 8, RoundPlan.MOST_EXAMPLES),
                learning.number("most-forgotten", 0, 10),
                learning.size("max-file-size", 1 << 20, 1 << 30),
                learning.duration("patience", Duration.ofMinutes(1), Duration.ofDays(1)),
                learning.flag("own-process"));
    }
}
