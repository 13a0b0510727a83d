package dev.darm.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.darm.agent.Agent;
import dev.darm.agent.Conclusion;
import dev.darm.agent.Course;
import dev.darm.agent.team.Team;
import dev.darm.agent.team.TeamResult;
import dev.darm.codec.Hash;
import dev.darm.gateway.http.FakeNode;
import dev.darm.gateway.port.JobView;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.TestWorld;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.Tier;
import dev.darm.model.ModelRequest;
import dev.darm.model.Outcome;
import dev.darm.model.Router;
import dev.darm.model.ScriptedServers;
import dev.darm.world.HttpCaller;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The teams and models of a node before scripted servers; recall and the agent that keeps answers are played by the test. */
class TeamDoorTest {

    private static final String TASK = "Which port?";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** On one thread: calls at the same moment would move the one scripted clock for each other, and seem dearer. */
    private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.parseString(
                    "akka.actor.default-dispatcher.fork-join-executor { parallelism-min = 1, parallelism-max = 1 }, "
                            + "akka.actor.provider = local, akka.loglevel = WARNING, darm.team.training.pause = 0s, darm.world.class = \""
                            + NoOutside.class.getName() + "\"")
            .withFallback(ConfigFactory.defaultReference()));

    private final ScriptedServers world = new ScriptedServers();
    private final TestProbe<Recall.Command> recall = KIT.createTestProbe(Recall.Command.class);
    private final TestProbe<Agent.Command> keeper = KIT.createTestProbe(Agent.Command.class);

    /** The door gives its tools a way outside, which none takes here. */
    public static final class NoOutside extends TestWorld {

        public NoOutside(ActorSystem<?> system) {}

        @Override
        public HttpCaller http() {
            return (address, body, timeout) -> CompletableFuture.failedStage(new ConnectException());
        }
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private TeamDoor door(Router router) {
        return door(router, new FakeNode(), recall.getRef());
    }

    private TeamDoor door(Router router, FakeNode node, ActorRef<Recall.Command> memory) {
        TeamDoor.Rooms rooms = new TeamDoor.Rooms(
                router,
                world,
                node,
                memory,
                keeper.getRef(),
                new ModelStore(Path.of("unused"), List.of(), Optional.empty()));
        CompletableFuture<TeamDoor> door = new CompletableFuture<>();
        KIT.spawn(Behaviors.setup(context -> {
            door.complete(
                    new TeamDoor(context, "n1", KIT.system().settings().config().getConfig("darm"), rooms, 100));
            return Behaviors.ignore();
        }));
        return done(door);
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
    }

    /** Stores a team of one agent with these keys, and begins its run. */
    private CompletionStage<TeamResult> run(String keys, ObjectNode request) {
        TeamDoor door = door(world.router(""));
        done(door.save(Team.of(ConfigFactory.parseString(
                        "name = crew, layers = [{ name = one, agents = [{ name = a, role = anna }] }]\n" + keys))
                .json()));
        return door.run(
                        request.put("team", "crew").put("task", TASK).put("wait", JobView.LONGEST_WAIT),
                        Optional.empty())
                .thenApply(job -> (TeamResult) Objects.requireNonNull(job.result(), job.failure()));
    }

    private static LongTermEntry entry(String... sources) {
        return new LongTermEntry(
                Hash.of("port"),
                Claim.of("Artery listens on 25520."),
                Stream.of(sources)
                        .map(uri -> new SourceRef(uri, 12, Hash.of("Ports")))
                        .toList(),
                "",
                0.9,
                1,
                1,
                LongTermEntry.Standing.HELD,
                Instant.EPOCH);
    }

    private void cacheHas(LongTermEntry known, List<LongTermEntry> path) {
        recall.expectMessageClass(Recall.Lookup.class)
                .replyTo()
                .tell(new Found.Hit(known, 0.9, 1, true, Optional.empty(), Optional.empty(), path));
    }

    @ParameterizedTest
    @CsvSource({
        "ports.md, ports.md, ports.md:12",
        "agent:bo/yard/-/1, ports.md, agent:bo/yard/-/1:12",
        "agent:bo/mill/-/1 ports.md, ports.md, ports.md:12",
        "agent:bo/mill/-/1, ports.md, ''",
        "ports.md, agent:bo/mill/-/1, ''"
    })
    void theCacheAnswersForAProjectWhatThatMaySee(String sources, String ofStep, String cited) {
        world.serve("small", call -> "ANSWER: 80");

        CompletionStage<TeamResult> result =
                run("cache = on", JSON.createObjectNode().put("for-project", "yard"));
        cacheHas(entry(sources.split(" ")), List.of(entry(ofStep)));
        keeper.expectMessageClass(Agent.Keep.class).replyTo().tell("n1-a0-1");

        assertThat(done(result).stop()).isEqualTo(cited.isEmpty() ? TeamResult.Stop.DONE : TeamResult.Stop.CACHED);
        assertThat(String.join("", done(result).sources())).isEqualTo(cited);
    }

    @Test
    void aTeamWithAGradeThatNoModelHasIsRefusedBeforeAnyCall() {
        ObjectNode team = Team.of(ConfigFactory.parseString("""
                name = crew, layers = [{ name = one, agents = [{ name = a, role = anna }] }
                  { name = two, agents = [{ name = b, role = bert, grade = large }] }]""")).json();
        done(door(world.router("")).save(team));
        TeamDoor door = door(world.router("servers = [{ name = small, url = \"http://small/v1\", billions = 3 }]"));
        String why = "two/b needs a model of the grade large";

        assertThatThrownBy(() -> done(door.validate(team))).hasMessageContaining(why);
        assertThatThrownBy(() -> done(
                        door.run(JSON.createObjectNode().put("team", "crew").put("task", TASK), Optional.empty())))
                .hasMessageContaining(why);
        assertThat(world.calls).isEmpty();
    }

    @Test
    void anAnswerFromTheCacheIsKeptWithItsTaskAndClaimForAThumb() {
        LongTermEntry known = entry("ports.md");

        CompletionStage<TeamResult> result = run("cache = on", JSON.createObjectNode());
        cacheHas(known, List.of());
        Agent.Keep keep = keeper.expectMessageClass(Agent.Keep.class);
        keep.replyTo().tell("n1-a0-1");

        assertThat(done(result).stop()).isEqualTo(TeamResult.Stop.CACHED);
        assertThat(done(result).id()).isEqualTo("n1-a0-1");
        assertThat(world.calls).isEmpty();
        assertThat(keep.conclusion().course().question()).isEqualTo(TASK);
        assertThat(keep.conclusion().course().stages().getFirst().kind()).isEqualTo(Course.Kind.RRC);
        assertThat(keep.conclusion().output()).containsExactly(known.claim().id());
    }

    @ParameterizedTest
    @CsvSource({"on, '', Artery, true", "off, '', Artery, false", "on, yard, Artery, false", "on, '', Aeron, false"})
    void aClaimThatWasTheAnswerTeachesTheCacheWhereMemoryIsSureOfItToo(
            String cache, String project, String name, boolean taught) {
        String task = "What does " + name + " listen on?";
        LongTermEntry known = entry("ports.md");
        Found.Context found = new Found.Context(
                List.of(new Candidate(
                        Tier.LTM,
                        known.claim(),
                        known.sources(),
                        "",
                        0.9,
                        1,
                        1,
                        1,
                        1,
                        Optional.of(known.commitment()),
                        known.standing(),
                        Optional.empty(),
                        OptionalDouble.of(0.99))),
                Map.of(),
                Map.of(),
                List.of(),
                Set.of(),
                false,
                false);
        ActorRef<Recall.Command> memory = KIT.spawn(Behaviors.receiveMessage(command -> {
            switch (command) {
                case Recall.Lookup lookup -> lookup.replyTo().tell(found);
                case Recall.Search search -> search.replyTo().tell(found);
                default -> recall.getRef().tell(command);
            }
            return Behaviors.same();
        }));
        FakeNode node = new FakeNode();
        node.foundId = known.claim().id().hex();
        TeamDoor door = door(world.router(""), node, memory);
        world.serve("small", call -> "ANSWER: 25520 [1]");
        done(door.save(Team.of(ConfigFactory.parseString("name = crew, cache = " + cache
                        + ", layers = [{ name = one, agents = [{ name = a, role = anna, tools = [recall] }] }]"))
                .json()));
        ObjectNode request = JSON.createObjectNode().put("team", "crew").put("task", task);

        done(door.run(project.isEmpty() ? request : request.put("for-project", project), Optional.empty()));

        Conclusion kept = keeper.expectMessageClass(Agent.Keep.class).conclusion();
        assertThat(kept.inCache()).isEqualTo(taught);
        assertThat(kept.output()).containsExactly(taught ? known.claim().id() : Hash.of("25520"));
        if (taught) recall.expectMessage(new Recall.Answered(task, known.commitment()));
    }

    /** Each call takes 100 ms of 8 watts, so 0.8 joules. */
    @ParameterizedTest
    @CsvSource({"joules = 1, 1", "joules = 5, 6", "calls = 1, 1", "calls = 4, 4"})
    void aControlTakesTheBudgetOnceThoughItFirstFindsWhatAnAnswerCosts(String budget, int calls) {
        world.serve("small", call -> "ANSWER: 25520");

        TeamResult result =
                done(run("budget { " + budget + " }", JSON.createObjectNode().put("alone", 2_000)));

        assertThat(result.answer()).isEqualTo("25520");
        assertThat(world.hosts()).filteredOn("small"::equals).hasSize(calls);
        assertThat(result.cost().calls()).isEqualTo(world.calls.size());
    }

    @Test
    void onlyTheTaskOfATeamIsRoutedByASecondOpinion() {
        Router router = world.router("""
                servers = [
                  { name = wren, url = "http://wren/v1", billions = 3, price = 0.1, watts = 0 }
                  { name = owl, url = "http://owl/v1", billions = 8, price = 0.2, watts = 0 }
                  { name = eagle, url = "http://eagle/v1", billions = 70, price = 10, watts = 0 }]""");
        for (int number = 0; number < 200; number++) {
            String sum = "Add up " + number;
            router.learn("wren", sum, ModelRequest.USUAL, number % 10 < 7 ? Outcome.GOOD : Outcome.WRONG);
            router.learn("owl", sum, ModelRequest.USUAL, number % 10 < 8 ? Outcome.GOOD : Outcome.WRONG);
            router.learn("eagle", sum, ModelRequest.USUAL, number % 20 < 19 ? Outcome.GOOD : Outcome.WRONG);
        }
        TeamDoor door = door(router);

        assertThat(route(door, true))
                .containsExactly(
                        "owl: it answers first",
                        "wren: it gives a second opinion",
                        "eagle: asked where the two differ");
        JsonNode asked =
                JSON.valueToTree(done(door.route(JSON.createObjectNode().put("question", "Add up 7"))));
        assertThat(asked.path("tiers").fieldNames()).toIterable().containsExactly("small", "medium", "large");
        assertThat(asked.path("speedUp").asDouble()).isGreaterThan(2);
        assertThat(route(door, false)).startsWith("eagle: the cheapest that is likely enough");
        assertThat(world.calls).isEmpty();
    }

    private static List<String> route(TeamDoor door, boolean team) {
        JsonNode reply = JSON.valueToTree(done(
                door.route(JSON.createObjectNode().put("question", "Add up 7").put("team", team))));
        List<String> models = new ArrayList<>();
        for (JsonNode one : reply.path("models"))
            models.add(one.path("name").asText() + ": " + one.path("why").asText());
        return models;
    }

    /** The first line of a study of sixty tasks by one agent, which no server answers. */
    private String budgetOfStudy(int hours, ObjectNode request) {
        return budgetOfStudy(hours, request, 0);
    }

    private String budgetOfStudy(int hours, ObjectNode request, int price) {
        TeamDoor door = door(world.router(
                "servers = [{ name = wren, url = \"http://wren/v1\", billions = 3, price = " + price + " }]"));
        done(door.save(Team.of(ConfigFactory.parseString(
                        "name = crew, layers = [{ name = one, agents = [{ name = a, role = anna }] }]"))
                .json()));
        request.put("team", "crew").putArray("hours").add(hours);
        for (int number = 0; number < 60; number++)
            request.withArray("tasks").addObject().put("task", "Add " + number).put("answer", "7");
        JobView job = done(door.job(done(door.train(request)).id(), 0, JobView.LONGEST_WAIT));
        return job.progress().getFirst();
    }

    @Test
    void theBudgetOfAStudyGrowsWithItsHoursButForTheLimitsThatAreGiven() {
        ObjectNode limited = JSON.createObjectNode();
        limited.putObject("budget").put("tokens", 1_000);

        assertThat(budgetOfStudy(2, JSON.createObjectNode())).contains(" 10,000 calls and 5,000,000 tokens");
        assertThat(budgetOfStudy(1_000, JSON.createObjectNode()))
                .containsPattern(" \\d{3},\\d{3} calls and \\d{3},\\d{3},\\d{3} tokens");
        assertThat(budgetOfStudy(1_000, limited)).containsPattern(" \\d{3},\\d{3} calls and 1,000 tokens");
    }

    @Test
    void theBudgetOfAStudyDoesNotGrowWhereAModelIsPaidFor() {
        assertThat(budgetOfStudy(1_000, JSON.createObjectNode(), 2)).contains(" 10,000 calls and 5,000,000 tokens");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aJobNoLongerQuotesWhatWasForgotten(boolean whileItRuns) {
        LongTermEntry known = entry("ports.md");
        TeamDoor door = door(world.router(""));
        done(door.save(Team.of(ConfigFactory.parseString(
                        "name = crew, cache = on, layers = [{ name = one, agents = [{ name = a, role = anna }] }]"))
                .json()));
        String job = done(door.run(JSON.createObjectNode().put("team", "crew").put("task", TASK), Optional.empty()))
                .id();
        cacheHas(known, List.of());
        Agent.Keep keep = keeper.expectMessageClass(Agent.Keep.class);
        erase(whileItRuns ? known.claim().id() : Hash.of("another"));
        keep.replyTo().tell("n1-a0-1");
        if (!whileItRuns) {
            assertThat(done(door.job(job, 0, JobView.LONGEST_WAIT)).toString()).contains("25520.");
            erase(known.claim().id());
        }

        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                done(door.job(job, 0, JobView.LONGEST_WAIT)).toString())
                        .doesNotContain("25520.")
                        .contains("forgotten"));
    }

    private static void erase(Hash claim) {
        KIT.system().eventStream().tell(new EventStream.Publish<>(new MemoryNews.Erased(Hash.of("port"), claim)));
    }
}
