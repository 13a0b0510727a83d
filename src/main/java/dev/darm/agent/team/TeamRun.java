package dev.darm.agent.team;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.model.Budget;
import dev.darm.model.Grade;
import dev.darm.model.ModelEntry;
import dev.darm.model.ModelFailed;
import dev.darm.model.Purse;
import dev.darm.model.RouterCore;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The forward pass of a team on one task (DARM-ANN 3.0 §5.1): layer by layer, an actor an agent. Whatever happens it ends within its budget, with what it has. */
final class TeamRun extends AbstractBehavior<TeamRun.Command> {

    /** A piece takes this many characters for each token of the smallest context: half of it, at three characters a token. Chosen. */
    private static final double CHARS_OF_CONTEXT = 1.5;

    sealed interface Command {}

    /**
     * @param place of the agent in its layer; that behind the last for the synthesis
     * @param begun and {@code at}: when it was started and sent this, by the world's nanoseconds
     */
    private record Reported(
            int place,
            long begun,
            long at,
            @Nullable Contribution contribution,
            @Nullable ModelFailed failure) implements Command {}

    /** Comes before the report of that agent. */
    private record Cited(String memory, RecalledClaims its) implements Command {}

    private record TimeIsUp() implements Command {}

    private record Cancel() implements Command {}

    /**
     * The work of a run.
     *
     * @param progress is told a line whenever something has happened, from any thread
     * @param soFar is given what works out, on any thread, the result that stands if the node is lost, whenever that changes
     */
    record Order(
            Team team,
            Errand errand,
            Cancellation cancellation,
            Consumer<String> progress,
            Optional<Consumer<Supplier<TeamResult>>> soFar,
            CompletableFuture<TeamResult> result) {}

    /** @param who begins its lines of progress */
    private record Seat(int place, String who) {}

    /** The work of one layer, with its answers by their places. */
    private record Round(TeamLayer layer, int width, SortedMap<Integer, Contribution> answers) {

        /** A synthesis that did not come about gives way to a vote; answers on different pieces stay side by side. */
        void addTo(List<TeamResult.Stage> begun, Map<String, Contribution> concluded) {
            Contribution synthesis = answers.get(width);
            List<Contribution> all = List.copyOf(answers.headMap(width).values());
            begun.add(new TeamResult.Stage(layer.name(), width, all, synthesis));
            if (synthesis != null) concluded.put(layer.name(), synthesis.of(layer));
            else if (!all.isEmpty())
                concluded.put(
                        layer.name(),
                        layer.splits() ? Contribution.sideBySide(layer, all) : Contribution.vote(layer, all, width));
        }
    }

    private record Counts(long sent, @Nullable Long widest, int lost, RecalledClaims evidence) {}

    private final Order order;
    private final Workshop workshop;
    private final Purse purse;
    private final int capacity;
    private final TaskPieces task;
    private final SharedRecall recall;

    private final Map<String, Contribution> conclusions = new LinkedHashMap<>();
    private final List<TeamResult.Stage> stages = new ArrayList<>();
    private final Map<ActorRef<?>, Seat> started = new HashMap<>();
    private RecalledClaims evidence = RecalledClaims.NONE;
    private long sent;
    private int silent;
    private int lost;
    private int places;
    private long messageNanos = Long.MAX_VALUE;
    private final LongSummaryStatistics inferenceNanos = new LongSummaryStatistics();

    private TeamLayer layer;
    private int width;
    private int awaited;

    /** Who asks for the result so far reads them from another thread, so each layer has its own. */
    private SortedMap<Integer, Contribution> answers = new ConcurrentSkipListMap<>();

    private final List<ModelFailed> failures = new ArrayList<>();

