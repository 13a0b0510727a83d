package dev.darm.agent.team;

import dev.darm.codec.Hash;
import dev.darm.model.Cost;
import dev.darm.model.RecordBook;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Textual backpropagation (DARM-ANN 3.0 §5.2). In each round the team does a batch of tasks. From its worst answer a critic goes back through the layers, the last first,
 * and changes the role that wrote what was wrong; what it wishes of the layers that its own reads goes to their critic. The changed team becomes a version only when it gains on the
 * <em>held-out</em> tasks, which no critic sees. The <em>test</em> tasks are seen by nothing but the control at the end.
 */
public final class TeamTraining {

    /** A version that does so much worse than when it was made is in decline. Chosen. */
    private static final double DECLINE = 0.1;

    private static final int LONGEST_CHANGE = 4_000;

    /**
     * The end of a training.
     *
     * @param version that counts now
     * @param judge where the qualities come from
     * @param qualities on the held-out tasks: before the first round, and after each
     * @param warnings of oscillation, decline, and answers of the critic that were refused
     * @param halted why it ended early; empty when it did not
     * @param control on the test tasks; absent when it ended early
     */
    public record Report(
            int version,
            String judge,
            List<Double> qualities,
            List<String> warnings,
            String halted,
            Cost cost,
            @Nullable TeamControl control) {}

    private final RecordBook book;
    private final Examination examination;
    private final Workshop workshop;
    private final TeamSettings.Training rules;
    private final SignalIndex signals;
    private final Consumer<String> progress;
    private final List<TeamTask> lessons;
    private final List<TeamTask> heldOut;
    private final List<TeamTask> test;
    private final String heldOutName;
    private final String judge;

    private final List<Double> qualities = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** The latest mark of each lesson. */
    private final Map<TeamTask, Examination.Mark> learned = new LinkedHashMap<>();

    private TeamHistory history;
    private Team team;

    /** Of {@link #team} on the held-out tasks. */
    private List<Examination.Mark> marks = List.of();

    /**
     * @param history with at least one version
     * @param tasks that {@link #suffice}
     */
    public TeamTraining(
            TeamHistory history,
            List<TeamTask> tasks,
            RecordBook book,
            Examination examination,
            Consumer<String> progress) {
        if (!suffice(tasks)) throw new IllegalArgumentException("training takes tasks of all three parts");
        this.history = history;
        this.team = history.current().orElseThrow().team();
        this.book = book;
        this.examination = examination;
        this.workshop = examination.workshop();
        this.rules = workshop.settings().training();
        this.signals = new SignalIndex(new TextMeanings(workshop.sentences()));
        this.progress = progress;
        this.lessons = Part.LESSON.of(tasks);
        this.heldOut = Part.HELD_OUT.of(tasks);
        this.test = Part.TEST.of(tasks);
        this.heldOutName = Hash.of(heldOut.stream()
                        .sorted(Comparator.comparing(TeamTask::task))
                        .toList()
                        .toString())
                .hex();
        this.judge = tasks.stream()
                .map(task -> task.answer().isEmpty() ? "a verifier" : "the right answers")
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }

    /** The thirds of the tasks. Each task has its third by its words, so none that a critic has seen is held out when the file has changed. */
    enum Part {
        LESSON,
        HELD_OUT,
        TEST;

        List<TeamTask> of(List<TeamTask> tasks) {
            return tasks.stream()
                    .filter(task -> values()[Math.floorMod(Hash.of(task.task()).prefix(), values().length)] == this)
                    .toList();
        }
    }

    /** Whether each third has a task; of twenty it nearly always has. */
    public static boolean suffice(List<TeamTask> tasks) {
        return Stream.of(Part.values()).noneMatch(part -> part.of(tasks).isEmpty());
    }

    /** Those of {@code tasks} on which {@code version} can be judged: of a trained one only the third that no training learns from or chooses by. */
    public static List<TeamTask> unseen(TeamHistory.Version version, List<TeamTask> tasks, Consumer<String> progress) {
        if (version.tasks().isEmpty()) return tasks;
        List<TeamTask> test = Part.TEST.of(tasks);
        progress.accept("version %d was trained, so only the %d tasks count that no training sees"
                .formatted(version.number(), test.size()));
        return test;
    }

