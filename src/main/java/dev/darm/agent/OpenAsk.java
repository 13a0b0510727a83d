package dev.darm.agent;

import akka.actor.typed.ActorRef;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Survey;
import dev.darm.model.TextModel;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A question on its way through an {@link Agent}, with the models as its terms allow them. */
record OpenAsk(
        String id,
        Course course,
        Optional<Survey> survey,
        MemoryFilter filter,
        Optional<TextModel> model,
        long startedNanos,
        ActorRef<Answer> replyTo) {

    /** As it is looked for: "yesterday" has its date. */
    String question() {
        return course.question();
    }

    OpenAsk after(UnaryOperator<Course> stage) {
        return new OpenAsk(id, stage.apply(course), survey, filter, model, startedNanos, replyTo);
    }

    OpenAsk withoutSurvey() {
        return new OpenAsk(id, course, Optional.empty(), filter, model, startedNanos, replyTo);
    }
}
