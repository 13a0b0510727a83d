package dev.darm.agent;

import dev.darm.memory.recall.Found;
import java.time.LocalDate;

/** The choice among what was {@code found} for a question, without a model and without steps: {@code direct}, among those of the time that is asked for. */
record Choice(Found.Context found, TimeOfQuestion timely, Extraction.Outcome direct) {

    /** @param caution how likely an answer must be right, 0 to 1 */
    static Choice of(String question, Found.Context found, LocalDate today, double caution) {
        TimeOfQuestion timely = TimeOfQuestion.of(question, found, today);
        return new Choice(found, timely, Extraction.of(timely.question(), timely.found(), caution));
    }

    /** Whether it is a {@link LiteralAnswer}. */
    boolean isLiteral() {
        return LiteralAnswer.is(direct, timely.question(), timely.found());
    }
}