    /** To be called once. */
    public CompletionStage<Report> train(int rounds) {
        TeamHistory.Version first = history.current().orElseThrow();
        return begin().thenCompose(begun -> rounds(rounds))
                .thenCompose(done -> TeamControl.of(team, test, examination, progress))
                .thenCompose(control -> control.publish(book, team, why -> warn("%s", why)))
                .thenCompose(control -> beside(first, control).thenApply(done -> control))
                .handle((control, failure) -> teachRouter()
                        .thenApply(taught -> new Report(
                                history.current().orElseThrow().number(),
                                judge,
                                qualities,
                                warnings,
                                failure == null ? "" : Examination.halted(failure),
                                examination.spent(),
                                control)))
                .thenCompose(report -> report);
    }

    /** A gain on the held-out tasks may be luck, for every change was chosen by them; one on the test tasks is not chosen. */
    private CompletionStage<?> beside(TeamHistory.Version first, TeamControl last) {
        if (first.team().equals(team)) return CompletableFuture.completedStage(false);
        if (last.tasks() < test.size()) {
            warn("version %d was not tried on the test tasks, for not all of them were done", first.number());
            return CompletableFuture.completedStage(false);
        }
        return examination.of(first.team(), test).handle((before, failure) -> {
            if (failure != null)
                warn("version %d was not tried on the test tasks: %s", first.number(), Examination.halted(failure));
            else if (last.team() > Examination.mean(before))
                tell(
                        "on the test tasks %.2f instead of the %.2f of version %d",
                        last.team(), Examination.mean(before), first.number());
            else
                warn(
                        "no gain on the test tasks: %.2f, and %.2f before; `./darm team rollback %s %d` goes back",
                        last.team(), Examination.mean(before), team.name(), first.number());
            return true;
        });
    }

    private CompletionStage<?> teachRouter() {
        learned.values().forEach(examination::teachRouter);
        return workshop.router().share().handle((done, failure) -> {
            if (failure != null) warn("what the router has learned stays on this node: %s", Stages.words(failure));
            return true;
        });
    }

    /** Measures the team as it is; once, before any round. */
    CompletionStage<Void> begin() {
        return examination.of(team, heldOut).thenAccept(this::begin);
    }

    CompletionStage<Void> rounds(int rounds) {
        return Examination.inTurn(Collections.nCopies(rounds, true), any -> round());
    }

    TeamHistory history() {
        return history;
    }

    /** Whether the critic has wished for a team that was there, or was tried, before, or a layer came back that had gone. */
    boolean hasOscillated() {
        return warnings.stream().anyMatch(warning -> warning.startsWith("oscillation"));
    }

    private void begin(List<Examination.Mark> first) {
        marks = first;
        qualities.add(quality());
        tell("quality %.2f on %d held-out tasks", quality(), heldOut.size());
        TeamHistory.Version now = history.current().orElseThrow();
        if (now.tasks().equals(heldOutName) && now.quality().orElse(0) - quality() > DECLINE)
            warn(
                    "decline: version %d had %.2f on these tasks and has %.2f now; a model or memory has changed",
                    now.number(), now.quality().orElse(0), quality());
    }

    private double quality() {
        return Examination.mean(marks);
    }

    private CompletionStage<?> round() {
        examination.requirePower();
        int number = history.signals().size();
        int size = Math.min(rules.batch(), lessons.size());
        List<TeamTask> batch = IntStream.range(0, size)
                .mapToObj(at -> lessons.get((number * size + at) % lessons.size()))
                .toList();
        int edit = (int) (rules.edit() / (1 + rules.decay() * number));
        tell("round %d: %d tasks, and %d characters may change", number + 1, size, edit);
        return examination
                .of(team, batch)
                .thenCompose(done -> {
                    done.forEach(mark -> learned.put(mark.task(), mark));
                    return learnFrom(
                            Collections.min(done, Comparator.comparingDouble(Examination.Mark::quality)), edit);
                })
                .thenCompose(signal -> reshape()
                        .thenCompose(spawned -> history.with(
                                book,
                                new TeamHistory.Signal(
                                        signal.task(), signal.change(), signal.state(), signal.kept(), spawned))))
                .thenAccept(next -> {
                    history = next;
                    qualities.add(quality());
                });
    }

