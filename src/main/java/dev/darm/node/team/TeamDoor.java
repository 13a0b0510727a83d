package dev.darm.node.team;

import static dev.darm.gateway.port.ModelBodies.budget;
import static dev.darm.gateway.port.ModelBodies.difficulty;
import static dev.darm.gateway.port.ModelBodies.number;
import static dev.darm.gateway.port.ModelBodies.read;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Scheduler;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.agent.Agent;
import dev.darm.agent.Conclusion;
import dev.darm.agent.team.AgentPlaces;
import dev.darm.agent.team.Calculator;
import dev.darm.agent.team.Cancellation;
import dev.darm.agent.team.ConvergenceStudy;
import dev.darm.agent.team.Errand;
import dev.darm.agent.team.Examination;
import dev.darm.agent.team.McpTool;
import dev.darm.agent.team.RouterTeaching;
import dev.darm.agent.team.Team;
import dev.darm.agent.team.TeamControl;
import dev.darm.agent.team.TeamHistory;
import dev.darm.agent.team.TeamResult;
import dev.darm.agent.team.TeamRunner;
import dev.darm.agent.team.TeamSettings;
import dev.darm.agent.team.TeamTask;
import dev.darm.agent.team.TeamTool;
import dev.darm.agent.team.TeamTrace;
import dev.darm.agent.team.TeamTraining;
import dev.darm.agent.team.WebFetch;
import dev.darm.agent.team.Workshop;
import dev.darm.gateway.http.ModelFiles;
import dev.darm.gateway.port.AgentPace;
import dev.darm.gateway.port.BranchPort;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewaySettings;
import dev.darm.gateway.port.JobView;
import dev.darm.gateway.port.Jobs;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Plural;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.TeamPort;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.encoding.Encoders;
import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.recall.Recall;
import dev.darm.model.Budget;
import dev.darm.model.RecordBook;
import dev.darm.model.Router;
import dev.darm.settings.Checked;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The teams and models of a node behind its gateway. */
public final class TeamDoor implements TeamPort {

    private static final String RUN =
            "{\"team\": \"…\", \"task\": \"…\"}, and as needed \"difficulty\", \"wait\", \"budget\", \"for-project\" and \"for-user\"";
    private static final String TRAIN =
            "{\"team\": \"…\", \"tasks\": [{\"task\": \"…\", \"answer\": \"…\"}, …]}, and as needed \"budget\", and \"rounds\" or \"hours\" and \"runs\"";
    private static final String TEACH =
            "{\"tasks\": [{\"task\": \"…\", \"answer\": \"…\"}, …]}, and as needed \"budget\"";
    private static final String PULL = "{\"hash\": \"<64 hexadecimal digits>\"}";
    private static final String BACK = "{\"team\": \"…\", \"version\": 2}";
    private static final String NO_CONTROL =
            "it was never compared with one agent, which often does as well: ./darm team compare";
    /** A hit of the cache comes at once; only the search behind a miss takes longer. Chosen. */
    private static final Duration CACHE_WITHIN = Duration.ofSeconds(3);

    private static final Duration KEPT_WITHIN = Duration.ofSeconds(5);

    private static final int USUAL_ROUNDS = 5;
    private static final int MOST_ROUNDS = 200;
    private static final int MOST_HOURS = 1_000;
    private static final int USUAL_RUNS = 3;
    private static final int MOST_RUNS = 30;
    private static final int MOST_TASKS = 15_000;

    /** For all of a training, where its request names none. Chosen: some hundred tasks, and a night. */
    private static final Config TRAINING =
            ConfigFactory.parseString("tokens = 5000000, calls = 10000, joules = 10000000, time = 12h");

    /**
     * The parts of a node that its teams use.
     *
     * @param keeper of the traces of their runs
     */
    public record Rooms(
            Router router,
            RecordBook book,
            GatewayPort gateway,
            ActorRef<Recall.Command> recall,
            ActorRef<Agent.Command> keeper,
            ModelStore store) {}

    /**
     * @param record the id of the signed record in the team's branch
     * @param control its comparison with one agent; absent where there was none
     */
    record VersionView(
            int number,
            String origin,
            String why,
            @Nullable Double quality,
            String author,
            String time,
            String record,
            JsonNode team,
            @Nullable TeamControl control) {

        static VersionView of(TeamHistory.Version one, Optional<TeamControl> control) {
            return new VersionView(
                    one.number(),
                    Checked.word(one.origin()),
                    one.why(),
                    one.quality().isPresent() ? one.quality().getAsDouble() : null,
                    one.record().author(),
                    one.record().time(),
                    one.record().id(),
                    one.team().json(),
                    control.orElse(null));
        }
    }

