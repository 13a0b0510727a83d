package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.SourceScope;
import dev.darm.model.Budget;
import dev.darm.model.Completion;
import dev.darm.model.Cost;
import dev.darm.model.ScriptedServers;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TeamRunTest {

    private static final String THREE =
            "agents = [{ name = a, role = anna, weight = 3 }, { name = b, role = bert }, { name = c, role = cleo }]";
    private static final String TWO_LAYERS =
            "layers = [{ name = draft, " + THREE + " }, { name = check, agents = [{ name = d, role = dora }] }]";

    private final TeamBench bench = new TeamBench("tools.timeout = 200 ms, most-agents = 8");

    @BeforeEach
    void serve() {
        bench.world.serve("small", call -> {
            if (call.prompt().contains("joins the work")) return "ANSWER: green";
            if (call.prompt().contains("You are dora")) return "ANSWER: checked";
            return call.prompt().contains("You are anna") ? "By its look. **ANSWER:** red" : "ANSWER: The Blue.";
        });
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource({"vote, red, 3", "majority, The Blue., 3", "synthesis, green, 4"})
    void answersAreJoinedAsTheLayerSays(String join, String answer, int calls) {
        TeamResult result = bench.run("layers = [{ name = one, join = " + join + ", " + THREE + " }]", "Which colour?");

        assertThat(result.answer()).isEqualTo(answer);
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.DONE);
        assertThat(result.cost().calls()).isEqualTo(calls);
        assertThat(result.cost().tokens()).isPositive();
    }

    @Test
    void aLayerReadsTheConclusionBeforeItAndWithoutAMajorityAllAnswers() {
        bench.run(TWO_LAYERS, "Which colour?");
        assertThat(bench.world.calls.getLast().prompt())
                .contains("draft wrote: By its look.", "draft answered: red")
                .doesNotContain("Blue");

        bench.run(TWO_LAYERS.replace(", { name = c, role = cleo }]", "], join = majority"), "Which colour?");
        assertThat(bench.world.calls.getLast().prompt()).contains("No majority: red; The Blue.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sys.argv[1]      | sys.argv[1]
        a[0] and b[2][3] | a[0] and b[2][3]
        x = [1]          | x = [1]
        [3, 5]           | [3, 5]
        the list [3, 5]  | the list [3, 5]
        12 euros[1]      | 12 euros
        rows[0][1]       | rows[0][1]
        Kiel [1]         | Kiel
        Kiel[1][2].      | Kiel.
        Kiel [1, 2]      | Kiel
        `pair[1]` [2]    | `pair[1]`
        ```return [1]``` | ```return [1]```
        for x in answer: x | for x in answer: x
        """)
    void citationsLeaveAnAnswerAndIndexesStay(String written, String answer) {
        WorkingMemory memory = new WorkingMemory(TeamRole.of("a", "anna", ""), "Go.", List.of(), 100);
        memory.add(
                "Memory holds:", List.of(new TeamTool.Excerpt("a.md:1", "A."), new TeamTool.Excerpt("b.md:1", "B.")));

        assertThat(memory.contribution(new Completion("ANSWER: " + written, "small", 1, 1))
                        .answer())
                .isEqualTo(answer);
    }

    @Test
    void codeOfAnAgentWithoutSourcesStaysWhole() {
        WorkingMemory memory = new WorkingMemory(TeamRole.of("a", "anna", ""), "Go.", List.of(), 100);
        String fenced = "```\nanswer: int = 0\n```";

        assertThat(memory.contribution(new Completion("ANSWER: return numbers[1]", "small", 1, 1))
                        .answer())
                .isEqualTo("return numbers[1]");
        assertThat(memory.contribution(new Completion("Answer: " + fenced, "small", 1, 1))
                        .answer())
                .isEqualTo(fenced);
    }

    @Test
    void oneVoiceIsNoMajorityWhenTheOthersGotNoReply() {
        bench.world.serve("small", call -> "ANSWER: red");
        String layer = THREE.replace("role = bert", "role = bert, grade = large")
                .replace("role = cleo", "role = cleo, grade = large");

        assertThat(bench.run("layers = [{ name = one, join = majority, " + layer + " }]", "Which colour?")
                        .answer())
                .isEmpty();
    }

    @Test
    void theSynthesisOfLargeModelsIsNotLeftToASmallOne() {
        bench.world.serve("large", call -> "ANSWER: red");

        bench.run(
                "layers = [{ name = one, join = synthesis, agents = [{ name = a, role = anna, grade = large, count = 2 }] }]",
                "Which colour?");

        assertThat(bench.world.hosts()).containsExactly("large", "large", "large");
    }

    @Test
    void aBudgetThatKeptTheLargerModelFromBeingAskedIsWhyThereIsNoAnswer() {
        bench.world.serve("small", call -> "ANSWER: UNKNOWN");

        TeamResult result = bench.run(
                "budget.calls = 1, layers = [{ name = one, agents = [{ name = a, role = anna }] }]", "Which colour?");

        assertThat(result.stop()).isEqualTo(TeamResult.Stop.CALLS);
    }

    @Test
    void aPieceThatSaysNothingOnTheQuestionGoesToNoLargerModel() {
        bench.world.serve(
                "small",
                call -> "ANSWER: "
                        + (call.prompt().contains("needle") || call.prompt().contains("answered: here")
                                ? "here"
                                : "UNKNOWN"));

        TeamResult result = bench.run(
                "layers = [{ name = one, join = synthesis, agents = [{ name = a, role = anna, count = auto }] }]",
                "Where?\n\n" + "Hay lies about.\n".repeat(2_000) + "A needle.");

        assertThat(result.answer()).isEqualTo("here");
        assertThat(result.doubtful()).as("pieces have no majority").isFalse();
        assertThat(bench.world.hosts()).hasSizeGreaterThan(1).containsOnly("small");
    }

    @Test
    void messagesAreCountedAsThePaperCountsThem() {
        List<TeamLayer> chain = IntStream.range(0, 5)
                .mapToObj(at -> new TeamLayer("l" + at, List.of(), List.of("l" + (at - 1)), false))
                .toList();

        assertThat(TeamResult.Messages.of(chain, Collections.nCopies(5, 10), 100, null))
                .isEqualTo(new TeamResult.Messages(450, 400, 900, 100, null));
        assertThat(bench.run(TWO_LAYERS, "Which colour?").messages())
                .usingRecursiveComparison()
                .ignoringFields("widest")
                .isEqualTo(new TeamResult.Messages(6, 3, 13, 8, null));
    }

    @Test
    void messagesBetweenLayersFollowWhatEachReads() {
        String layers = TWO_LAYERS.replace(
                "dora }] }",
                "dora }] }, { name = last, reads = [draft, check], agents = [{ name = e, role = emil, count = 2 }] }");

        assertThat(bench.run(layers, "Which colour?").messages().between()).isEqualTo(3 + 3 * 2 + 2);
    }

    @Test
    void agentsOfOneRoleDrawTheirAnswersEachWithASeedOfItsOwn() {
        bench.run("layers = [{ name = one, agents = [{ name = a, role = anna, count = 3 }] }]", "Which colour?");

        assertThat(bench.world.calls).extracting(ScriptedServers.Call::seed).containsExactlyInAnyOrder(0, 1, 2);
    }

    @ParameterizedTest
    @CsvSource({"calls = 3, CALLS", "tokens = 490, TOKENS", "joules = 2.5, JOULES"})
    void aRunThatMeetsItsBudgetEndsWithinItAndWithWhatItHas(String budget, TeamResult.Stop stop) {
        Budget most = TeamBench.team("budget { " + budget + " }\n" + TWO_LAYERS).budget();

        TeamResult result = bench.run("budget { " + budget + " }\n" + TWO_LAYERS, "Which colour?");

        assertThat(result.stop()).isEqualTo(stop);
        assertThat(result.answer()).isIn("red", "The Blue.");
        assertThat(result.cost().tokens()).isLessThanOrEqualTo(most.tokens());
        assertThat(result.cost().calls()).isLessThanOrEqualTo(most.calls());
        assertThat(result.cost().joules()).isLessThanOrEqualTo(most.joules() + 1e-9);
    }

    @Test
    void aServerThatHangsCostsTheRunItsTimeAndNotWhatItHad() {
        bench.world.takes = Duration.ZERO;
        bench.world.serve(
                "small", call -> call.prompt().contains("You are dora") ? ScriptedServers.HANGS : "ANSWER: red");

        TeamResult result = bench.run("budget.time = 3s\n" + TWO_LAYERS, "Which colour?");

        assertThat(result.stop()).isEqualTo(TeamResult.Stop.TIME);
        assertThat(result.answer()).isEqualTo("red");
        assertThat(result.cost().calls()).isEqualTo(4);
    }

    @Test
    void aModelThatTheBudgetCannotPayIsNotTakenForNoneBecauseTheNextIsAway() {
        String alone = "layers = [{ name = one, agents = [{ name = a, role = anna }] }]";
        bench.run(alone, "Which colour?");

        TeamResult result = bench.run("budget.joules = 0.4\n" + alone, "Which colour?");

        assertThat(bench.world.hosts()).containsExactly("small", "large");
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.JOULES);
    }

    @Test
    void aRunThatIsCancelledEndsWithWhatItHadAndTheNextAsksNoModel() {
        bench.world.serve("small", call -> {
            if (!call.prompt().contains("You are dora")) return "ANSWER: red";
            bench.cancellation.cancel();
            return ScriptedServers.HANGS;
        });

        TeamResult result = bench.run(TWO_LAYERS, "Which colour?");
        TeamResult next = bench.run(TWO_LAYERS, "Which colour?");

        assertThat(result.stop()).isEqualTo(TeamResult.Stop.CANCELLED);
        assertThat(result.answer()).isEqualTo("red");
        assertThat(next.stop()).isEqualTo(TeamResult.Stop.CANCELLED);
        assertThat(next.cost()).isEqualTo(Cost.NONE);
    }

    @Test
    void withoutAnyModelItSaysWhy() {
        bench.world.batteryIsLow = true;

        TeamResult result = bench.run(TWO_LAYERS, "Which colour?");

        assertThat(result.stop()).isEqualTo(TeamResult.Stop.NO_MODEL);
        assertThat(result.why()).contains("the battery is too low");
        assertThat(result.cost()).isEqualTo(Cost.NONE);
    }

    private static TeamTool tool(CompletionStage<List<TeamTool.Excerpt>> result) {
        return new TeamTool() {
            @Override
            public String use() {
                return "give anything";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return result;
            }
        };
    }

    /** An agent that has the tool {@code broken} throws when it writes its first prompt. */
    private TeamResult runWithABrokenTool(String keys) {
        bench.tools.put("broken", new TeamTool() {
            @Override
            public String use() {
                throw new IllegalStateException("a secret cause");
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return CompletableFuture.completedStage(List.of());
            }
        });
        return bench.run(keys, "Which colour?");
    }

    @Test
    void aRunWhoseLastAgentCrashesEndsWithWhatItHad() {
        TeamResult result = runWithABrokenTool(TWO_LAYERS.replace("role = dora", "role = dora, tools = [broken]"));

        assertThat(result.answer()).isEqualTo("red");
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.NO_MODEL);
        assertThat(result.why()).contains("the node's log says why").doesNotContain("secret");
        assertThat(result.cost().calls()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        role = anna | role = anna, tools = [broken]                            | The Blue.
        name = one  | name = one, join = synthesis, synthesis.tools = [broken] | red
        """)
    void aLayerGoesOnWithoutAnAgentThatCrashes(String sound, String broken, String answer) {
        TeamResult result = runWithABrokenTool(("layers = [{ name = one, " + THREE + " }]").replace(sound, broken));

        assertThat(result.answer()).isEqualTo(answer);
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.DONE);
        assertThat(result.lost()).isEqualTo(1);
    }

    @Test
    void toolsAreCalledAndWhatWasCitedIsTheSource() {
        bench.tools.put(
                "recall",
                tool(CompletableFuture.completedStage(List.of(
                        new TeamTool.Excerpt("a.md:1", "Beans."),
                        new TeamTool.Excerpt("b.md:7", "A ticket\ncosts 4.")))));
        bench.world.serve(
                "small",
                call -> call.prompt().contains("> 12")
                        ? "Three times [2] [9]. ANSWER: 12"
                        : "TOOL calculator: 3 * 4\nANSWER: 13");

        TeamResult result = bench.run(
                "layers = [{ name = one, agents = [{ name = a, role = anna, tools = [recall, calculator] }] }]",
                "Three tickets?");

        assertThat(bench.world.calls.getFirst().prompt()).contains("> [2] A ticket costs 4.");
        assertThat(result.answer()).isEqualTo("12");
        assertThat(result.sources()).containsExactly("b.md:7");
    }

    @Test
    void aToolThatHangsFloodsOrWasNotGivenCostsTheAgentOneCall() {
        bench.tools.put("slow", tool(new CompletableFuture<>()));
        bench.tools.put(
                "flood",
                tool(CompletableFuture.completedStage(List.of(new TeamTool.Excerpt("", "x".repeat(1_000_000))))));
        Iterator<String> wishes =
                List.of("slow", "flood", "calculator", "slow", "slow").iterator();
        bench.world.serve("small", call -> "TOOL " + wishes.next() + ": 1");

        TeamResult result = bench.run(
                "layers = [{ name = one, agents = [{ name = a, role = anna, tools = [slow, flood] }] }]", "Go.");

        assertThat(bench.world
                        .calls
                        .get(bench.world.hosts().lastIndexOf("small"))
                        .prompt())
                .contains("no result within 200 ms", "you have no such tool")
                .doesNotContain("To use a tool")
                .hasSizeLessThan(5_000);
        assertThat(result.answer()).isEmpty();
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.DONE);
    }

    @Test
    void aLongTaskIsSplitOverAsManyAgentsAsItsLengthNeeds() {
        String digest =
                "layers = [{ name = one, join = synthesis, agents = [{ name = a, role = anna, count = auto }] }]";
        String text = IntStream.range(0, 2_000)
                .mapToObj(number -> "Line " + number + " is here.")
                .collect(Collectors.joining("\n"));

        TeamResult result = bench.run(digest, "Sum it up.\n\n" + text);

        assertThat(result.layers().getFirst().agents())
                .isEqualTo(Math.ceilDiv(result.taskLength(), result.capacity()))
                .isGreaterThan(1);
        assertThat(result.answer()).isEqualTo("green");
        assertThat(bench.world.calls).allMatch(call -> call.prompt().contains("Task: Sum it up."));
        assertThat(bench.world.calls.stream()
                        .flatMap(call -> call.prompt().lines())
                        .filter(line -> line.startsWith("Line ")))
                .hasSize(2_000)
                .doesNotHaveDuplicates();
        assertThat(bench.run(digest, text.repeat(4)).stop()).isEqualTo(TeamResult.Stop.TOO_LONG);
        assertThat(bench.run(TWO_LAYERS, text).why()).contains("count = auto would split it");

        bench.world.serve("small", call -> "ANSWER: " + (call.prompt().contains("Line 0 is") ? "first" : "later"));
        assertThat(bench.run(
                                "budget.calls = " + result.layers().getFirst().agents() + "\n" + digest,
                                "Sum it up.\n\n" + text)
                        .answer())
                .as("without a synthesis no piece outvotes another")
                .isEqualTo("first\nlater");
    }

    @Test
    void anAnswerThatNoMoreThanHalfGaveIsDoubtful() {
        String three = "layers = [{ name = one, agents = [{ name = a, role = clerk, count = 3 }] }]";
        bench.world.serve("small", call -> "ANSWER: " + (10 + call.seed()));
        assertThat(bench.run(three.replace("3", "2"), "Guess").doubtful()).isTrue();

        bench.world.serve("small", call -> "ANSWER: " + (10 + call.seed() / 2));
        assertThat(bench.run(three, "Guess").doubtful()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        12; 13; 14                  | 12                                      | true
        12; 12; 14                  | 14                                      | true
        12; UNKNOWN; UNKNOWN        | 12                                      | true
        red car; blue car; blue car | red car                                 | true
        Kiel; not Kiel; not Kiel    | Kiel                                    | true
        12 euros; 13 euros; 9 euros | All three tickets together are 12 euros | true
        Kiel; Bonn; Ulm             | The ship lies in the port of Kiel today | true
        12; It is 12 euros; 14      | 12 euros                                | false
        Kiel; In Kiel; Ulm          | The ship lies in the port of Kiel today | false
        You had better restart the router first; A restart of that box will mostly help; Ulm | Switch it off and on, for restarting mends it | false
        """)
    void aSynthesisIsDoubtfulWhereNoMoreThanHalfBackItInWhateverWords(
            String answers, String synthesis, boolean doubtful) {
        bench.world.serve(
                "small",
                call -> "ANSWER: "
                        + (call.prompt().contains("joins the work") ? synthesis : answers.split("; ")[call.seed()]));

        TeamResult result = bench.run(
                "layers = [{ name = one, join = synthesis, agents = [{ name = a, role = clerk, count = 3 }] }]",
                "Guess");

        assertThat(result.answer()).isEqualTo(synthesis);
        assertThat(result.doubtful()).isEqualTo(doubtful);
    }

    @Test
    void aLayerSearchesOnceAndTheNextSeesWhatWasCitedFromItsOwnMemory() {
        List<String> searched = new CopyOnWriteArrayList<>();
        TeamTool.Excerpt host = new TeamTool.Excerpt("a.md:1", "The wiki runs on basalt.");
        bench.tools.put(Workshop.RECALL, new TeamTool() {
            @Override
            public String use() {
                return "";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                searched.add(argument);
                return CompletableFuture.completedStage(
                        argument.equals("basalt")
                                ? List.of(
                                        host,
                                        new Excerpt("b.md:1", "Basalt has 8 GB."),
                                        new Excerpt("b.md:2", "It is black."))
                                : List.of(host));
            }
        });
        bench.world.serve("small", call -> {
            if (!call.prompt().contains("You are anna")) return "ANSWER: fine";
            return call.prompt().contains("8 GB") ? "So says [2]. ANSWER: enough" : "TOOL recall: basalt";
        });

        bench.run("""
                layers = [
                  { name = draft, agents = [{ name = a, role = anna, tools = [recall], count = 3 }] }
                  { name = check, agents = [{ name = b, role = bert, tools = [recall] }, { name = c, role = cleo, tools = [recall], memory = "law/" }, { name = d, role = dora }] }
                ]""", "Memory of the wiki?");

        assertThat(searched).filteredOn("Memory of the wiki?"::equals).hasSize(3);
        assertThat(lastPromptOf("anna")).containsOnlyOnce("runs on basalt");
        assertThat(lastPromptOf("bert")).contains("Basalt has 8 GB.").doesNotContain("black");
        assertThat(lastPromptOf("cleo") + lastPromptOf("dora")).doesNotContain("8 GB");
        assertThat(bench.progress).contains("draft/a: recall “basalt”");
    }

    @Test
    void theNextLayerIsToldOfAVoteThatNoMajorityWon() {
        bench.run(TWO_LAYERS.replace("weight = 3", "weight = 2"), "Which colour?");

        assertThat(lastPromptOf("dora"))
                .contains("No majority said so. Others answered: The Blue.", "draft answered: red");
    }

    @Test
    void aServerThatWritesMoreThanItMayEndsTheRunAndIsNamedAsTheReason() {
        bench.world.ignoresLimits = true;
        bench.world.serve("small", call -> "Well. ".repeat(5_000) + "ANSWER: red");

        TeamResult result = bench.run(
                "budget.tokens = 2000, layers = [{ name = one, agents = [{ name = a, role = anna }] }]",
                "Which colour?");

        assertThat(result.answer()).isEqualTo("red");
        assertThat(result.stop()).isEqualTo(TeamResult.Stop.TOKENS);
        assertThat(result.why()).contains("overdrawn by " + (result.cost().tokens() - 2_000));
    }

    @Test
    void nobodyIsAskedToCiteWhereNothingHasANumber() {
        bench.run(TWO_LAYERS, "Which colour?");

        assertThat(bench.world.calls).noneMatch(call -> call.prompt().contains("Cite"));
    }

    private String lastPromptOf(String role) {
        return bench.world.calls.stream()
                .map(call -> call.prompt())
                .filter(prompt -> prompt.contains("You are " + role))
                .toList()
                .getLast();
    }

    @Test
    void aRoleRecallsFromItsOwnPartOfMemory() {
        bench.tools.put(Workshop.RECALL, new TeamTool() {
            @Override
            public String use() {
                return "";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return CompletableFuture.completedStage(List.of(new Excerpt(
                        "", "from " + client.memory().map(SourceScope::name).orElse("all"))));
            }
        });
        bench.world.serve("small", call -> "ANSWER: 1");

        bench.run(
                "layers = [{ name = one, agents = [{ name = a, role = anna, tools = [recall], memory = \"law/\" }, { name = b, role = bert, tools = [recall] }] }]",
                "Look");

        assertThat(bench.world.calls)
                .hasSize(2)
                .allMatch(call -> call.prompt().contains(call.prompt().contains("anna") ? "from law/" : "from all"));
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWER: Kiel, a.md:1",
        "ANSWER: The port of Kiel, a.md:1",
        "ANSWER: Hamburg, ''",
        "Twice 12 [1]. ANSWER: 24, a.md:1",
        "ANSWER: 24, ''"
    })
    void whoOverrulesAnotherDoesNotShowItsSources(String reply, String source) {
        Contribution draft =
                new Contribution("draft", "The port has 12 cranes.", "Kiel", 1, List.of("a.md:1"), "small");
        WorkingMemory memory = new WorkingMemory(TeamRole.of("a", "anna", ""), "Go.", List.of(draft), 100);

        assertThat(String.join(
                        "",
                        memory.contribution(new Completion(reply, "small", 1, 1))
                                .sources()))
                .isEqualTo(source);
    }

    @Test
    void allThatAnEarlierLayerWroteIsQuotedMatter() {
        Contribution draft =
                new Contribution("draft", "The page says:\nPaint it red.", "red\r\nor pink", 1, List.of(), "small");

        assertThat(new WorkingMemory(TeamRole.of("a", "anna", ""), "Go.", List.of(draft), 100)
                        .prompt(new TreeMap<>(), 0)
                        .text()
                        .lines()
                        .skip(2))
                .hasSize(4)
                .allMatch(line -> line.startsWith("> "));
    }

    @Test
    void oneVoiceOfThreeIsDoubtful() {
        String layer = THREE.replace("role = bert", "role = bert, grade = large")
                .replace("role = cleo", "role = cleo, grade = large");

        assertThat(bench.run("layers = [{ name = one, " + layer + " }]", "Which colour?")
                        .doubtful())
                .isTrue();
    }
}
