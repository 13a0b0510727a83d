package dev.darm.agent.team;

import dev.darm.agent.Conclusion;
import dev.darm.agent.Course;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.model.ModelTerms;
import dev.darm.model.TextModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trace of a run for an episodic buffer (DARM-ANN 6.0 §9.4). It has none of the agents' words, which may quote what is forgotten later. */
public final class TeamTrace {

    private TeamTrace() {}

    /** The router has counted each model that gave the answer as good; it takes that back when the answer was wrong. */
    public static Conclusion of(Errand errand, TeamResult result, TextModel router) {
        boolean cached = result.stop() == TeamResult.Stop.CACHED;
        // the cache was asked the whole task, and a thumb is to reach it by that
        String question = cached
                ? errand.task()
                : TaskPieces.of(errand.task(), Integer.MAX_VALUE).question();
        List<Course.Stage> stages = new ArrayList<>();
        if (cached) stages.add(stage(Course.Kind.RRC, "hit"));
        double agreed = cached ? 1 : 0;
        List<String> models = new ArrayList<>();
        for (TeamResult.Stage layer : result.layers()) {
            List<Contribution> same = same(layer.answers().stream(), result);
            List<Contribution> joined = same(Stream.ofNullable(layer.synthesis()), result);
            Stream.concat(same.stream(), joined.stream()).forEach(one -> models.add(one.model()));
            int voices = layer.agents() + (layer.synthesis() == null ? 0 : 1);
            int backing = layer.behind(result.answer()).size() + joined.size();
            if (!result.answer().isEmpty() && backing > 0) agreed = (double) backing / voices;
            stages.add(stage(Course.Kind.MODEL, words(layer, same.size())));
        }
        // answers on the pieces of a task stand side by side, and each has its one voice
        if (agreed == 0 && !result.answer().isEmpty())
            agreed = 1.0 / result.layers().getFirst().agents();
        stages.add(stage(Course.Kind.GATE, stance(result).name().toLowerCase(Locale.ROOT) + "; " + result.why()));
        TextModel asked = router.on(new ModelTerms(errand.difficulty(), Optional.empty()));
        return new Conclusion(
                new Course(question, stages, Optional.of(new Skepticism.Belief(agreed, 1 - agreed))),
                result.answer().isEmpty()
                        ? List.of()
                        : List.of(cached ? Claim.of(result.answer()).id() : Hash.of(result.answer())),
                !result.sources().isEmpty(),
                result.seconds(),
                () -> models.forEach(model -> asked.wasWrong(model, question)));
    }

    private static List<Contribution> same(Stream<Contribution> all, TeamResult result) {
        List<String> side = AnswerQuality.side(result.answer());
        return all.filter(one -> !one.answer().isEmpty()
                        && AnswerQuality.side(one.answer()).equals(side))
                .toList();
    }

    private static String words(TeamResult.Stage layer, int same) {
        return "%s: %d of %d agents answered, %d as the team did%s"
                .formatted(
                        layer.name(),
                        layer.answers().size(),
                        layer.agents(),
                        same,
                        layer.answers().isEmpty()
                                ? ""
                                : layer.answers().stream()
                                        .map(Contribution::model)
                                        .distinct()
                                        .collect(Collectors.joining(", ", " (", ")")));
    }

    private static Skepticism.Stance stance(TeamResult result) {
        if (result.answer().isEmpty()) return Skepticism.Stance.ABSTAIN;
        return result.doubtful() ? Skepticism.Stance.FLAG : Skepticism.Stance.COMMIT;
    }

    private static Course.Stage stage(Course.Kind kind, String said) {
        return new Course.Stage(kind, said, List.of());
    }
}