    private final Workshop workshop;
    private final RecordBook book;
    private final GatewayPort gateway;
    private final TeamRunner runner;
    private final MemoryAsTools.Cache cache;
    private final Jobs jobs;
    private final ModelDesk models;
    private final ModelStore store;
    private final ActorRef<Agent.Command> keeper;
    private final Scheduler scheduler;

    /**
     * Starts the actor of the runs as a child of {@code context}.
     *
     * @param share of this node in the fleet's quota of agents
     */
    public TeamDoor(ActorContext<?> context, String node, Config darm, Rooms rooms, int share) {
        this.book = rooms.book;
        this.gateway = rooms.gateway;
        TeamSettings settings = TeamSettings.of(darm);
        World world = WorldExtension.of(context.getSystem());
        SortedMap<String, TeamTool> tools = new TreeMap<>();
        this.cache = new MemoryAsTools.Cache(
                rooms.recall,
                context.getSystem().scheduler(),
                CACHE_WITHIN,
                GatewaySettings.of(darm).maxQuestionSize());
        tools.put(Workshop.RECALL, new MemoryAsTools.Recalling(gateway, cache, settings));
        tools.put(
                Workshop.REMEMBER,
                new MemoryAsTools.Remembering(
                        gateway, new AgentPace(GatewaySettings.of(darm).rememberedAMinute()), world));
        tools.put("calculator", new Calculator());
        tools.put("fetch", new WebFetch(world.http(), settings.tools()));
        settings.tools()
                .servers()
                .forEach(server -> tools.put(server.name(), new McpTool(world.http(), server, settings.tools())));
        this.workshop = new Workshop(
                settings,
                rooms.router,
                tools,
                new AgentPlaces(share, world.meters()),
                Encoders.sentences(EncodingSettings.of(darm), world),
                world);
        this.runner = TeamRunner.spawn(context, workshop);
        this.jobs = new Jobs(
                node,
                settings.mostJobs(),
                settings.mostJobs() + " runs and trainings (darm.team.most-jobs)",
                world,
                context.getSystem());
        listen(context, jobs);
        this.models = new ModelDesk(rooms.router, ModelHosts.of(darm));
        this.store = rooms.store;
        this.keeper = rooms.keeper;
        this.scheduler = context.getSystem().scheduler();
    }

