package dev.darm.agent.team;

import dev.darm.agent.Conclusion;
import dev.darm.agent.Course;
import dev.darm.codec.Hash;
import dev.darm.model.ModelTerms;
import dev.darm.model.TextModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trace of a run for an episodic buffer (DARM-ANN 6.0 §9.4): of each layer its vote and the reasoning of one agent, and the verdict of the gate. */
public final class TeamTrace {

    /** An agent keeps a thousand traces. Chosen. */
    private static final int LONGEST_REASONS = 600;

    private static final int LONGEST_ANSWER = 300;

    private TeamTrace() {}

    /**
     * The router has counted each model that gave the answer as good; it takes that back when the answer was wrong.
     *
     * @param taught whether the cache has learned the {@linkplain TeamResult#claim claim} of the answer
     */
    public static Conclusion of(Errand errand, TeamResult result, TextModel router, boolean taught) {
        boolean cached = result.stop() == TeamResult.Stop.CACHED;
        boolean inCache = cached || taught;
        String routed = TaskPieces.of(errand.task(), Integer.MAX_VALUE).question();
        List<Course.Stage> stages = new ArrayList<>();
        if (cached) stages.add(stage(Course.Kind.RRC, "hit"));
        List<String> models = new ArrayList<>();
        for (TeamResult.Stage layer : result.layers()) {
            List<Contribution> same = same(layer.answers().stream(), result);
            List<Contribution> joined = same(Stream.ofNullable(layer.synthesis()), result);
            Stream.concat(same.stream(), joined.stream()).forEach(one -> models.add(one.model()));
            stages.add(stage(Course.Kind.MODEL, words(layer, same.size())));
            Stream.of(Stream.ofNullable(layer.synthesis()), same.stream(), layer.answers().stream())
                    .flatMap(some -> some)
                    .findFirst()
                    .ifPresent(one -> stages.add(new Course.Stage(
                            Course.Kind.THOUGHT, thought(one), result.evidence().seen())));
        }
        List<Hash> cited = result.evidence().claimsAt(result.sources()).stream()
                .map(TeamTool.Held::id)
                .toList();
        stages.add(new Course.Stage(Course.Kind.GATE, words(result.verdict()) + "; " + result.why(), cited));
        TextModel asked = router.on(new ModelTerms(errand.difficulty(), Optional.empty()));
        return new Conclusion(
                // the cache has the whole task, and a thumb is to reach it by that
                new Course(
                        inCache ? errand.task() : routed,
                        stages,
                        Optional.of(result.verdict().belief())),
                inCache ? cited : result.answer().isEmpty() ? List.of() : List.of(Hash.of(result.answer())),
                inCache,
                !result.sources().isEmpty(),
                result.seconds(),
                () -> models.forEach(model -> asked.wasWrong(model, routed)));
    }

    /** One line, without signs that would steer a terminal. */
    private static String thought(Contribution one) {
        String reasons =
                one.reasons().isEmpty() ? "" : "“" + Critique.brief(one.reasons(), LONGEST_REASONS) + "”, and ";
        String answer = one.answer().isEmpty()
                ? "could not tell"
                : "answered “" + Critique.brief(one.answer(), LONGEST_ANSWER) + "”";
        return (one.by() + (reasons.isEmpty() ? " " : " wrote ") + reasons + answer)
                .replaceAll("(?U)[\\s\\p{Cntrl}]+", " ");
    }

    private static String words(TeamVerdict verdict) {
        return Course.verdict(verdict.stance(), verdict.belief())
                + (verdict.doubt().isEmpty() ? "" : ": " + verdict.doubt());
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

    private static Course.Stage stage(Course.Kind kind, String said) {
        return new Course.Stage(kind, said, List.of());
    }
}
