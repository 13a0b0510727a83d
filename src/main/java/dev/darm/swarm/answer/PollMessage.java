package dev.darm.swarm.answer;

import dev.darm.actor.Bundles;
import dev.darm.swarm.genome.QuestionVector;
import java.util.List;

/** A message between a node that was asked and one whose agents it polls. The first numbers its questions. */
public sealed interface PollMessage {

    /** So many agents are to choose. */
    record Poll(long number, QuestionVector question, Slate slate, int seats) implements PollMessage {}

    /** The messages on several questions, to be taken in their order. */
    record Bundle(List<PollMessage> messages) implements PollMessage {
        public Bundle {
            messages = Bundles.checked(messages, Bundle.class);
        }
    }

    /** Their choices. */
    record Voices(long number, List<Voice> voices) implements PollMessage {}

    /** The choice of the agent with that id, as an index into the slate. */
    record Voice(long agent, int choice, double fitness) {}

    /** The user's word on the choice that became the answer. */
    record Judgement(long number, int answer, boolean good, String topic) implements PollMessage {

        /** Who disagreed with a bad answer may have been right, or wrong in another way. */
        private static final double MAY_BE_RIGHT = 1.0 / 3;

        /** For an agent that made that choice, 0 to 1. */
        double reward(int choice) {
            if (good) return choice == answer ? 1 : 0;
            return choice == answer ? 0 : MAY_BE_RIGHT;
        }
    }
}