    /** Has {@code jobs} hear of each claim that is forgotten for good. */
    private static void listen(ActorContext<?> context, Jobs jobs) {
        Behavior<MemoryNews.Erased> relay = Behaviors.receiveMessage(erased -> {
            jobs.forget(erased.claimId());
            return Behaviors.same();
        });
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(MemoryNews.Erased.class, context.spawn(relay, "jobs-news")));
    }

    @Override
    public CompletionStage<?> save(ObjectNode body) {
        return runnable(body)
                .thenCompose(team ->
                        TeamHistory.read(book, team.name()).thenCompose(history -> history.withFile(book, team)))
                .thenCompose(this::current);
    }

    @Override
    public CompletionStage<?> validate(ObjectNode body) {
        return runnable(body).thenApply(Team::json);
    }

    /** A model that its grades need may have been added through another node a moment ago. */
    private CompletionStage<Team> runnable(ObjectNode body) {
        Team team = read(() -> Team.of(body));
        return workshop.router().refresh().thenApply(known -> runnable(team));
    }

    private Team runnable(Team team) {
        workshop.refuses(team).ifPresent(why -> {
            throw Refusal.badRequest("bad-team", why, "a team that this node can run");
        });
        return team;
    }

    private CompletionStage<VersionView> current(TeamHistory history) {
        return versions(history).thenApply(List::getLast);
    }

    private CompletionStage<List<VersionView>> versions(TeamHistory history) {
        return TeamControl.published(book, history.name())
                .thenApply(controls -> history.versions().stream()
                        .map(one -> VersionView.of(one, controls.apply(one.team())))
                        .toList());
    }

    @Override
    public CompletionStage<?> teams() {
        return gateway.branches()
                .all()
                .thenApply(all -> Map.of(
                        "teams",
                        all.branches().stream()
                                .map(BranchPort.BranchView::name)
                                .filter(name -> name.startsWith(TeamHistory.BRANCHES))
                                .map(name -> name.substring(TeamHistory.BRANCHES.length()))
                                .toList()));
    }

    private CompletionStage<TeamHistory> known(String team) {
        return TeamHistory.read(book, team).thenApply(history -> {
            if (history.current().isEmpty())
                throw Refusal.notFound(
                        "unknown-team",
                        "there is no team '" + team + "'",
                        "one that `./darm team show` lists; `./darm team run` with its file stores one");
            return history;
        });
    }

    @Override
    public CompletionStage<?> history(String team) {
        return known(team).thenCompose(this::versions).thenApply(versions -> Map.of("versions", versions));
    }

    @Override
    public CompletionStage<?> rollBack(ObjectNode body) {
        Json.onlyFields(body, List.of("team", "version"), BACK);
        return known(Json.text(body, "team", BACK))
                .thenCompose(history -> {
                    int now = history.current().orElseThrow().number();
                    int number = (int) number(body, "version", 1, Integer.MAX_VALUE, history.previous());
                    return history.backTo(
                            book,
                            history.version(number)
                                    .orElseThrow(() -> Refusal.notFound(
                                            "unknown-version",
                                            history.name()
                                                    + (number == 0
                                                            ? " is back at its first version"
                                                            : " has no version " + number),
                                            "1 to " + now)));
                })
                .thenCompose(this::current);
    }

    @Override
    public CompletionStage<JobView> run(ObjectNode body, Optional<String> agent) {
        Json.onlyFields(
                body, List.of("team", "task", "difficulty", "wait", "budget", "alone", "for-project", "for-user"), RUN);
        Optional<Asker> asker = Asker.of(name(body, "for-project"), name(body, "for-user"));
        String task = task(body, RUN);
        double difficulty = difficulty(body);
        int wait = (int) number(body, "wait", 0, JobView.LONGEST_WAIT, 0);
        long alone =
                (long) number(body, "alone", 1, workshop.settings().mostBudget().tokens(), 0);
        String name = Json.text(body, "team", RUN);
        return ready(name)
                .thenCombine(TeamControl.published(book, name), (history, controls) -> {
                    TeamHistory.Version version = history.current().orElseThrow();
                    Team team = version.team();
                    String forUser =
                            asker.flatMap(Asker::user).map(user -> "@" + user).orElse("");
                    TeamTool.Client client = new TeamTool.Client(agent.orElse(team.speaker() + forUser), asker);
                    Budget budget = budget(
                            body,
                            ConfigFactory.parseString(team.json().path("budget").toString()));
                    return jobs.begin(team.name(), version.number(), job -> {
                        Errand errand = new Errand(task, client, difficulty, budget, alone > 0);
                        if (alone > 0) return alone(team, alone, errand, job.cancellation(), job.progress());
                        if (!budget.within(team.budget()).equals(budget))
                            job.progress().accept("the team's own budget is lower and counts; its file can raise it");
                        if (team.agents() > 1 || team.layers().getFirst().splits())
                            job.progress()
                                    .accept(controls.apply(team)
                                            .map(TeamControl::words)
                                            .orElse(NO_CONTROL));
                        return run(team, errand, job)
                                .thenCompose(result -> teach(team, errand, result)
                                        .thenCompose(taught -> kept(errand, result, taught)));
                    });
                })
                .thenCompose(job -> jobs.await(job, 0, wait));
    }

    private CompletionStage<TeamResult> run(Team team, Errand errand, Jobs.Handle job) {
        Supplier<CompletionStage<TeamResult>> work =
                () -> runner.run(team, errand, job.cancellation(), job.progress(), job.soFar()::accept);
        if (!team.cache()) return work.get();
        return cache.answer(errand.client(), errand.task())
                .thenCompose(known -> known.isPresent()
                        ? CompletableFuture.completedStage(TeamResult.cached(
                                errand.task(),
                                known.get().excerpt(),
                                known.get().confidence()))
                        : work.get());
    }

    /** The answer for one project or user need not be that for all. */
    private CompletionStage<Boolean> teach(Team team, Errand errand, TeamResult result) {
        return result.claim()
                .filter(any -> team.cache()
                        && result.stop() == TeamResult.Stop.DONE
                        && errand.client().asker().isEmpty())
                .map(claim -> cache.teach(errand.task(), claim))
                .orElseGet(() -> CompletableFuture.completedStage(false));
    }

    /** An answer is not lost for its agent being late. */
    private CompletionStage<TeamResult> kept(Errand errand, TeamResult result, boolean taught) {
        Conclusion conclusion = TeamTrace.of(errand, result, workshop.router(), taught);
        return AskPattern.<Agent.Command, String>ask(
                        keeper, ref -> new Agent.Keep(conclusion, ref), KEPT_WITHIN, scheduler)
                .handle((id, late) -> id == null ? result : result.as(id));
    }

    /**
     * The control of one run that has taken {@code tokens}. The answer by which their number is found and those that are drawn share the budget, and both are in its cost;
     * where too little is left for any of these, the first stands.
     */
    private CompletionStage<TeamResult> alone(
            Team team, long tokens, Errand errand, Cancellation cancellation, Consumer<String> progress) {
        Budget whole =
                errand.budget().within(team.budget()).within(workshop.settings().mostBudget());
        AtomicReference<TeamResult> first = new AtomicReference<>();
        return TeamControl.alone(
                team,
                tokens,
                workshop,
                one -> {
                    TeamResult once = first.get();
                    Budget left = once == null
                            ? whole
                            : whole.less(once.cost(), Duration.ofMillis(Math.round(1e3 * once.seconds())));
                    Errand drawn = new Errand(errand.task(), errand.client(), errand.difficulty(), left, true);
                    return runner.run(one, drawn, cancellation, progress).thenApply(result -> {
                        first.compareAndSet(null, result);
                        if (once == null) return result;
                        return result.answer().isEmpty() && result.stop().isOfBudget()
                                ? once.paying(result)
                                : result.paying(once);
                    });
                },
                result -> result);
    }

    private static Optional<String> name(ObjectNode body, String field) {
        return body.has(field) ? Optional.of(Json.name(field, Json.text(body, field, RUN))) : Optional.empty();
    }

    private static String task(ObjectNode object, String expected) {
        String task = Json.text(object, "task", expected).strip();
        if (task.isEmpty()) throw Refusal.badRequest("empty-task", "the task is empty", "at least one word");
        return task;
    }

    /** The history of a team that this node can run, once it has read its chain and knows the fleet's models. */
    private CompletionStage<TeamHistory> ready(String team) {
        CompletionStage<TeamHistory> found = gateway.caughtUp().thenCompose(yes -> known(team));
        return found.thenCombine(workshop.router().refresh(), (history, known) -> {
            runnable(history.current().orElseThrow().team());
            if (known.isEmpty())
                throw new Refusal(
                        409,
                        "no-model",
                        "a team needs a language model, and the fleet has none",
                        "one that `./darm models add` gave it");
            return history;
        });
    }

    @Override
    public CompletionStage<JobView> train(ObjectNode body) {
        Json.onlyFields(body, List.of("team", "tasks", "rounds", "hours", "runs", "budget"), TRAIN);
        List<Integer> hours = hours(body);
        int runs = (int) number(body, "runs", 1, MOST_RUNS, USUAL_RUNS);
        int rounds = (int) number(body, "rounds", 0, MOST_ROUNDS, USUAL_ROUNDS);
        List<TeamTask> tasks = tasks(body);
        if ((rounds > 0 || !hours.isEmpty()) && !TeamTraining.suffice(tasks))
            throw Refusal.badRequest(
                    "bad-tasks",
                    "too few tasks to learn from some, hold some out and test on others: " + tasks.size(),
                    "twenty at least, better 360");
        Budget budget = budget(body, TRAINING);
        return ready(Json.text(body, "team", TRAIN)).thenCompose(history -> {
            TeamHistory.Version version = history.current().orElseThrow();
            return jobs.await(
                    jobs.begin(version.team().name(), version.number(), job -> {
                        Consumer<String> progress = job.progress();
                        if (!hours.isEmpty()) return study(version.team(), tasks, hours, runs, body, job);
                        Examination examination = new Examination(runner, workshop, budget, job.cancellation());
                        return rounds == 0
                                ? TeamControl.of(
                                                version.team(),
                                                TeamTraining.unseen(version, tasks, progress),
                                                examination,
                                                progress)
                                        .thenCompose(control -> control.publish(book, version.team(), progress))
                                : new TeamTraining(history, tasks, book, examination, progress).train(rounds);
                    }),
                    0,
                    0);
        });
    }

    /** The limits that {@code body} leaves out grow with the study, which that of a training would end in its first hours; but not where a model has a price, for nobody has asked for that bill. */
    private CompletionStage<ConvergenceStudy.Report> study(
            Team team, List<TeamTask> tasks, List<Integer> hours, int runs, ObjectNode body, Jobs.Handle job) {
        boolean paid =
                workshop.router().known().stream().anyMatch(one -> one.model().price() > 0);
        Budget usual = Budget.of(new Checked(TRAINING, "budget"))
                .raisedTo(paid ? 0 : ConvergenceStudy.calls(team, tasks, hours, runs, workshop.settings()));
        Budget budget = budget(
                body,
                ConfigFactory.parseMap(Map.of(
                        "tokens",
                        usual.tokens(),
                        "calls",
                        usual.calls(),
                        "joules",
                        usual.joules(),
                        "time",
                        usual.time())));
        job.progress()
                .accept(String.format(
                        Locale.ROOT,
                        "it may take up to %,d calls and %,d tokens; --calls and --tokens set other limits",
                        budget.calls(),
                        budget.tokens()));
        return new ConvergenceStudy(
                        team, tasks, new Examination(runner, workshop, budget, job.cancellation()), job.progress())
                .carryOut(hours, runs);
    }

    @Override
    public CompletionStage<JobView> teach(ObjectNode body) {
        Json.onlyFields(body, List.of("tasks", "budget"), TEACH);
        List<TeamTask> tasks = tasks(body);
        for (TeamTask task : tasks)
            if (task.answer().isEmpty())
                throw Refusal.badRequest(
                        "bad-task",
                        "task " + (tasks.indexOf(task) + 1) + " has no answer",
                        "the right answer with each task");
        Budget budget = budget(body, TRAINING);
        return workshop.router().refresh().thenCompose(known -> {
            if (known.size() < 2)
                throw new Refusal(
                        409,
                        "no-choice",
                        "the fleet has " + Plural.of(known.size(), "model") + ", so the router has no choice",
                        "two or more, which `./darm models add` gives it");
            return begun(job -> new RouterTeaching(
                            new Examination(runner, workshop, budget, job.cancellation()), job.progress())
                    .teach(tasks));
        });
    }

    @Override
    public CompletionStage<JobView> pull(ObjectNode body) {
        Json.onlyFields(body, List.of("hash"), PULL);
        String hash = Json.text(body, "hash", PULL);
        if (!ModelFiles.isHash(hash)) throw Refusal.badRequest("bad-hash", "'" + hash + "' is no hash", PULL);
        return begun(job -> store.pullAside(hash, job.progress(), job.cancellation()::isCancelled)
                .thenApply(path -> Map.of("path", path.toString())));
    }

    /** Begins work that belongs to no team, and does not wait for it. */
    private CompletionStage<JobView> begun(Function<Jobs.Handle, CompletionStage<?>> work) {
        return jobs.await(jobs.begin(null, null, work), 0, 0);
    }

    /** Those of a study, rising; none for a training. */
    private static List<Integer> hours(ObjectNode body) {
        if (!body.has("hours")) return List.of();
        SortedSet<Integer> hours = new TreeSet<>();
        body.path("hours").forEach(hour -> hours.add(hour.isInt() ? hour.asInt() : 0));
        if (hours.isEmpty() || hours.first() < 1 || hours.last() > MOST_HOURS)
            throw Refusal.badRequest(
                    "bad-hours", "'hours' is " + body.path("hours"), "a list of whole numbers from 1 to " + MOST_HOURS);
        return List.copyOf(hours);
    }

    /** Each task once, or it would count twice. */
    private static List<TeamTask> tasks(ObjectNode body) {
        Map<String, TeamTask> tasks = new LinkedHashMap<>();
        for (JsonNode one : body.path("tasks")) {
            if (!(one instanceof ObjectNode object)) throw Refusal.badRequest("bad-task", "a task is no object", TRAIN);
            Json.onlyFields(object, List.of("task", "answer", "exact"), TRAIN);
            String task = task(object, TRAIN);
            tasks.putIfAbsent(
                    task,
                    new TeamTask(
                            task,
                            object.path("answer").asText("").strip(),
                            object.path("exact").asBoolean()));
        }
        if (tasks.isEmpty() || tasks.size() > MOST_TASKS)
            throw Refusal.badRequest("bad-tasks", "different tasks: " + tasks.size(), "1 to " + MOST_TASKS);
        return List.copyOf(tasks.values());
    }

    @Override
    public CompletionStage<JobView> job(String id, int from, int seconds) {
        return jobs.await(id, from, seconds);
    }

    @Override
    public CompletionStage<JobView> cancel(ObjectNode body) {
        return jobs.cancel(body);
    }

    @Override
    public CompletionStage<?> models() {
        return models.models();
    }

    @Override
    public CompletionStage<?> addModel(ObjectNode model) {
        return models.add(model);
    }

    @Override
    public CompletionStage<?> removeModel(ObjectNode request) {
        return models.remove(request);
    }

    @Override
    public CompletionStage<?> probe(ObjectNode request) {
        return models.probe(request);
    }

    @Override
    public CompletionStage<?> route(ObjectNode request) {
        return models.route(request);
    }
}
