package dev.darm.agent;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.codec.Hash;
import dev.darm.memory.encoding.Topic;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.memory.library.Library;
import dev.darm.memory.recall.Breadth;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.PointInTime;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.Survey;
import dev.darm.metrics.Meter;
import dev.darm.model.Completion;
import dev.darm.model.ModelTerms;
import dev.darm.model.Prompt;
import dev.darm.model.TextModel;
import dev.darm.world.World;
import dev.darm.world.shell.Dispatchers;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent: it studies documents into short-term memory (a {@link Study} each), and answers questions from what recall
 * finds, by a model where one is configured and by extraction else; a question that describes what it asks about is followed from claim to claim ({@link Bridge}). Its episodic buffer lives as long as it does.
 */
public final class Agent extends AbstractBehavior<Agent.Command> {

    public sealed interface Command {}

    /** Answers a question of at least one letter or digit from what the filter leaves; always replied to. */
    public record Ask(String question, MemoryFilter filter, ModelTerms terms, ActorRef<Answer> replyTo)
            implements Command {

        /** One on the usual terms. */
        public Ask(String question, MemoryFilter filter, ActorRef<Answer> replyTo) {
            this(question, filter, ModelTerms.USUAL, replyTo);
        }
    }

    /** Whether an earlier answer of this agent was good; unless it is {@code binding}, that is counted and changes no answer to anybody. */
    public record Feedback(String answerId, boolean good, boolean binding, ActorRef<Heeded> replyTo)
            implements Command {}

    /** @param known whether the agent remembers an answer of that id */
    public record Heeded(boolean known) {}

    /** Keeps what a team has come to like an answer of this agent, and replies with its id. */
    public record Keep(Conclusion conclusion, ActorRef<String> replyTo) implements Command {}

    /** How an earlier answer of this agent came about. */
    public record Explain(String answerId, ActorRef<Explained> replyTo) implements Command {}

    /** @param course empty when the agent remembers no answer of that id */
    public record Explained(Optional<Course> course) {}

    /** The latest questions of this agent. */
    public record GetEpisodes(ActorRef<Episodes> replyTo) implements Command {}

    /** @param episodes the oldest first */
    public record Episodes(List<Episode> episodes) {}

    /** A document to study. */
    public record Read(Library.ToStudy document) implements Command {}

    /** From a {@link Study}: which of these candidates are worth keeping. */
    record Encode(String origin, List<MemoryEncode.Candidate> candidates, ActorRef<Encoded> replyTo)
            implements Command {}

    record Encoded(List<Trace> traces) {}

    private record StudyEnded(Library.ToStudy document) implements Command {}

    /** @param read whether the reranker was asked already */
    private record LookedUp(
            OpenAsk inquiry,
            Optional<Portion> read,
            @Nullable Found found,
            @Nullable Throwable failure) implements Command {}

    /** @param remark the name of the model; without a verdict, why there is none */
    private record Inferred(OpenAsk inquiry, Sources sources, ModelInference.@Nullable Verdict verdict, String remark)
            implements Command {}

    /** The search for {@code instead} ended, which a model wished that found no answer in {@code before}. */
    private record SearchedAgain(
            OpenAsk inquiry,
            Sources before,
            String instead,
            @Nullable Found found) implements Command {}

    /** The search for what is left to ask after {@code path} ended. */
    private record Followed(
            OpenAsk inquiry,
            List<Bridge> path,
            WithoutSteps instead,
            @Nullable Found found) implements Command {}

    private record Debated(OpenAsk inquiry, Gated gated, Debate debate) implements Command {}

    /** The way to an answer that is left where a path leads nowhere. */
    private sealed interface WithoutSteps {}

    /** @param remark why a configured model did not write the answer; empty where none is configured */
    private record Extracted(Extraction.Outcome outcome, String remark) implements WithoutSteps {}

    private record ToBeWritten(Sources sources) implements WithoutSteps {}

    /** The claims that may lie between a question and its answer. Chosen: each costs a search. */
    private static final int MOST_STEPS = 2;

    /** The least that the cache answers with (DARM-ANN 6.0 §9.4). */
    public static final double SURE_ENOUGH_TO_CACHE = 0.85;

