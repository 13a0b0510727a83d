package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.agent.Course;
import dev.darm.codec.Hash;
import dev.darm.memory.knowledge.Skepticism.Stance;
import dev.darm.model.ModelRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three readers and a checker, before a memory that knows the price of a ticket and, contested, the colour of a door. */
class TeamVerdictTest {

    private static final String READERS =
            "{ name = draft, agents = [{ name = a, role = reader, tools = [recall, calculator], count = 3 }] }";
    private static final String CHECKER = "{ name = check, agents = [{ name = b, role = checker }] }";
    private static final Hash PRICE = Hash.of("price");
    private static final Hash OLD = Hash.of("old");
    private static final Hash DOOR = Hash.of("door");
    private static final Hash RIVAL = Hash.of("rival");

    private final TeamBench bench = new TeamBench("");

    TeamVerdictTest() {
        bench.tools.put(Workshop.RECALL, new TeamTool() {
            @Override
            public String use() {
                return "ask";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return CompletableFuture.completedStage(List.of(
                        new Excerpt(
                                "fair.md:3",
                                "A ticket costs 4 euros. (agreed by 3 of 3)",
                                Optional.of(new Held(PRICE, "A ticket costs 4 euros."))),
                        new Excerpt(
                                "hall.md:8",
                                "The door is red.",
                                Optional.of(new Held(DOOR, "The door is red.", true, List.of(RIVAL)))),
                        new Excerpt(
                                "old.md:3",
                                "A ticket costs 2 euros.",
                                Optional.of(new Held(OLD, "A ticket costs 2 euros.", false, List.of(PRICE))))));
            }
        });
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    /** @param readers the replies of the three, with ; between */
    private void say(String readers, String checker) {
        List<String> each = List.of(readers.split(";", -1));
        for (String host : List.of("small", "large"))
            bench.world.serve(
                    host,
                    call -> call.prompt().contains("You are checker") ? checker : each.get(call.seed() % each.size()));
    }

    private TeamResult run(String... layers) {
        return bench.run("layers = [" + String.join(",", layers) + "]", "How much?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ANSWER: 4 [1]     | ANSWER: 4                            | COMMIT | ''
            ANSWER: 4 [1]     | ANSWER: Each ticket is 4 euros. [1]  | COMMIT | ''
            ANSWER: 3         | ANSWER: 99                           | COMMIT | ''
            ANSWER: 4 [1]     | ANSWER: 99                           | FLAG   | earlier layers had sources, and it rests on none
            ANSWER: 4 [1]     | [1] is wrong. ANSWER: 3              | FLAG   | it has a number that neither its sources nor a tool gave
            ANSWER: 4 [1]     | ANSWER: Okafor sells them [1]        | FLAG   | it has a name that neither its sources nor a tool gave
            ANSWER: 4 [1]     | ANSWER: It is not 4 euros [1]        | FLAG   | it denies what its source says, or says what that denies
            ANSWER: red [2]   | ANSWER: red                          | FLAG   | a claim that it rests on is contested
            ANSWER: 2 [3]     | ANSWER: 2                            | FLAG   | a claim that it rests on is outdated
            ANSWER: 4 [1] [3] | ANSWER: 4                            | COMMIT | ''
            """)
    void aLoneCheckerIsBelievedOnlyAsFarAsTheSourcesBearItOut(
            String readers, String checker, Stance stance, String doubt) {
        say(readers, checker);

        TeamResult result = run(READERS, CHECKER);

        assertThat(result.verdict().stance()).isEqualTo(stance);
        assertThat(result.verdict().doubt()).isEqualTo(doubt);
        assertThat(result.answer()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ANSWER: 1;ANSWER: 1;ANSWER: 2             | COMMIT
            ANSWER: 1;ANSWER: UNKNOWN;ANSWER: UNKNOWN | FLAG
            ANSWER: 1;ANSWER: 2;ANSWER: UNKNOWN       | FLAG
            ANSWER: 1;ANSWER: 2;ANSWER: 3             | ABSTAIN
            ANSWER: It is sold at the gate of the fair;ANSWER: You get it at the gate, by the fair;ANSWER: The fair sells them at its own gate | FLAG
            """)
    void onlyAnswersThatSpeakAgainstOneSilenceIt(String readers, Stance stance) {
        say(readers, "");

        TeamResult result = run(READERS);

        assertThat(result.verdict().stance()).isEqualTo(stance);
        assertThat(result.answer().isEmpty()).isEqualTo(stance == Stance.ABSTAIN);
        assertThat(result.withheld()).isEqualTo(stance == Stance.ABSTAIN ? "1" : null);
    }

    @Test
    void aMeasurementAndARunThatIsCutShortWithholdNothing() {
        say("ANSWER: 1;ANSWER: 2;ANSWER: 3", "ANSWER: 4");

        TeamResult measured = TeamBench.done(bench.runner.run(
                TeamBench.team("layers = [" + READERS + "]"), errand(true), bench.cancellation, line -> {}));
        TeamResult cut = bench.run("budget.calls = 3, layers = [" + READERS + "," + CHECKER + "]", "How much?");

        assertThat(cut.stop()).isEqualTo(TeamResult.Stop.CALLS);
        assertThat(List.of(measured, cut))
                .allMatch(one -> one.doubtful() && one.answer().equals("1"));
    }

    private static Errand errand(boolean trial) {
        return new Errand("How much?", TeamTool.Client.of("ada"), ModelRequest.USUAL, TeamBench.AMPLE, trial);
    }

    @ParameterizedTest
    @CsvSource({
        "4 euros [1], true",
        "12 euros [1], false",
        "3 [1], false",
        "4 euros [1] [2], false",
        "red [2], false",
        "4 euros, false"
    })
    void anAnswerIsAClaimOnlyWhereThatHasAllOfIt(String answer, boolean is) {
        say("ANSWER: " + answer, "");

        assertThat(run(READERS).claim()).isEqualTo(is ? Optional.of(PRICE) : Optional.empty());
    }

    @Test
    void reasoningIsShownOnlyWhileMemoryHasAllThatTheAgentsSaw() {
        say("The door is not asked for. ANSWER: 4 [1]", "");

        List<Course.Stage> stages = TeamTrace.of(errand(false), run(READERS), bench.workshop.router(), false)
                .course()
                .stages();

        Course.Stage thought = stages.get(1);
        assertThat(thought.claims()).containsExactly(PRICE, DOOR, RIVAL, OLD);
        assertThat(thought.shown(4)).contains("The door is not asked for.");
        assertThat(thought.shown(3)).doesNotContain("door");
        assertThat(stages.getLast().claims()).containsExactly(PRICE);
    }

    @Test
    void aNumberThatTheCalculatorGaveIsBorneOut() {
        bench.world.serve(
                "small",
                call -> call.prompt().contains("It gave:") ? "ANSWER: 12 euros [1]" : "TOOL calculator: 3 * 4");

        assertThat(run(READERS).verdict().stance()).isEqualTo(Stance.COMMIT);
    }
}
