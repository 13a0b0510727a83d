package dev.darm.agent.team;

import dev.darm.model.Attempt;
import dev.darm.model.Completion;
import dev.darm.model.Cost;
import dev.darm.model.ModelEntry;
import dev.darm.model.ModelFailed;
import dev.darm.model.ModelRequest;
import dev.darm.model.Outcome;
import dev.darm.model.Prompt;
import dev.darm.model.Purse;
import dev.darm.model.Rehearsal;
import dev.darm.model.Router;
import dev.darm.model.RouterCore;
import dev.darm.model.RoutingCurve;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Teaches the router which model answers what: every model of the fleet does the same tasks, whose right answers are known (DARM-ANN 3.0 §5.5). Daily use cannot teach
 * that, for it asks one model, and no gate sees an answer that is plausible and wrong.
 */
public final class RouterTeaching {

    private static final TeamRole PUPIL = TeamRole.of("pupil", "an assistant", "");

    /** A model that gives no reply so often in a row is asked no further. */
    private static final int MOST_SILENT = 3;

    private static final int TOLD_EVERY = 10;

    /**
     * The work of one model.
     *
     * @param tasks that it replied to
     * @param right of these
     * @param trouble why it was asked no further; empty where it was asked to the end
     */
    public record Marks(String model, int tasks, int right, Cost cost, String trouble) {}

    /**
     * The end of a teaching.
     *
     * @param models the smallest first
     * @param halted why it ended early; empty when it did not
     * @param curve absent where the tasks were too few
     * @param misrouted at the point of the curve that was chosen; absent likewise
     */
    public record Report(
            List<Marks> models,
            Cost cost,
            String halted,
            RoutingCurve.@Nullable View curve,
            Rehearsal.@Nullable Misrouting misrouted) {}

    private static final class Pupil {
        final ModelEntry model;
        int tasks;
        int right;
        int silent;
        Cost cost = Cost.NONE;
        String trouble = "";

        Pupil(ModelEntry model) {
            this.model = model;
        }

        boolean isAsked() {
            return trouble.isEmpty();
        }
    }

    private final Workshop workshop;
    private final Examination examination;
    private final Consumer<String> progress;
    private final List<Pupil> pupils;
    private final Rehearsal rehearsal;
    private int done;

    /** @param examination has the budget of all calls together */
    public RouterTeaching(Examination examination, Consumer<String> progress) {
        this.workshop = examination.workshop();
        this.examination = examination;
        this.progress = progress;
        this.rehearsal = workshop.router().rehearsal();
        this.pupils = workshop.router().known().stream()
                .map(RouterCore.Known::model)
                .map(Pupil::new)
                .toList();
    }

    /**
     * To be called once. All nodes get what was learned, also where it ends early.
     *
     * @param tasks each with its answer
     */
    public CompletionStage<Report> teach(List<TeamTask> tasks) {
        // the router goes by the latest outcomes most, and files are sorted by their subject
        List<TeamTask> mixed = new ArrayList<>(tasks);
        Collections.shuffle(mixed, workshop.world().random("teaching"));
        return Examination.inTurn(
                        mixed,
                        task -> teach(task).thenRun(() -> {
                            if (++done % TOLD_EVERY == 0)
                                progress.accept("%d of %d tasks".formatted(done, tasks.size()));
                        }))
                .handle((all, failure) -> failure == null ? "" : Examination.halted(failure))
                .thenCompose(halted -> share().handle((shared, failure) -> {
                    if (failure != null)
                        progress.accept(
                                "other nodes do not get it, nor this one after a start: " + Stages.words(failure));
                    return report(halted);
                }));
    }

    private CompletionStage<?> teach(TeamTask task) {
        WorkingMemory memory = new WorkingMemory(PUPIL, task.task(), List.of(), 0);
        Prompt prompt = memory.prompt(Collections.emptySortedMap(), 0);
        Map<String, Attempt> attempts = new HashMap<>();
        return Examination.inTurn(
                        pupils,
                        pupil -> ask(pupil, prompt, (said, purse) -> {
                            String answer = said.text().isEmpty()
                                    ? ""
                                    : memory.contribution(said).answer();
                            Outcome outcome = task.outcome(answer);
                            if (outcome == Outcome.WRONG && !pupil.model.isSureOf(said)) outcome = Outcome.REFUSED;
                            pupil.tasks++;
                            if (outcome == Outcome.GOOD) pupil.right++;
                            workshop.router().learn(said.model(), task.question(), ModelRequest.USUAL, outcome);
                            attempts.put(
                                    said.model(),
                                    new Attempt(
                                            outcome, AnswerQuality.side(answer), said, purse.passed(), purse.spent()));
                        }))
                .thenRun(() -> rehearsal.add(prompt, task.question(), attempts));
    }

    /** @param replied is told the reply, which has no text where it was cut off, and who paid; it is told nothing where the server did not answer */
    private CompletionStage<?> ask(Pupil pupil, Prompt prompt, BiConsumer<Completion, Purse> replied) {
        if (examination.isCancelled()) throw new Examination.Halt(Cancellation.WHY);
        examination.requirePower();
        if (pupil.isAsked() && !workshop.router().affords(pupil.model)) stop(pupil, RouterCore.Hindrance.BATTERY.words);
        if (!pupil.isAsked()) return CompletableFuture.completedStage(false);
        Purse purse = examination.purse();
        return workshop.router()
                .ask(pupil.model, prompt, workshop.settings().answerTokens(), purse)
                .handle((reply, failure) -> {
                    examination.settle(purse);
                    pupil.cost = pupil.cost.plus(purse.spent());
                    if (reply != null || hasReplied(pupil, ModelFailed.in(failure))) {
                        pupil.silent = 0;
                        replied.accept(reply != null ? reply : new Completion("", pupil.model.name(), 0, 0), purse);
                    }
                    return pupil.isAsked() ? pupil.silent : 0;
                })
                .thenCompose(examination::pause);
    }

    private CompletionStage<?> share() {
        Router router = workshop.router();
        return router.share()
                .thenCompose(done -> rehearsal.curve().isEmpty()
                        ? CompletableFuture.completedStage(false)
                        : router.goBy(rehearsal.curve().orElseThrow()).thenApply(any -> true));
    }

    private boolean hasReplied(Pupil pupil, ModelFailed failed) {
        if (failed.limit().isPresent()) throw new Examination.Halt(Stages.words(failed));
        if (failed.kind() == ModelFailed.Kind.EMPTY) return true;
        if (failed.kind() != ModelFailed.Kind.TOO_LONG && ++pupil.silent == MOST_SILENT)
            stop(pupil, Stages.words(failed));
        return false;
    }

    private void stop(Pupil pupil, String why) {
        pupil.trouble = why;
        progress.accept(pupil.model.name() + " is asked no further: " + why);
        if (pupils.stream().noneMatch(Pupil::isAsked)) throw new Examination.Halt(Examination.NO_MODEL + why);
    }

    private Report report(String halted) {
        return new Report(
                pupils.stream()
                        .map(one -> new Marks(one.model.name(), one.tasks, one.right, one.cost, one.trouble))
                        .toList(),
                examination.spent(),
                halted,
                rehearsal.curve().flatMap(any -> workshop.router().curve()).orElse(null),
                rehearsal.misrouting().orElse(null));
    }
}
