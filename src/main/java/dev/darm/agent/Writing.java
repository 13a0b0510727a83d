package dev.darm.agent;

import dev.darm.model.Prompt;
import dev.darm.model.TextModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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
}