    private CompletionStage<TeamHistory.Signal> learnFrom(Examination.Mark worst, int edit) {
        Backward pass = new Backward(worst, edit);
        if (worst.quality() == 1) tell("all were right");
        return Examination.inTurn(
                        worst.quality() == 1
                                ? List.of()
                                : worst.result().layers().reversed(),
                        pass::through)
                .thenCompose(done -> {
                    String change = String.join("\n", pass.changes);
                    String state = TeamHistory.state(pass.changed);
                    String told = change.substring(0, Math.min(LONGEST_CHANGE, change.length()));
                    CompletionStage<Boolean> kept = isNew(pass.changed, state)
                            ? tryOut(
                                    pass.changed, rules.leastGain(), TeamHistory.Origin.CRITIC, told.replace('\n', ' '))
                            : CompletableFuture.completedStage(false);
                    return kept.thenApply(now ->
                            new TeamHistory.Signal(Critique.brief(worst.task().task()), told, state, now, false));
                });
    }

    private boolean isNew(Team changed, String state) {
        if (changed.equals(team)) return false;
        Optional<TeamHistory.Version> was = history.versions().stream()
                .filter(version -> TeamHistory.state(version.team()).equals(state))
                .findFirst();
        if (was.isPresent())
            warn("oscillation: the critic wants version %d back", was.get().number());
        else if (history.signals().stream().anyMatch(signal -> signal.state().equals(state)))
            warn("oscillation: the critic wants what was tried before, and did not help");
        else return true;
        return false;
    }

    /** One pass of the critic, from the last layer to the first. */
    private final class Backward {
        private final Examination.Mark wrong;
        private final int edit;
        private final List<String> changes = new ArrayList<>();
        private Team changed = team;

        /** By the name of a layer, what the critics of those that read it have wished of it. */
        private final Map<String, String> wishes = new HashMap<>();

        Backward(Examination.Mark wrong, int edit) {
            this.wrong = wrong;
            this.edit = edit;
        }

        CompletionStage<?> through(TeamResult.Stage stage) {
            if (stage.answers().isEmpty()) return CompletableFuture.completedStage(false);
            TeamTask task = wrong.task();
            TeamLayer layer = team.layers().stream()
                    .filter(one -> one.name().equals(stage.name()))
                    .findFirst()
                    .orElseThrow();
            Comparator<Contribution> byQuality = Comparator.comparingDouble(this::quality);
            // a synthesis is to blame where it had a better answer before it
            Optional<Contribution> synthesis = Optional.ofNullable(stage.synthesis())
                    .filter(written -> quality(written) < quality(Collections.max(stage.answers(), byQuality)));
            Contribution worst = synthesis.orElse(Collections.min(stage.answers(), byQuality));
            String downstream = wishes.getOrDefault(layer.name(), "");
            // a later layer has spoilt it, and has no wish
            if (quality(worst) == 1 && downstream.isEmpty()) return CompletableFuture.completedStage(false);
            TeamRole role = synthesis.isPresent()
                    ? layer.joiner()
                    : layer.agents().stream()
                            .filter(one -> one.name().equals(worst.by()))
                            .findFirst()
                            .orElseThrow();
            return signals.like(Critique.brief(task.task()), history.signals(), rules.signals())
                    .thenApply(earlier -> Critique.prompt(
                            role,
                            new Critique.Case(
                                    task.task(),
                                    task.answer(),
                                    wrong.quality(),
                                    task.measure(),
                                    readBy(layer),
                                    worst,
                                    downstream),
                            earlier,
                            edit))
                    .thenCompose(prompt -> examination.ask(
                            prompt, task.task(), workshop.settings().answerTokens(), Critique::isOne))
                    .thenAccept(
                            reply -> heed(layer, role, synthesis.isPresent() ? layer::joinedBy : layer::with, reply));
        }

        private List<String> readBy(TeamLayer layer) {
            return wrong.result().layers().stream()
                    .filter(stage -> layer.reads().contains(stage.name()))
                    .flatMap(stage ->
                            stage.synthesis() == null ? stage.answers().stream() : Stream.of(stage.synthesis()))
                    .map(one -> one.brief(0).quoted())
                    .distinct()
                    .toList();
        }

        /** A verifier has judged the team's answer only: who gave that has its quality, who gave none has none, and any other may be right. */
        private double quality(Contribution one) {
            if (!wrong.task().answer().isEmpty()) return wrong.task().quality(one.answer());
            if (one.answer().isEmpty()) return 0;
            return AnswerQuality.side(one.answer())
                            .equals(AnswerQuality.side(wrong.result().answer()))
                    ? wrong.quality()
                    : 1;
        }

