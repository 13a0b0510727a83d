package dev.darm.agent.team;

import dev.darm.model.ModelTerms;
import dev.darm.model.TextModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The latest answers of a node's teams, for a thumb on one: the router has counted each model that gave it as good, and takes that back. Safe for threads. */
public final class TeamAnswers {

    private static final int REMEMBERED = 1_024;

    /** @param models once for each agent that gave the answer; none once it has been judged */
    private record Given(String question, double difficulty, List<String> models) {}

    private final TextModel router;
    private final SequencedMap<String, Given> given = new LinkedHashMap<>();

    public TeamAnswers(TextModel router) {
        this.router = router;
    }

    /** Takes note of {@code result}, and returns it. */
    public TeamResult given(String id, Errand errand, TeamResult result) {
        List<String> side = AnswerQuality.side(result.answer());
        List<String> models = result.layers().stream()
                .flatMap(layer -> Stream.concat(layer.answers().stream(), Stream.ofNullable(layer.synthesis())))
                .filter(one -> !one.answer().isEmpty()
                        && AnswerQuality.side(one.answer()).equals(side))
                .map(Contribution::model)
                .toList();
        Given answer =
                new Given(TaskPieces.of(errand.task(), Integer.MAX_VALUE).question(), errand.difficulty(), models);
        synchronized (this) {
            given.put(id, answer);
            if (given.size() > REMEMBERED) given.pollFirstEntry();
        }
        return result;
    }

    /**
     * Whether there is such an answer. Of its thumbs the first counts.
     *
     * @param binding whether the router may learn from it
     */
    public boolean heed(String id, boolean good, boolean binding) {
        Given answer;
        synchronized (this) {
            answer = given.get(id);
            if (answer == null) return false;
            if (!binding) return true;
            given.put(id, new Given("", 0, List.of()));
        }
        if (!good)
            for (String model : answer.models)
                router.on(new ModelTerms(answer.difficulty, Optional.empty())).wasWrong(model, answer.question);
        return true;
    }
}