    private static final String LATE = "a further search of memory did not end in time";

    /** The answer is there, and whoever asked waits for it. Chosen. */
    private static final Duration DEBATE_WITHIN = Duration.ofSeconds(1);

    private final AgentSettings settings;
    private final Desk desk;
    private final World world;
    private final EpisodicBuffer buffer;
    private final Demand demand = new Demand();
    private final GivenAnswers answered;

    /** In {@link #buffer}, as the node's meter has them. */
    private int traces;

    /** The latest questions that the cache was taught by this agent. */
    private final LinkedHashSet<String> taught = new LinkedHashSet<>();

    private final AnswerIds ids;

    /**
     * The agent {@code name}, which its answers' ids begin with.
     *
     * @param desk what it works with
     */
    public static Behavior<Command> create(String name, AgentSettings settings, Desk desk) {
        return Behaviors.setup(context -> new Agent(context, name, settings, desk));
    }

    private Agent(ActorContext<Command> context, String name, AgentSettings settings, Desk desk) {
        super(context);
        this.settings = settings;
        this.desk = desk;
        this.world = WorldExtension.of(context.getSystem());
        this.buffer = new EpisodicBuffer(desk.memory().traces());
        this.answered = new GivenAnswers(settings.rememberedAnswers(), desk, buffer, world, this::publish);
        this.ids = new AnswerIds(name, world.now());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Ask(String question, MemoryFilter filter, ModelTerms terms, ActorRef<Answer> replyTo) ->
                lookUp(question, filter, terms, replyTo);
            case Followed followed -> onFollowed(followed);
            case Keep(Conclusion conclusion, ActorRef<String> replyTo) -> {
                replyTo.tell(answered.keep(ids.next(), conclusion));
                countTraces();
            }
            case Explain(String id, ActorRef<Explained> replyTo) -> replyTo.tell(new Explained(answered.course(id)));
            case GetEpisodes(ActorRef<Episodes> replyTo) -> replyTo.tell(new Episodes(List.copyOf(buffer.episodes())));
            case LookedUp(OpenAsk inquiry, Optional<Portion> read, Found found, Throwable failure) ->
                onLookedUp(inquiry, read, found, failure);
            case Debated(OpenAsk inquiry, Gated gated, Debate debate) ->
                gate(
                        inquiry.after(course -> course.then(Course.Kind.DEBATE, debate.words(), debate.claims())),
                        gated.after(debate));
            case Inferred inferred -> onInferred(inferred);
            case SearchedAgain again -> onSearchedAgain(again);
            case Feedback(String id, boolean good, boolean binding, ActorRef<Heeded> replyTo) ->
                replyTo.tell(new Heeded(answered.heed(id, good, binding)));
            case Read(Library.ToStudy document) -> study(document);
            // one that failed has told nobody; after another's answer this one changes nothing
            case StudyEnded(Library.ToStudy(var document, var previous, var replyTo)) ->
                replyTo.tell(new Library.StudyResult(document.content(), false));
            case Encode(String origin, List<MemoryEncode.Candidate> candidates, ActorRef<Encoded> replyTo) ->
                replyTo.tell(new Encoded(encode(origin, candidates)));
        }
        return this;
    }

    private void study(Library.ToStudy document) {
        var study = Study.create(document, desk, settings, getContext().getSelf());
        getContext().watchWith(getContext().spawnAnonymous(study, Dispatchers.STUDY), new StudyEnded(document));
    }

    /** The day that is asked for. */
    private LocalDate today(MemoryFilter filter) {
        return LocalDate.ofInstant(filter.past().map(PointInTime::time).orElseGet(world::now), settings.zone());
    }

    private List<Trace> encode(String origin, List<MemoryEncode.Candidate> candidates) {
        List<Trace> traces = MemoryEncode.encode(
                desk.memory(),
                desk.tuning().weights(),
                buffer,
                origin,
                candidates.stream().map(one -> one.askedFor(demand)).toList(),
                world.now());
        countTraces();
        List<Hash> claims = traces.stream()
                .map(trace -> trace.claim().claim().id())
                .distinct()
                .sorted()
                .toList();
        if (claims.isEmpty()) return traces;
        publish(new AgentNews.Encoded(claims));
        desk.outcomes().tell(new Outcomes.Encoded(traces));
        return traces;
    }

    private void publish(AgentNews news) {
        getContext().getSystem().eventStream().tell(new EventStream.Publish<>(news));
    }

    private void lookUp(String asked, MemoryFilter filter, ModelTerms terms, ActorRef<Answer> replyTo) {
        Optional<Survey> survey = Survey.of(asked, today(filter));
        String question = Topic.dated(asked, today(filter));
        demand.asked(question);
        desk.model().ifPresent(TextModel::prepare);
        OpenAsk inquiry = new OpenAsk(
                ids.next(),
                Course.of(question),
                survey,
                filter,
                desk.model().map(model -> model.on(terms)),
                world.nanoTime(),
                replyTo);
        search(
                inquiry,
                Optional.empty(),
                survey.isPresent()
                        ? ref -> new Recall.Search(survey.get().question(), Care.QUICK, filter, ref)
                        : lookup(inquiry));
    }

    private Function<ActorRef<Found>, Recall.Command> lookup(OpenAsk inquiry) {
        Breadth breadth = hasModel() ? Breadth.WIDE : Breadth.NARROW;
        return ref -> new Recall.Lookup(inquiry.question(), inquiry.filter(), breadth, ref);
    }

    private void search(OpenAsk inquiry, Optional<Portion> read, Function<ActorRef<Found>, Recall.Command> request) {
        getContext()
                .ask(
                        Found.class,
                        desk.recall(),
                        settings.lookupTimeout(),
                        request::apply,
                        (found, failure) -> new LookedUp(inquiry, read, Extraction.usable(found), failure));
    }

    private void onLookedUp(
            OpenAsk inquiry, Optional<Portion> read, @Nullable Found found, @Nullable Throwable failure) {
        switch (found) {
            case null -> {
                getContext().getLog().warn("recall did not answer {}: {}", inquiry.id(), String.valueOf(failure));
                inquiry.replyTo().tell(Answer.late(inquiry.id(), inquiry.question(), micros(inquiry)));
            }
            case Found.Hit _ when !goesUsualWay(inquiry, AnswerPolicy.Fork.CACHED) -> searchAnyway(inquiry);
            case Found.Hit hit ->
                reply(
                        earning(inquiry.after(course -> course.hit(hit)), Rewards.Part.CACHE_HIT),
                        Answer.cached(inquiry.id(), inquiry.question(), hit, micros(inquiry)),
                        hit.claims());
            case Found.Context context
            when inquiry.survey().isPresent() -> list(inquiry, inquiry.survey().get(), context);
            case Found.Context context -> {
                Choice choice = choice(inquiry, context);
                boolean tooNarrow = choice.isTooNarrow(hasModel());
                Optional<Portion> next = tooNarrow ? Optional.empty() : choice.toRead(read, hasModel());
                if (tooNarrow)
                    search(
                            inquiry,
                            read,
                            ref -> new Recall.Lookup(inquiry.question(), inquiry.filter(), Breadth.WIDENED, ref));
                else if (next.isPresent())
                    search(inquiry, next, ref -> new Recall.Read(inquiry.question(), context, next.get(), ref));
                else
                    infer(
                            inquiry.after(course ->
                                    course.pastTheCache(inquiry.filter()).found(context)),
                            choice);
            }
        }
    }

    private void list(OpenAsk inquiry, Survey survey, Found.Context found) {
        Listing.of(survey, found)
                .ifPresentOrElse(
                        listing -> reply(
                                inquiry.after(course -> course.found(found.with(listing.items()))),
                                listing.answer(inquiry.id(), inquiry.question(), micros(inquiry)),
                                List.of()),
                        () -> search(inquiry.withoutSurvey(), Optional.empty(), lookup(inquiry)));
    }

    private Choice choice(OpenAsk inquiry, Found.Context context) {
        return Choice.of(inquiry.question(), context, today(inquiry.filter()), settings.caution());
    }

    private boolean hasModel() {
        return desk.model().filter(TextModel::isThere).isPresent();
    }

    private boolean goesUsualWay(OpenAsk inquiry, AnswerPolicy.Fork fork) {
        return desk.policy().goesUsualWay(inquiry.id(), inquiry.question(), fork);
    }

    private void searchAnyway(OpenAsk asked) {
        OpenAsk inquiry = asked.after(course -> course.then(Course.Kind.RRC, "hit, which the policy passes over"));
        search(
                inquiry,
                Optional.of(Portion.Answers.ALL),
                ref -> new Recall.Search(inquiry.question(), Care.FULL, inquiry.filter(), ref));
    }

    private void infer(OpenAsk inquiry, Choice choice) {
        Found.Context context = choice.found();
        if (!hasModel() || context.candidates().isEmpty() || !goesUsualWay(inquiry, AnswerPolicy.Fork.FOUND)) {
            extract(inquiry, choice, "");
            return;
        }
        TimeOfQuestion timely = choice.timely();
        Sources sources = Sources.of(timely, context);
        Bridge.next(Bridge.all(inquiry.question(), timely.found(), desk.laws().now()), choice.direct())
                .or(() -> ForeignKey.step(inquiry.question(), timely.found(), choice.direct()))
                .ifPresentOrElse(
                        bridge -> follow(inquiry, List.of(bridge), new ToBeWritten(sources)),
                        () -> write(inquiry, sources));
    }

    private void write(OpenAsk inquiry, Sources sources) {
        Function<Completion, ModelInference.Verdict> check =
                written -> ModelInference.check(written.text(), inquiry.question(), sources.claims());
        Writing way = Writing.chosen(
                desk.policy(), inquiry.id(), inquiry.question(), inquiry.model().orElseThrow());
        Prompt prompt = way.worded(ModelInference.prompt(inquiry.question(), sources.claims(), sources.last()));
        getContext()
                .pipeToSelf(
                        way.model()
                                .generate(
                                        prompt,
                                        inquiry.question(),
                                        written -> check.apply(written) instanceof ModelInference.Accepted),
                        (completion, failure) -> completion == null
                                ? new Inferred(inquiry, sources, null, Writing.whyNot(failure))
                                : new Inferred(inquiry, sources, check.apply(completion), completion.model()));
    }

    private void searchAgain(OpenAsk inquiry, Sources before, String instead) {
        getContext()
                .ask(
                        Found.class,
                        desk.recall(),
                        settings.lookupTimeout(),
                        (ActorRef<Found> ref) -> new Recall.Search(instead, Care.QUICK, inquiry.filter(), ref),
                        (found, failure) -> new SearchedAgain(inquiry, before, instead, Extraction.usable(found)));
    }

    private void onSearchedAgain(SearchedAgain again) {
        Optional<Sources> further = again.found() instanceof Found.Context found
                ? again.before()
                        .further(
                                again.instead(),
                                TimeOfQuestion.of(
                                        again.inquiry().question(),
                                        found,
                                        today(again.inquiry().filter())))
                : Optional.empty();
        if (further.isEmpty()) abstain(again.inquiry(), again.before().context(), again.found() == null ? LATE : "");
        else write(again.inquiry(), further.get());
    }

    /** A model's answer leaves only when its sources bear it out; otherwise the extracted one does, and says why. */
    private void onInferred(Inferred inferred) {
        OpenAsk inquiry = inferred.inquiry()
                .after(course -> course.then(
                        Course.Kind.MODEL, Writing.outcome(inferred.verdict(), inferred.sources(), inferred.remark())));
        Sources sources = inferred.sources();
        switch (inferred.verdict()) {
            case null -> extract(inquiry, choice(inquiry, sources.context()), "no model answer: " + inferred.remark());
            case ModelInference.Unknown(String instead) -> {
                if (sources.last() || instead.isEmpty()) abstain(inquiry, sources.context(), "");
                else searchAgain(inquiry, sources, instead);
            }
            case ModelInference.Refused(String reason) -> extract(inquiry, choice(inquiry, sources.context()), reason);
            case ModelInference.Accepted accepted ->
                finish(
                        inquiry,
                        sources.answer(inquiry.id(), inquiry.question(), accepted, inferred.remark(), micros(inquiry)));
        }
    }

    private void abstain(OpenAsk inquiry, Found.Context context, String remark) {
        conclude(inquiry, new Extracted(Extraction.nearest(inquiry.question(), context), remark), List.of());
    }

    private void extract(OpenAsk asked, Choice choice, String why) {
        String remark = both(why, Slips.remark(asked.question(), choice.found()));
        TimeOfQuestion timely = choice.timely();
        Extraction.Outcome direct = Circumlocution.unlessOnlyTheStep(asked.question(), timely.found(), choice.direct());
        OpenAsk inquiry = asked.after(course -> course.ranked(choice.found(), direct, settings.caution()));
        List<Bridge> bridges = Bridge.beside(
                direct, inquiry.question(), timely.found(), desk.laws().now());
        Optional<Bridge> bridge = Bridge.next(bridges, direct);
        Reached reached = bridge.map(one -> new Reached(one.withoutOthers(direct), List.of()))
                .orElseGet(() -> Reached.directly(inquiry.question(), timely.found(), direct, bridges));
        Extraction.Outcome newest = choice.newer().updated(reached.outcome(), settings.caution());
        // a guess is no match for what plain claims say, be it that two are meant, or the other way round
        boolean open = bridges.isEmpty() && reached.steps().isEmpty();
        Optional<Bridge> step = !open
                ? bridge
                : ForeignKey.step(inquiry.question(), timely.found(), newest)
                        .or(() -> Circumlocution.step(inquiry.question(), timely.found(), newest));
        boolean unread =
                newest instanceof Extraction.Supported && choice.newerToRead().isPresent();
        Extracted extracted = new Extracted(newest, both(remark, unread ? NewerAnswers.UNREAD : ""));
        if (step.isPresent()) follow(inquiry, List.of(step.get()), extracted);
        else conclude(inquiry.after(course -> course.replaced(reached.outcome(), newest)), extracted, reached.steps());
    }

    private static String both(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    private void follow(OpenAsk inquiry, List<Bridge> path, WithoutSteps instead) {
        Bridge bridge = path.getLast();
        OpenAsk further = inquiry.after(course -> course.then(
                Course.Kind.STEP,
                "this says who or what is meant, so the question is asked anew with that name",
                List.of(bridge.claim().claim().id())));
        getContext()
                .ask(
                        Found.class,
                        desk.recall(),
                        settings.lookupTimeout(),
                        (ActorRef<Found> ref) ->
                                new Recall.Follow(inquiry.question(), bridge.question(), inquiry.filter(), ref),
                        (found, failure) -> new Followed(further, path, instead, Extraction.usable(found)));
    }

    private void onFollowed(Followed followed) {
        if (!(followed.found() instanceof Found.Context context)) {
            OpenAsk late =
                    followed.inquiry().after(course -> course.then(Course.Kind.STEP, "memory did not answer in time"));
            switch (followed.instead()) {
                case Extracted(var outcome, String remark) ->
                    conclude(late, new Extracted(outcome, both(remark, LATE)), List.of());
                case ToBeWritten(Sources sources) -> write(late, sources);
            }
            return;
        }
        List<Bridge> path = followed.path();
        Bridge bridge = path.getLast();
        TimeOfQuestion timely = TimeOfQuestion.of(
                bridge.question(), context, today(followed.inquiry().filter()));
        Extraction.Outcome outcome = bridge.answer(timely, settings.caution());
        OpenAsk inquiry =
                followed.inquiry().after(course -> course.found(context).ranked(context, outcome, settings.caution()));
        Optional<Bridge> next = Bridge.next(
                Bridge.all(bridge.question(), timely.found(), desk.laws().now()), outcome);
        if (next.isPresent() && path.size() < MOST_STEPS) {
            follow(inquiry, Stream.concat(path.stream(), next.stream()).toList(), followed.instead());
            return;
        }
        switch (followed.instead()) {
            case ToBeWritten(Sources sources) -> write(inquiry, sources.along(path, timely));
            case Extracted(var _, String remark)
            when next.isEmpty() && bridge.leadsTo(outcome) ->
                conclude(
                        inquiry,
                        new Extracted(outcome, remark),
                        path.stream().map(Bridge::claim).toList());
            case Extracted(var direct, String remark) ->
                conclude(
                        inquiry.after(course -> course.then(Course.Kind.STEP, "that leads to no answer")),
                        new Extracted(bridge.insteadOf(outcome, direct), remark),
                        List.of());
        }
    }

    /** @param steps by which the question led to what was extracted */
    private void conclude(OpenAsk inquiry, Extracted extracted, List<Candidate> steps) {
        Answer answer = Answer.extracted(
                inquiry.id(), inquiry.question(), extracted.outcome(), extracted.remark(), micros(inquiry));
        List<Hash> claims = extracted.outcome() instanceof Extraction.Supported supported
                ? Stream.concat(steps.stream(), Stream.of(supported.candidate()))
                        .map(one -> one.claim().id())
                        .toList()
                : List.of();
        double disagreement =
                extracted.outcome() instanceof Extraction.Supported supported ? supported.tellingDisagreement() : 0;
        finish(inquiry, Gated.of(answer.reachedBy(steps), claims, disagreement));
    }

    private void finish(OpenAsk asked, Gated gated) {
        boolean again = asked.filter().equals(MemoryFilter.NONE) && taught.contains(asked.question());
        if (gated.answer().abstained()) reply(asked, gated.answer(), List.of());
        else gate(again ? earning(asked, Rewards.Part.REPROCESSED) : asked, gated);
    }

    private void debate(OpenAsk inquiry, Gated gated) {
        ActorRef<Command> self = getContext().getSelf();
        getContext()
                .spawnAnonymous(Debate.on(
                        gated.claims().getLast(),
                        gated.answer().text(),
                        inquiry.filter(),
                        desk.recall(),
                        DEBATE_WITHIN,
                        debate -> self.tell(new Debated(inquiry, gated, debate))));
    }

    /** The skepticism gate: commit, flag, or abstain. A doubtful answer is debated once. A committed answer from long-term memory teaches every cache. */
    private void gate(OpenAsk asked, Gated gated) {
        Answer answer = gated.answer();
        Skepticism.Belief belief = gated.belief(desk.gate());
        Skepticism.Stance stance =
                desk.gate().stance(belief, desk.calibration().of(answer.confidence()) - answer.confidence());
        OpenAsk inquiry = asked.after(course -> course.gated(stance, belief));
        switch (stance) {
            case COMMIT -> {
                // the cache would give one part of what a model wrote from several claims
                if (gated.claims().size() == answer.path().size() + 1) teach(inquiry, answer);
                reply(inquiry, answer, gated.claims());
            }
            case FLAG -> {
                if (!inquiry.course().has(Course.Kind.DEBATE)) debate(inquiry, gated);
                else reply(inquiry, answer.flagged(gated.doubt()), gated.claims());
            }
            case ABSTAIN -> reply(inquiry, answer.withheld(micros(inquiry)), List.of());
        }
    }

    private void teach(OpenAsk inquiry, Answer answer) {
        // what answers within a part of memory need not answer elsewhere
        if (!inquiry.filter().equals(MemoryFilter.NONE) || !answer.isFitForACache()) return;
        if (!answer.path().isEmpty())
            desk.recall().tell(new Recall.Reasoned(inquiry.question(), answer.restsOn(), answer.confidence()));
        // a step that led nowhere may lead somewhere the next time
        else if (!inquiry.course().has(Course.Kind.STEP)) {
            if (taught.add(inquiry.question()) && taught.size() > settings.rememberedAnswers()) taught.removeFirst();
            desk.recall()
                    .tell(new Recall.Answered(
                            inquiry.question(), answer.commitments().getFirst()));
        }
    }

    private OpenAsk earning(OpenAsk inquiry, Rewards.Part part) {
        return inquiry.after(course -> answered.earning(inquiry.id(), course, part));
    }

    private void reply(OpenAsk inquiry, Answer answer, List<Hash> claims) {
        Answer shown = answer.calibrated(desk.calibration().of(answer.confidence()));
        answered.add(answer, shown, inquiry.course(), claims, inquiry.model());
        countTraces();
        inquiry.replyTo().tell(shown);
    }

    private void countTraces() {
        int held = buffer.size() + buffer.episodes().size();
        world.meters().add(Meter.TRACES, held - (long) traces);
        traces = held;
    }

    private long micros(OpenAsk inquiry) {
        return (world.nanoTime() - inquiry.startedNanos()) / 1000;
    }
}
