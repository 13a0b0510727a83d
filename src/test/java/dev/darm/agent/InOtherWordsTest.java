package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Questions that share no word with the sentence that answers them, with the sentence encoder and its model. */
class InOtherWordsTest {

    private static final double CAUTION = 0.7;

    @Test
    void someAreAnsweredRightAndHardlyAnyThatMemoryHasNoAnswerTo() throws IOException {
        List<String> right = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        List<String> shown = new ArrayList<>();
        List<String> unfounded = new ArrayList<>();

        Quiz.ask(Path.of("src/test/resources/agent/in-other-words.json"), Quiz.Part.OTHERS, sentences(), asked -> {
            Extraction.Outcome outcome = asked.outcome(CAUTION);
            switch (outcome) {
                case Extraction.Supported answer ->
                    (asked.isRight(answer.candidate().claim().text()) ? right : asked.fed() ? wrong : unfounded)
                            .add(asked.question());
                case Extraction.Unsupported none -> {
                    if (none.nearest().stream()
                            .anyMatch(one -> asked.isRight(one.claim().text()))) shown.add(asked.question());
                }
            }
        });

        assertThat(right).hasSizeGreaterThanOrEqualTo(24);
        assertThat(shown).hasSizeGreaterThanOrEqualTo(5);

        assertThat(wrong).hasSizeLessThanOrEqualTo(2);
        assertThat(unfounded).isEmpty();
    }

    @Test
    void theFirstNoteOfAMemoryAnswersWhatItSaysAndNoMore() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(sentences()))) {
            agent.learn("bike.md", "The spare key of the bicycle hangs behind the cellar door.");

            assertThat(agent.ask("Where do I find the extra key for my bike?").text())
                    .contains("cellar door");
            assertThat(agent.ask("How much did the bicycle cost?").abstained()).isTrue();
        }
    }

    @Test
    void aQuickSearchListsAsManyAnswersWithSketchesAndSeldomWaitsForTheEncoder() throws IOException {
        List<String> papers = List.of("src/test/resources/agent/household");
        RecallBench alone = RecallBench.of(papers, sentences(), false);
        RecallBench sketched = RecallBench.of(papers, sentences(), true);

        assertThat(sketched.among).isGreaterThanOrEqualTo(alone.among - 1);
        assertThat(sketched.encoded).isLessThan(sketched.asked / 2);
    }

    /** Letters that outdate each other, a manual, minutes and mails; half of the questions have no answer in them. */
    @Test
    void ofAHouseholdsPapersHardlyAnythingIsAnsweredWrong() throws IOException {
        List<String> right = new ArrayList<>();
        List<String> wrong = new ArrayList<>();

        List<String> doubted = new ArrayList<>();

        Quiz.ask(Path.of("src/test/resources/agent/household"), Quiz.Part.WHOLE, sentences(), asked -> {
            Answer answer = Answer.extracted("a", asked.question(), asked.outcome(CAUTION), "", 0);
            if (answer.abstained()) return;
            // these papers outdate each other, and do not disagree
            if (!answer.otherwise().isEmpty()) doubted.add(answer.text() + " " + answer.otherwise());
            // beside the decision to buy it stands that the purchase was cancelled
            boolean said = asked.isRight(answer.text())
                    || answer.nearest().stream().anyMatch(one -> asked.isRight(one.text()));
            (said ? right : wrong).add(asked.question());
        });

        assertThat(doubted).isEmpty();
        assertThat(right).hasSizeGreaterThanOrEqualTo(32);
        assertThat(wrong).hasSizeLessThanOrEqualTo(1);
    }

    /** The sentence encoder a moment after the claims were learned: it has read questions, and no claim yet. */
    private record JustLearned(Sentences sentences) implements Encoder, Reranker {

        @Override
        public String version() {
            return sentences.version();
        }

        @Override
        public int dimensions() {
            return sentences.dimensions();
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            return text.endsWith("?")
                    ? sentences.encode(text)
                    : CompletableFuture.completedStage(new float[dimensions()]);
        }

        @Override
        public CompletionStage<List<Double>> judge(Task task, String question, List<String> passages) {
            return sentences.judge(task, question, passages);
        }
    }

    @Tag("thorough")
    @Test
    void theFirstQuestionsAfterPapersWereFedAreAnsweredToo() throws IOException {
        List<String> right = new ArrayList<>();
        List<String> wrong = new ArrayList<>();

        Quiz.ask(
                Path.of("src/test/resources/agent/household"), Quiz.Part.WHOLE, new JustLearned(sentences()), asked -> {
                    if (asked.outcome(CAUTION) instanceof Extraction.Supported answer)
                        (Stream.concat(Stream.of(answer.candidate()), answer.also().stream())
                                                .anyMatch(one -> asked.isRight(
                                                        one.claim().text()))
                                        ? right
                                        : wrong)
                                .add(asked.question());
                });

        assertThat(right).hasSizeGreaterThanOrEqualTo(25).contains("Where is the parents' evening?");
        assertThat(wrong).hasSizeLessThanOrEqualTo(1);
    }

    static Sentences sentences() throws IOException {
        try {
            return new Sentences();
        } catch (LinkageError e) {
            return Assumptions.abort("the model's library does not run on this platform: " + e);
        }
    }
}
