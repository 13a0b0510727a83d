package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.darm.model.Budget;
import dev.darm.model.Grade;
import dev.darm.model.ModelEntry;
import dev.darm.model.ModelRequest;
import dev.darm.model.Prompt;
import dev.darm.model.Purse;
import dev.darm.model.Rehearsal;
import dev.darm.model.Router;
import dev.darm.model.RouterCore;
import dev.darm.model.RouterSettings;
import dev.darm.model.RoutingCurve;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The small model can add, and has a plausible wrong answer to every riddle; the large one can do both. */
class RouterTeachingTest {

    private static final List<TeamTask> TASKS = IntStream.range(0, 300)
            .mapToObj(number -> new TeamTask((number < 150 ? "Add up the bill " : "Solve the riddle ") + number, "7"))
            .toList();

    private final TeamBench bench = new TeamBench("");

    RouterTeachingTest() {
        bench.world.serve("small", call -> call.prompt().contains("riddle") ? "ANSWER: 3" : "ANSWER: 7");
        bench.world.serve("large", call -> "ANSWER: 7");
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private RouterTeaching.Report teach(Budget budget) {
        return TeamBench.done(new RouterTeaching(
                        new Examination(bench.runner, bench.workshop, budget, bench.cancellation), bench.progress::add)
                .teach(TASKS));
    }

    private ModelRequest request(String task) {
        return new ModelRequest(
                        new Prompt("", task),
                        task,
                        ModelRequest.USUAL,
                        Grade.TINY,
                        64,
                        new Purse(TeamBench.AMPLE, bench.world::nanoTime),
                        any -> true,
                        false)
                .comparedBy(said -> Optional.of(said.text()));
    }

    private String first(Router router, String task) {
        TeamBench.done(router.refresh());
        return router.route(request(task)).getFirst().model().name();
    }

    private Router probed(String overrides) {
        Router router = bench.world.router(overrides);
        router.known().forEach(known -> TeamBench.done(router.probe(known.model())));
        return router;
    }

    private Router anotherNode(String large) {
        String servers =
                "model.servers = [{ name = small, url = \"http://small/v1\", billions = 3 }, { name = large, url = \"http://large/v1\", billions = 70, model = %s }]";
        return new Router(
                "n2",
                RouterSettings.of(ConfigFactory.parseString(servers.formatted(large))
                        .withFallback(ConfigFactory.defaultReference().getConfig("darm"))),
                bench.world,
                bench.world);
    }

    @Test
    void everyNodeLearnsWhichModelAnswersWhat() {
        Router other = anotherNode("large");
        assertThat(first(other, "Solve the riddle 500")).isEqualTo("small");

        RouterTeaching.Report report = teach(TeamBench.AMPLE);

        assertThat(report.models()).extracting(RouterTeaching.Marks::right).containsExactly(150, 300);
        assertThat(report.cost().calls()).isEqualTo(600);
        for (Router router : List.of(bench.workshop.router(), other)) {
            assertThat(first(router, "Solve the riddle 500")).isEqualTo("large");
            assertThat(first(router, "Add up the bill 500")).isEqualTo("small");
        }
    }

    @Test
    void wrongAnswersThatPassInDailyUseDoNotWaterItDown() {
        teach(TeamBench.AMPLE);
        Router router = bench.workshop.router();
        bench.world.stop("large");

        for (int number = 0; number < 2_000; number++)
            TeamBench.done(router.generate(request("Solve the riddle " + number)));

        assertThat(router.route(request("Solve the riddle 500")))
                .filteredOn(option -> option.model().name().equals("small"))
                .allMatch(option -> option.likely() < 0.3);
    }

    @Test
    void anotherModelUnderTheSameNameBeginsAnew() {
        teach(TeamBench.AMPLE);

        assertThat(TeamBench.done(anotherNode("newer").refresh()))
                .extracting(known -> known.outcomes())
                .containsExactly(300L, 0L);
    }

    @Test
    void itEndsWithinItsBudgetAndKeepsWhatItHas() {
        RouterTeaching.Report report = teach(new Budget(1_000_000, 50, 1e9, Duration.ofDays(1)));

        assertThat(report.halted()).contains("calls");
        assertThat(bench.world.calls).hasSize(50);
        assertThat(TeamBench.done(anotherNode("large").refresh())).allMatch(known -> known.outcomes() == 25);
    }

    @Test
    void aServerThatIsAwayIsNotCalledWrongAndTheOthersGoOn() {
        bench.world.stop("small");

        RouterTeaching.Report report = teach(TeamBench.AMPLE);

        assertThat(report.models()).extracting(RouterTeaching.Marks::tasks).containsExactly(0, 300);
        assertThat(report.models().getFirst().trouble()).contains("nothing listens");
        assertThat(bench.world.hosts()).filteredOn("small"::equals).hasSize(3);
        assertThat(bench.workshop.router().known().getFirst().outcomes()).isZero();
    }

    @Test
    void aModelWhoseOwnBatteryIsLowIsNotAsked() {
        Router router = bench.workshop.router();
        TeamBench.done(router.list(
                "hut",
                Optional.of(ModelEntry.parse(
                        "{\"name\": \"hut\", \"url\": \"http://hut/v1\", \"billions\": 1, \"node\": \"n6, n7\"}"))));
        router.heardOf("n7", new RouterCore.Supply(true, false));

        assertThat(teach(TeamBench.AMPLE).models().getFirst().trouble()).contains("battery");
        assertThat(bench.world.hosts()).doesNotContain("hut").contains("small");
    }

    @Test
    void theCurveShowsWhatRoutingSavesAndAllNodesHaveIt() {
        RoutingCurve.View curve = Objects.requireNonNull(teach(TeamBench.AMPLE).curve());

        assertThat(curve.tasks()).isEqualTo(260);
        // half of the tasks need the large model
        assertThat(curve.chosen().loss()).isZero();
        assertThat(curve.chosen().cost()).isBetween(0.45, 0.9);
        assertThat(curve.points().getLast().loss()).isBetween(0.1, 0.6);
        assertThat(bench.world.calls).hasSize(600);
        Router other = anotherNode("large");
        Router changed = anotherNode("newer");
        for (Router router : List.of(other, changed)) TeamBench.done(router.refresh());
        assertThat(other.curve()).contains(curve);
        assertThat(changed.curve()).isEmpty();
    }

    @Test
    void aNodeThatAcceptsALargeLossAsksTheSmallModelEvenARiddle() {
        // one that is certain to be wrong is not worth even its small price
        bench.world.serve(
                "small", call -> call.prompt().matches("(?s).*riddle \\d+[1-9]\\b.*") ? "ANSWER: 3" : "ANSWER: 7");
        teach(TeamBench.AMPLE);

        assertThat(first(probed("router.loss = 0.6"), "Solve the riddle 501")).isEqualTo("small");
        assertThat(first(probed("router.gain = 1"), "Solve the riddle 501")).isEqualTo("large");
    }

    @Test
    void aSecondTeachingTakesThePlaceOfTheFirstAndIsNoBetterForKnownTasks() {
        RoutingCurve.View first = teach(TeamBench.AMPLE).curve();
        assertThat(teach(TeamBench.AMPLE).curve()).isEqualTo(first);

        bench.world.serve("small", call -> "ANSWER: 7");

        assertThat(Objects.requireNonNull(teach(TeamBench.AMPLE).curve()).points())
                .allMatch(point -> point.loss() == 0);
    }

    @Test
    void aCurveThatALiarWroteNeitherBreaksRoutingNorStaysForEver() {
        teach(TeamBench.AMPLE);
        String honest =
                TeamBench.done(bench.world.read("routing-curves")).getFirst().text();
        bench.world.append(
                "routing-curves",
                honest.replace("\"edition\":1", "\"edition\":2")
                        .replace("\"tasks\":260", "\"tasks\":1000000000000000000"));
        bench.world.append(
                "routing-curves",
                honest.replace("\"edition\":1", "\"edition\":99").replace("\"tasks\":260", "\"tasks\":9000"));
        Router other = anotherNode("large");

        assertThat(first(other, "Solve the riddle 500")).isEqualTo("large");
        assertThat(other.curve().orElseThrow().tasks()).isEqualTo(260);
    }

    @Test
    void aTaughtRouterLosesNoAnswerToExploring() {
        teach(TeamBench.AMPLE);
        Router curious = probed("router.exploration = 1");
        TeamBench.done(curious.refresh());

        assertThat(TeamBench.done(curious.generate(request("Solve the riddle 500")))
                        .model())
                .isEqualTo("large");
    }

    @Test
    void recordsThatAreNoCurveArePassedOver() {
        for (String record :
                List.of("null", "[]", "{}", "{\"models\": [], \"tasks\": 900, \"alone\": [], \"routed\": []}"))
            for (String branch : List.of("routing-curves", "examinations")) bench.world.append(branch, record);

        assertThat(first(anotherNode("large"), "Solve the riddle 500")).isEqualTo("small");
    }

    @Test
    void nothingIsSharedTwice() {
        teach(TeamBench.AMPLE);
        Router other = anotherNode("large");
        TeamBench.done(other.refresh());

        for (Router router : List.of(bench.workshop.router(), other)) TeamBench.done(router.share());

        assertThat(TeamBench.done(bench.world.read("examinations"))).hasSize(2);
        assertThat(TeamBench.done(bench.world.read("routing-curves"))).hasSize(1);
    }

    private static Rehearsal.Misrouting misroutedAt(String settings) {
        try (TeamBench own = new TeamBench("", 10, Optional.empty(), settings)) {
            // no word of a task tells which tenth the small model gets wrong
            own.world.serve(
                    "small",
                    call -> call.prompt().matches("(?s).*(?:bill|riddle) \\d*0\\b.*") ? "ANSWER: 3" : "ANSWER: 7");
            own.world.serve("large", call -> "ANSWER: 7");
            Examination examination = new Examination(own.runner, own.workshop, TeamBench.AMPLE, own.cancellation);
            return Objects.requireNonNull(TeamBench.done(new RouterTeaching(examination, line -> {}).teach(TASKS))
                    .misrouted());
        }
    }

    @Test
    void aCarefulRouterIsToldToRouteTooHighAndAThriftyOneTooLow() {
        Rehearsal.Misrouting careful = misroutedAt("router.loss = 0");
        Rehearsal.Misrouting thrifty = misroutedAt("router.loss = 0.6");

        assertThat(careful.tooLow()).isLessThan(0.02);
        assertThat(careful.tooHigh()).isBetween(0.8, 0.92);
        assertThat(thrifty.tooLow()).isBetween(0.08, 0.12);
        assertThat(thrifty.tooHigh()).isZero();
    }
}