        /** @param placed gives the layer with another state of {@code role} */
        private void heed(TeamLayer layer, TeamRole role, Function<TeamRole, TeamLayer> placed, String reply) {
            try {
                Critique critique = Critique.of(reply, role, edit);
                critique.requireSafe(role, team);
                Team next = changed.with(placed.apply(critique.changed().limitedLike(role, team)));
                if (!next.fitsInRecord())
                    throw new Critique.Refused("the team would grow beyond what a version may be");
                changed = next;
                if (!critique.upstream().isEmpty())
                    for (String read : layer.reads())
                        wishes.merge(read, critique.upstream(), (one, other) -> one + " " + other);
                if (!critique.change().isEmpty())
                    changes.add(layer.name() + "/" + role.name() + " " + critique.change());
            } catch (Critique.Refused refused) {
                warn("the critic's answer on %s/%s is refused: %s", layer.name(), role.name(), Stages.words(refused));
            }
        }
    }

    /** Takes out a layer that earns nothing any longer, or tries a new one; tells whether it tried one. */
    private CompletionStage<Boolean> reshape() {
        CompletionStage<Boolean> dissolved = LayerSpawning.onTrial(
                        team, history.signals().size())
                .map(layer -> tryOut(
                        LayerSpawning.without(team, layer),
                        0,
                        TeamHistory.Origin.DISSOLVED,
                        "without the layer " + layer.name()))
                .orElse(CompletableFuture.completedStage(false));
        return dissolved.thenCompose(gone -> {
            int since = history.signals().reversed().stream()
                    .map(TeamHistory.Signal::spawned)
                    .toList()
                    .indexOf(true);
            double[] all = marks.stream().mapToDouble(Examination.Mark::quality).toArray();
            return switch (gone
                    ? new LayerSpawning.NotNeeded()
                    : LayerSpawning.of(team, all, since < 0 ? Integer.MAX_VALUE : since, workshop)) {
                case LayerSpawning.NotNeeded() -> CompletableFuture.completedStage(false);
                case LayerSpawning.Refused(String why) -> {
                    warn("no layer is added: %s", why);
                    yield CompletableFuture.completedStage(true);
                }
                case LayerSpawning.Spawn(Team grown) ->
                    tryOut(
                                    grown,
                                    rules.leastGain(),
                                    TeamHistory.Origin.SPAWNED,
                                    "with the layer " + grown.layers().getLast().name())
                            .thenApply(kept -> {
                                if (kept)
                                    history.dissolution()
                                            .ifPresent(version -> warn(
                                                    "oscillation: a layer is added again, and version %d had dissolved one",
                                                    version.number()));
                                return true;
                            });
            };
        });
    }

    /** Makes {@code other} the next version where it gains {@code gain} on the held-out tasks; tells whether it did. */
    private CompletionStage<Boolean> tryOut(Team other, double gain, TeamHistory.Origin origin, String what) {
        return examination.of(other, heldOut).thenCompose(its -> {
            double quality = Examination.mean(its);
            boolean better = origin == TeamHistory.Origin.DISSOLVED
                    ? quality >= quality()
                    : quality > quality() && quality - quality() >= gain;
            tell("%s: %.2f instead of %.2f, %s", what, quality, quality(), better ? "kept" : "rolled back");
            if (!better) return CompletableFuture.completedStage(false);
            return TeamHistory.read(book, team.name())
                    .thenCompose(now -> {
                        if (!now.current().orElseThrow().team().equals(team))
                            throw new Examination.Halt("somebody has changed the team meanwhile");
                        return now.with(
                                book,
                                other,
                                origin,
                                what + "; judged by " + judge,
                                OptionalDouble.of(quality),
                                heldOutName);
                    })
                    .thenApply(next -> {
                        history = next;
                        team = other;
                        marks = its;
                        return true;
                    });
        });
    }

    private void tell(String format, Object... values) {
        progress.accept(String.format(Locale.ROOT, format, values));
    }

    private void warn(String format, Object... values) {
        warnings.add(String.format(Locale.ROOT, format, values));
        progress.accept(warnings.getLast());
    }
}