    static Behavior<Command> create(Order order, Workshop workshop) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            TeamRun run = new TeamRun(context, order, workshop);
            timers.startSingleTimer(new TimeIsUp(), run.purse.left().time());
            return run.begin();
        }));
    }

    private TeamRun(ActorContext<Command> context, Order order, Workshop workshop) {
        super(context);
        this.order = order;
        this.workshop = workshop;
        this.purse = new Purse(
                order.errand
                        .budget()
                        .within(order.team.budget())
                        .within(workshop.settings().mostBudget()),
                workshop.world()::nanoTime);
        this.layer = order.team.layers().getFirst();
        this.capacity = (int) (CHARS_OF_CONTEXT
                * models().mapToInt(model -> Math.min(workshop.context(model), model.grade().attention))
                        .min()
                        .orElse(Workshop.USUAL_CONTEXT));
        this.task = TaskPieces.of(order.errand.task(), layer.splits() ? capacity : Integer.MAX_VALUE);
        this.recall = new SharedRecall(workshop, order.errand.client(), task.question());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::on)
                .onSignal(ChildFailed.class, failed -> crashed(Objects.requireNonNull(started.get(failed.getRef()))))
                .onSignal(Terminated.class, reported -> this)
                .onSignal(PostStop.class, failed -> leave())
                .build();
    }

    private Behavior<Command> leave() {
        workshop.places().giveBack(places);
        places = 0;
        return Behaviors.stopped();
    }

    private Behavior<Command> on(Command command) {
        return switch (command) {
            case Reported(int place, long begun, long at, Contribution contribution, ModelFailed failure) -> {
                sent++;
                // the quickest message is the one that waited for nothing else
                messageNanos = Math.min(messageNanos, workshop.world().nanoTime() - at);
                if (contribution != null) inferenceNanos.accept(at - begun);
                if (contribution != null) answers.put(place, contribution);
                if (failure != null) gaveNoAnswer(failure);
                yield --awaited > 0 ? goOn() : allReported(place);
            }
            case Cited(String memory, RecalledClaims its) -> {
                recall.cited(memory, its.cited());
                evidence = evidence.and(its);
                yield this;
            }
            case Cancel() -> {
                purse.close();
                conclude();
                yield end(TeamResult.Stop.CANCELLED, Cancellation.WHY + " in the layer " + layer.name());
            }
            case TimeIsUp() -> {
                conclude();
                yield end(Budget.Limit.TIME);
            }
        };
    }

    /** It counts as one that got no reply, so that the work of the others is not lost with it. */
    private Behavior<Command> crashed(Seat seat) {
        ModelFailed failure = ModelFailed.in(new IllegalStateException("the agent failed; the node's log says why"));
        order.progress.accept(seat.who + "no answer: " + failure.getMessage());
        gaveNoAnswer(failure);
        return --awaited > 0 ? goOn() : allReported(seat.place);
    }

    private void gaveNoAnswer(ModelFailed failure) {
        failures.add(failure);
        silent++;
        if (!isOfLength(failure) && failure.limit().isEmpty()) lost++;
    }

    private Behavior<Command> begin() {
        ActorRef<Command> self = getContext().getSelf();
        if (!order.cancellation.listen(() -> self.tell(new Cancel())))
            return end(TeamResult.Stop.CANCELLED, Cancellation.WHY);
        int pieces = task.pieces().size();
        if (order.team.agents() - 1 + pieces > workshop.settings().mostAgents())
            return end(
                    TeamResult.Stop.TOO_LONG,
                    "the task has %d pieces of %d characters, and a team at most %d agents (darm.team.most-agents)"
                            .formatted(pieces, capacity, workshop.settings().mostAgents()));
        // before each agent makes its copies of it
        int longest = task.pieces().stream().mapToInt(String::length).max().orElse(0);
        int readable = models().mapToInt(workshop::context).max().orElse(Workshop.USUAL_CONTEXT);
        if (longest > (long) WorkingMemory.CHARS_A_TOKEN * readable)
            return end(
                    TeamResult.Stop.TOO_LONG,
                    "the task has %d characters, more than any model can read in %d tokens; a layer with count = auto would split it. Where a server reads more, raise %s"
                            .formatted(
                                    longest,
                                    readable,
                                    readable == workshop.settings().workingMemory()
                                            ? "darm.team.working-memory"
                                            : "the context of its model: `./darm models add --context`, or darm.model.context for that of darm.model.url"));
        int tokens = workshop.settings().workingMemory();
        if (order.team.roles().anyMatch(role -> !WorkingMemory.holds(role, longest, tokens)))
            return end(
                    TeamResult.Stop.TOO_LONG,
                    "%d characters of the task and the prompt of a role are more than %d tokens (darm.team.working-memory)"
                            .formatted(longest, tokens));
        int wanted = order.team.places() - 1 + pieces;
        if (!workshop.places().take(wanted))
            return end(
                    wanted > workshop.places().share() ? TeamResult.Stop.TOO_LONG : TeamResult.Stop.NO_ROOM,
                    workshop.places().whyNot(wanted));
        places = wanted;
        if (task.isInstructionCut())
            order.progress.accept(
                    "the first paragraph of the task is too long to go with each piece: each agent sees %d characters of the task's beginning and question"
                            .formatted(task.instruction().length()));
        return begin(layer);
    }

    /** Those that the first role may ask. */
    private Stream<ModelEntry> models() {
        Grade least = order.team.layers().getFirst().agents().getFirst().grade();
        return workshop.router().known().stream()
                .map(RouterCore.Known::model)
                .filter(model -> model.grade().compareTo(least) >= 0);
    }

    private Behavior<Command> begin(TeamLayer next) {
        layer = next;
        answers = new ConcurrentSkipListMap<>();
        failures.clear();
        recall.layerBegins();
        width = 0;
        List<Contribution> read = layer.reads().stream().map(conclusions::get).toList();
        for (TeamRole role : layer.agents())
            if (layer.splits()) for (String piece : task.pieces()) start(width++, role, piece, read, 0);
            // agents of one role would all write the same otherwise
            else for (int sample = 0; sample < role.count(); sample++) start(width++, role, whatFits(), read, sample);
        order.progress.accept(
                "%s: %s".formatted(layer.name(), width == 1 ? "1 agent begins" : width + " agents begin"));
        return goOn();
    }

    /** A vote after each agent would cost the square of a layer's width, so it is held only for who looks. */
    private Behavior<Command> goOn() {
        order.soFar.ifPresent(told -> {
            List<TeamResult.Stage> before = List.copyOf(stages);
            Map<String, Contribution> concludedBefore = new LinkedHashMap<>(conclusions);
            Round round = new Round(layer, width, answers);
            Counts counts = counts();
            told.accept(() -> {
                List<TeamResult.Stage> begun = new ArrayList<>(before);
                Map<String, Contribution> concluded = new LinkedHashMap<>(concludedBefore);
                round.addTo(begun, concluded);
                String why = "its node was lost in the layer " + round.layer.name();
                return result(TeamResult.Stop.NODE_LOST, why, begun, concluded, counts);
            });
        });
        return this;
    }

    private Counts counts() {
        return new Counts(sent, widest(), lost, evidence);
    }

    /** Of a task that was split, those who come later read what is to be done. */
    private String whatFits() {
        return task.pieces().size() == 1 ? order.errand.task() : task.instruction();
    }

    private void start(int place, TeamRole role, String words, List<Contribution> read, int sample) {
        awaited++;
        sent++;
        ActorRef<Command> self = getContext().getSelf();
        long begun = workshop.world().nanoTime();
        String who = layer.name() + "/" + role.name() + ": ";
        ActorRef<?> agent = getContext()
                .spawnAnonymous(Teammate.create(
                        new Teammate.Order(
                                order.errand,
                                role,
                                words,
                                task.question(),
                                read,
                                sample,
                                layer.splits()
                                        && place < task.pieces().size()
                                        && task.pieces().size() > 1,
                                recall.of(role),
                                purse),
                        workshop,
                        new Teammate.Listener() {
                            @Override
                            public void calls(WorkingMemory.Call call, String trouble) {
                                order.progress.accept(
                                        who + call.brief() + (trouble.isEmpty() ? "" : " failed: " + trouble));
                            }

                            @Override
                            public void answered(Contribution said, RecalledClaims its) {
                                if (!its.equals(RecalledClaims.NONE)) self.tell(new Cited(role.memory(), its));
                                order.progress.accept(
                                        who + (said.answer().isEmpty() ? "cannot tell" : "“" + said.answer() + "”")
                                                + " (" + said.model() + ")");
                                self.tell(new Reported(
                                        place, begun, workshop.world().nanoTime(), said, null));
                            }

                            @Override
                            public void failed(ModelFailed failure) {
                                order.progress.accept(who + "no answer: " + failure.getMessage());
                                self.tell(new Reported(
                                        place, begun, workshop.world().nanoTime(), null, failure));
                            }
                        }));
        started.put(agent, new Seat(place, who));
        getContext().watch(agent);
    }

    private Behavior<Command> allReported(int last) {
        if (purse.overdraft() > 0) {
            conclude();
            return end(
                    TeamResult.Stop.TOKENS,
                    "a server did not keep to its limit in the layer %s, and the budget is overdrawn by %d tokens"
                            .formatted(layer.name(), purse.overdraft()));
        }
        Optional<Budget.Limit> met =
                failures.stream().flatMap(failure -> failure.limit().stream()).findFirst();
        if (met.isEmpty() && layer.join() == TeamLayer.Join.SYNTHESIS && last < width && answers.size() > 1) {
            start(
                    width,
                    layer.joiner().atLeast(layer.grade()),
                    whatFits(),
                    answers.values().stream()
                            .map(one -> one.brief(capacity / answers.size()))
                            .toList(),
                    0);
            return goOn();
        }
        conclude();
        if (met.isPresent()) return end(met.get());
        // a small model could not tell, and a larger one was too dear
        Optional<Budget.Limit> saved = purse.metMeanwhile();
        if (saved.isPresent()
                && answers.values().stream().allMatch(one -> one.answer().isEmpty())) return end(saved.get());
        if (answers.isEmpty() && failures.stream().allMatch(TeamRun::isOfLength))
            return end(
                    TeamResult.Stop.TOO_LONG,
                    "no agent of " + layer.name() + " came to an end: "
                            + failures.getLast().getMessage());
        if (answers.isEmpty())
            return end(
                    TeamResult.Stop.NO_MODEL,
                    "no agent of " + layer.name() + " got a reply: "
                            + failures.getLast().getMessage());
        return stages.size() < order.team.layers().size()
                ? begin(order.team.layers().get(stages.size()))
                : end(TeamResult.Stop.DONE, done());
    }

    private static boolean isOfLength(ModelFailed failure) {
        return failure.kind() == ModelFailed.Kind.EMPTY || failure.kind() == ModelFailed.Kind.TOO_LONG;
    }

    private String done() {
        return "all layers have worked" + (silent == 0 ? "" : "; agents that got no reply from any model: " + silent);
    }

    private void conclude() {
        new Round(layer, width, answers).addTo(stages, conclusions);
    }

    private Behavior<Command> end(Budget.Limit limit) {
        return end(
                TeamResult.Stop.of(limit),
                "the budget of %s was met in the layer %s".formatted(Checked.word(limit), layer.name()));
    }

    private Behavior<Command> end(TeamResult.Stop stop, String why) {
        Long widest = widest();
        if (widest != null && stages.stream().anyMatch(stage -> stage.agents() > widest))
            order.progress.accept("on this machine a layer of more than " + widest
                    + " agents takes longer for its messages than for its models");
        // before the result, for whoever waits for that may begin the next run at once
        Behavior<Command> stopped = leave();
        order.result.complete(result(stop, why, stages, conclusions, counts()));
        return stopped;
    }

    /** A last layer that cannot tell has the last word: it may have found the others wrong. Safe for threads. */
    private TeamResult result(
            TeamResult.Stop stop,
            String why,
            List<TeamResult.Stage> begun,
            Map<String, Contribution> concluded,
            Counts counts) {
        Optional<Contribution> last = concluded.values().stream()
                .filter(one -> stop == TeamResult.Stop.DONE || !one.answer().isEmpty())
                .reduce((before, one) -> one)
                .filter(one -> !one.answer().isEmpty());
        TeamVerdict verdict =
                last.map(one -> verdict(one, stop, begun, counts.evidence)).orElse(TeamVerdict.NO_ANSWER);
        Optional<Contribution> given = last.filter(any -> verdict.stance() != Skepticism.Stance.ABSTAIN);
        return new TeamResult(
                given.map(Contribution::answer).orElse(""),
                last.filter(any -> given.isEmpty()).map(Contribution::answer).orElse(null),
                verdict,
                given.map(Contribution::sources).orElse(List.of()),
                counts.evidence,
                stop,
                why,
                purse.spent(),
                purse.passed().toMillis() / 1e3,
                List.copyOf(begun),
                TeamResult.Messages.of(
                        order.team.layers(),
                        begun.stream().map(TeamResult.Stage::agents).toList(),
                        counts.sent,
                        counts.widest),
                order.errand.task().length(),
                capacity,
                counts.lost,
                null);
    }

    /** T_inference / T_message of DARM-ANN 3.0 §9.3. */
    private @Nullable Long widest() {
        return inferenceNanos.getMin() == 0 || inferenceNanos.getCount() == 0 || messageNanos == 0
                ? null
                : Long.valueOf(Math.max(1, Math.round(inferenceNanos.getAverage() / messageNanos)));
    }

    /** A run that was cut short ends with what it has, and a measurement is of what the team concludes. */
    private TeamVerdict verdict(
            Contribution conclusion, TeamResult.Stop stop, List<TeamResult.Stage> begun, RecalledClaims had) {
        boolean ofPieces = task.pieces().size() > 1
                && conclusion.by().equals(order.team.layers().getFirst().name());
        TeamVerdict verdict = TeamVerdict.on(
                conclusion, begun, ofPieces, had, workshop.settings().gate());
        return stop == TeamResult.Stop.DONE && !order.errand.trial() ? verdict : verdict.spoken();
    }
}
