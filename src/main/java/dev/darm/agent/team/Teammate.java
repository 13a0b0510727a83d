package dev.darm.agent.team;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.model.Completion;
import dev.darm.model.ModelFailed;
import dev.darm.model.ModelRequest;
import dev.darm.model.Purse;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One agent of a team for one run: it asks a model, calls the tools that the model wishes, reports once and stops. */
final class Teammate extends AbstractBehavior<Teammate.Command> {

    sealed interface Command {}

    private record Replied(
            @Nullable Completion reply, @Nullable Throwable failure) implements Command {}

    /** @param number of the call of a tool, from 1; its result counts once, when it comes or its time is over */
    private record Used(int number, String tool, String title, List<TeamTool.Excerpt> result) implements Command {}

    /**
     * The work of an agent.
     *
     * @param question the task or, of a long one, what it asks; by which memory is searched and a model chosen
     * @param sample see {@link Prompt#sample}
     * @param piece whether its task is one piece of many, of which most say nothing on the question
     * @param known what memory holds on the question; empty for a role that may not recall
     */
    record Order(
            Errand errand,
            TeamRole role,
            String task,
            String question,
            List<Contribution> read,
            int sample,
            boolean piece,
            Optional<CompletionStage<List<TeamTool.Excerpt>>> known,
            Purse purse) {}

    /** The news of an agent. */
    interface Listener {

        /** @param trouble empty where it gave a result */
        void calls(WorkingMemory.Call call, String trouble);

        /** @param evidence has as cited only what it has recalled */
        void answered(Contribution contribution, RecalledClaims evidence);

        void failed(ModelFailed failure);
    }

    private final Order order;
    private final Workshop workshop;
    private final Listener listener;
    private final TimerScheduler<Command> timers;
    private final WorkingMemory memory;

    private final Set<TeamTool.Excerpt> recalled = new HashSet<>();

    private final List<TeamTool.Excerpt> shown = new ArrayList<>();

    private int callsLeft;
    private int awaited = 1;

    static Behavior<Command> create(Order order, Workshop workshop, Listener listener) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Teammate(context, timers, order, workshop, listener)));
    }

    private Teammate(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Order order,
            Workshop workshop,
            Listener listener) {
        super(context);
        this.order = order;
        this.workshop = workshop;
        this.listener = listener;
        this.timers = timers;
        this.callsLeft = workshop.settings().tools().calls();
        this.memory = new WorkingMemory(
                order.role,
                order.task,
                order.read,
                workshop.settings().tools().chars(),
                workshop.settings().workingMemory());
        order.known.ifPresentOrElse(
                known -> await(new WorkingMemory.Call(Workshop.RECALL, ""), "Memory holds:", known), this::ask);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Used(int number, String tool, String title, List<TeamTool.Excerpt> result) -> {
                if (number != awaited) return this;
                awaited++;
                timers.cancelAll();
                memory.add(title, result);
                shown.addAll(result);
                if (tool.equals(Workshop.RECALL)) recalled.addAll(result);
                ask();
            }
            case Replied(Completion reply, Throwable failure) -> {
                Optional<WorkingMemory.Call> call = Optional.ofNullable(reply)
                        .flatMap(one -> WorkingMemory.call(one.text()))
                        .filter(any -> callsLeft > 0);
                if (call.isEmpty()) {
                    if (reply != null) report(reply);
                    else listener.failed(ModelFailed.in(Objects.requireNonNull(failure)));
                    return Behaviors.stopped();
                }
                callsLeft--;
                use(
                        call.get(),
                        "You called %s with “%s”. It gave:"
                                .formatted(call.get().tool(), call.get().argument()));
            }
        }
        return this;
    }

    private void report(Completion reply) {
        Contribution said = memory.contribution(reply);
        List<TeamTool.Excerpt> cited =
                memory.cited(reply).stream().filter(recalled::contains).toList();
        listener.answered(said, RecalledClaims.of(order.task, shown, cited, said.answer()));
    }

    private void ask() {
        SortedMap<String, String> tools = new TreeMap<>();
        if (callsLeft > 0)
            for (String name : order.role.tools()) tool(name).ifPresent(tool -> tools.put(name, tool.use()));
        if (!memory.hasRoomFor(tools)) {
            tools.clear();
            callsLeft = 0;
        }
        Predicate<Completion> good = reply -> WorkingMemory.call(reply.text())
                .map(call -> tools.containsKey(call.tool()))
                .orElseGet(
                        () -> order.piece ? WorkingMemory.marksAnswer(reply.text()) : memory.hasAnswer(reply.text()));
        ModelRequest request = new ModelRequest(
                memory.prompt(tools, order.sample),
                order.question,
                order.errand.difficulty(),
                order.role.grade(),
                workshop.settings().answerTokens(),
                order.purse,
                good,
                order.errand.trial());
        // what two models take from a piece of a long task cannot be compared
        getContext()
                .pipeToSelf(
                        workshop.router().generate(order.piece ? request : request.comparedBy(this::answerOf)),
                        Replied::new);
    }

    /** As a vote counts it. A call of a tool is none. */
    private Optional<List<String>> answerOf(Completion reply) {
        return WorkingMemory.call(reply.text()).isPresent()
                ? Optional.empty()
                : Optional.of(AnswerQuality.side(memory.contribution(reply).answer()));
    }

    private Optional<TeamTool> tool(String name) {
        return Optional.ofNullable(workshop.tools().get(name))
                .filter(any ->
                        order.role.tools().contains(name) && !(order.errand.trial() && name.equals(Workshop.REMEMBER)));
    }

    private void use(WorkingMemory.Call call, String title) {
        await(
                call,
                title,
                CompletableFuture.completedStage(call.argument())
                        .thenCompose(argument -> tool(call.tool())
                                .orElseThrow(() -> new IllegalArgumentException("you have no such tool"))
                                .call(order.errand.client().as(order.role), argument)));
    }

    /** A tool that fails or hangs is told to the model as that, which may go on without it. */
    private void await(WorkingMemory.Call call, String title, CompletionStage<List<TeamTool.Excerpt>> result) {
        int number = awaited;
        Duration timeout = workshop.settings().tools().timeout();
        timers.startSingleTimer(
                new Used(number, call.tool(), title, failure("no result within " + timeout.toMillis() + " ms")),
                timeout);
        getContext().pipeToSelf(result, (excerpts, failed) -> {
            listener.calls(call, excerpts != null ? "" : Stages.words(failed));
            return new Used(number, call.tool(), title, excerpts != null ? excerpts : failure(Stages.words(failed)));
        });
    }

    private static List<TeamTool.Excerpt> failure(String why) {
        return List.of(new TeamTool.Excerpt("", "It failed: " + why));
    }
}
