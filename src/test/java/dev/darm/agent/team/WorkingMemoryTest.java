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
}
