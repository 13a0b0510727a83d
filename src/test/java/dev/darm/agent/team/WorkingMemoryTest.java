package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.model.ScriptedServers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs whose working memory of 500 tokens is far smaller than the context of their models. */
class WorkingMemoryTest {

    /** With the line break that the scripted server puts between the two parts of a prompt. */
    private static final int MOST_CHARS = 4 * 500 + 1;

    private final TeamBench bench = new TeamBench("working-memory = 500");

    @AfterEach
    void stop() {
        bench.close();
    }

    private List<String> prompts() {
        return bench.world.calls.stream().map(ScriptedServers.Call::prompt).toList();
    }

    @Test
    void earlierConclusionsLoseTheirReasonsAndThenTheirEnds() {
        bench.world.serve("small", call -> {
            if (call.prompt().contains("You are anna")) return "Well. ".repeat(300) + "ANSWER: red";
            return "ANSWER: " + (call.prompt().contains("You are bert") ? "blue ".repeat(390) : "done");
        });

        TeamResult result = bench.run("""
                layers = [
                  { name = one, agents = [{ name = a, role = anna }] }
                  { name = two, agents = [{ name = b, role = bert }] }
                  { name = three, reads = [two, one], agents = [{ name = c, role = cleo }] }]""", "Which colour?");

        assertThat(result.answer()).isEqualTo("done");
        assertThat(prompts()).allMatch(prompt -> prompt.length() <= MOST_CHARS);
        assertThat(prompts().getLast())
                .containsSubsequence("Which colour?", "two answered: blue", "…", "one answered: red");
    }

    @Test
    void resultsOfToolsAreCutAndNoToolIsOfferedOnceItIsFull() {
        bench.tools.put("flood", new TeamTool() {
            @Override
            public String use() {
                return "give anything";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return CompletableFuture.completedStage(List.of(new Excerpt("a.md:1", "water ".repeat(600))));
            }
        });
        bench.world.serve(
                "small", call -> call.prompt().contains("To use a tool") ? "TOOL flood: 1" : "[1] ANSWER: wet");

        TeamResult result =
                bench.run("layers = [{ name = one, agents = [{ name = a, role = anna, tools = [flood] }] }]", "Go.");

        assertThat(result.answer()).isEqualTo("wet");
        assertThat(result.sources()).containsExactly("a.md:1");
        assertThat(prompts()).hasSize(2).allMatch(prompt -> prompt.length() <= MOST_CHARS);
    }

    @Test
    void aTaskThatDoesNotFitBesideThePromptOfALaterRoleCostsNoCall() {
        TeamResult result = bench.run(
                "layers = [{ name = one, agents = [{ name = a, role = anna }] },"
                        + " { name = two, agents = [{ name = b, role = bert, prompt = \"" + "Think. ".repeat(150)
                        + "\" }] }]",
                "Hay. ".repeat(200));

        assertThat(result.stop()).isEqualTo(TeamResult.Stop.TOO_LONG);
        assertThat(result.why()).contains("darm.team.working-memory");
        assertThat(prompts()).isEmpty();
    }

    @Test
    void aToolIsCalledAlsoInTheFormThatAModelWasTrainedOn() {
        for (String reply : List.of(
                "TOOL: calculator: 17+25",
                "<tool_call>\n{\"name\": \"calculator\", \"arguments\": {\"expression\": \"17+25\"}}\n</tool_call>",
                "[TOOL_CALLS][{\"name\": \"calculator\", \"arguments\": \"17+25\"}]"))
            assertThat(WorkingMemory.call(reply)).as(reply).contains(new WorkingMemory.Call("calculator", "17+25"));
        assertThat(WorkingMemory.call("<tool_call>{\"name\": "))
                .as("it is no answer either")
                .isPresent();
        assertThat(WorkingMemory.call("ANSWER: Qwen writes <tool_call>{…} for that."))
                .isEmpty();
    }

    @Test
    void anIndexCitesNoSourceAndAWishForAToolThatIsLeftOverIsTold() {
        bench.tools.put("look", new TeamTool() {
            @Override
            public String use() {
                return "give anything";
            }

            @Override
            public CompletionStage<List<Excerpt>> call(Client client, String argument) {
                return CompletableFuture.completedStage(List.of(new Excerpt("a.md:1", "The pump is red.")));
            }
        });
        String team = "layers = [{ name = one, agents = [{ name = a, role = anna, tools = [look] }] }]";
        bench.world.serve(
                "small",
                call -> call.prompt().contains("pump is red") ? "ANSWER: use a[1] in the loop" : "TOOL look: loops");
        assertThat(bench.run(team, "How to loop?").sources()).isEmpty();

        for (String model : List.of("small", "large")) bench.world.serve(model, call -> "TOOL look: loops");
        assertThat(bench.run(team, "How to loop twice?").toString()).contains("still asked for look");
    }
}
