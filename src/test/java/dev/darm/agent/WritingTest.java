package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.model.Completion;
import dev.darm.model.Prompt;
import dev.darm.model.TextModel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class WritingTest {

    private static final Prompt USUAL = new Prompt("Answer from the sources.", "Who waters?");

    private final List<String> offered = new ArrayList<>();

    private record Models(List<String> names) implements TextModel {
        @Override
        public CompletionStage<Completion> generate(Prompt prompt) {
            return new CompletableFuture<>();
        }

        @Override
        public TextModel beginningWith(String name) {
            return new Models(List.of(name));
        }
    }

    private Writing chosen(int place, String... models) {
        AnswerPolicy policy = new AnswerPolicy() {
            @Override
            public String writer(String answer, String question, List<String> ways) {
                offered.addAll(ways);
                return ways.get(place);
            }
        };
        return Writing.chosen(policy, "1", "Who waters?", new Models(List.of(models)));
    }

    @Test
    void theFirstWayLeavesPromptAndModelsAsTheyAre() {
        Writing way = chosen(0, "small");

        assertThat(offered).containsExactly("tell", "copy");
        assertThat(way.worded(USUAL)).isEqualTo(USUAL);
    }

    @Test
    void eachOfSeveralModelsIsOfferedWithEachPrompt() {
        Writing way = chosen(5, "small", "large");

        assertThat(offered).hasSize(6).endsWith("tell by large", "copy by large");
        assertThat(way.model().names()).containsExactly("large");
        assertThat(way.worded(USUAL).system()).contains("word for word").endsWith(USUAL.system());
    }
}
