package dev.darm.agent;

import dev.darm.model.Prompt;
import dev.darm.model.TextModel;
import dev.darm.world.Stages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A way to have an answer written, as an {@link AnswerPolicy} chooses it.
 *
 * @param copies whether the model is told to copy the sentence of a source, and not to put it in its own words
 */
record Writing(boolean copies, TextModel model) {

    private static final String COPY = "Where one sentence of a source answers the question, copy it word for word. ";

    /** More would each get too few questions to be told apart. */
    private static final int MOST_MODELS = 8;

    static Writing chosen(AnswerPolicy policy, String answer, String question, TextModel all) {
        Map<String, Writing> ways = new LinkedHashMap<>();
        add(ways, "", all);
        List<String> names = all.names();
        if (names.size() > 1)
            names.stream().limit(MOST_MODELS).forEach(name -> add(ways, " by " + name, all.beginningWith(name)));
        return Objects.requireNonNull(ways.get(policy.writer(answer, question, List.copyOf(ways.keySet()))));
    }

    private static void add(Map<String, Writing> ways, String by, TextModel model) {
        ways.put("tell" + by, new Writing(false, model));
        ways.put("copy" + by, new Writing(true, model));
    }

    Prompt worded(Prompt usual) {
        return copies ? new Prompt(COPY + usual.system(), usual.text()) : usual;
    }

    /** Why a model gave nothing, for people: no name of a class. */
    static String whyNot(@Nullable Throwable failure) {
        return failure != null && Stages.cause(failure) instanceof TimeoutException
                ? "it did not answer in time"
                : Stages.words(failure);
    }

    /** In words what came of giving {@code sources} to a model; without a verdict, {@code whyNot}. */
    static String outcome(ModelInference.@Nullable Verdict verdict, Sources sources, String whyNot) {
        int given = sources.claims().size();
        return switch (verdict) {
            case null -> "no answer: " + whyNot;
            case ModelInference.Unknown _ -> "found no answer in " + given + " claims";
            case ModelInference.Refused _ -> "wrote what its claims do not bear out";
            case ModelInference.Accepted accepted ->
                "answered from " + accepted.cited().size() + " of " + given + " claims";
        };
    }
}
