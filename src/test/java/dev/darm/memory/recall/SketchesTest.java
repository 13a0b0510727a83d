package dev.darm.memory.recall;

import static dev.darm.memory.recall.RecallCoreTest.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Sketch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A quick list goes by a sketch where that agrees with the words, or where the encoder is away. */
class SketchesTest {

    private static final String CAKE = "Runa bakes a cake for each birthday.";
    private static final String PASTRY = "The pastries come out of the oven at six.";
    private static final String MICE = "Mice got into the bean seeds last winter.";

    private static Optional<Sentences> sentences = Optional.empty();

    @BeforeAll
    static void loadTheModel() throws IOException {
        sentences = Optional.of(new Sentences());
    }

    private static Bench notes() throws IOException {
        Bench memory = new Bench("a", Bench.settings(""), sentences);
        for (String claim :
                List.of(CAKE, PASTRY, MICE, "The ferry leaves from pier four.", "The rent is due on the first."))
            memory.learn(entry(claim, Standing.HELD));
        return memory;
    }

    private static List<String> listed(Bench memory, String text) throws IOException {
        return ((Found.Context) memory.glance(text, Care.quickFor(5), MemoryFilter.NONE))
                .candidates().stream().map(one -> one.claim().text()).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Where is the spare key of the shed?",
                "favourite food",
                "Who runs the caf\u00E9 on Sundays?",
                "restart nginx after editing its config"
            })
    void aSketchPointsWhereTheEncoderDoes(String text) {
        assertThat(Sketch.of(text)
                        .cosine(sentences
                                .orElseThrow()
                                .embed(text)
                                .toCompletableFuture()
                                .join()))
                .isGreaterThan(0.75);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\u6F22\u5B57"})
    void whatHasNoKnownWordHasNoDirection(String text) {
        assertThat(Sketch.of(text).direction()).containsOnly(0);
    }

    @Test
    void itAlsoFindsWhatSharesNoWordWithoutTheEncoder() throws IOException {
        try (Bench memory = notes()) {
            assertThat(listed(memory, "who makes cakes and bread")).startsWith(CAKE, PASTRY);
            assertThat(memory.encodedQuestions()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"did rodents eat our grain", "did rodents first eat our grain"})
    void theEncoderIsAskedWhereTheWordsFindNothingOrAnotherThing(String text) throws IOException {
        try (Bench memory = notes()) {
            assertThat(listed(memory, text)).contains(MICE);
            assertThat(memory.encodedQuestions()).isOne();
        }
    }

    @Test
    void itStandsInForAnEncoderThatIsAway() throws IOException {
        try (Bench memory = notes()) {
            memory.encoderFails(true);

            assertThat(listed(memory, "did rodents eat our grain")).startsWith(MICE);
        }
    }

    /** An encoder that is quick enough for a large memory. */
    private record Sketching(String version, int dimensions) implements Encoder {

        @Override
        public CompletionStage<float[]> encode(String text) {
            return CompletableFuture.completedStage(Sketch.of(text).vector());
        }
    }

    @Test
    void inALargeMemoryARareNameLeavesOutWhatIsSaidOfOthers() throws IOException {
        try (Bench memory = new Bench("a", Bench.settings(""), Optional.of(new Sketching(Sketch.ENCODER, 384)))) {
            memory.learn(entry(CAKE, Standing.HELD));
            memory.learn(entry(PASTRY, Standing.HELD));
            assertThat(listed(memory, "Which desserts and sweets does Runa make?"))
                    .containsExactly(CAKE, PASTRY);

            for (int i = 0; i < Sketches.MANY; i++) memory.learn(entry("Pier " + i + ".", Standing.HELD));

            assertThat(listed(memory, "Which desserts and sweets does Runa make?"))
                    .containsExactly(CAKE);
            assertThat(listed(memory, "who makes cakes and bread")).startsWith(CAKE, PASTRY);
        }
    }

    @Test
    void toScanWhileCommonWordsAreSearchedFindsTheSame() throws IOException {
        try (Bench memory = new Bench("a", Bench.settings(""), Optional.of(new Sketching(Sketch.ENCODER, 384)))) {
            memory.learn(entry("The ferry moors at the jetty.", Standing.HELD));
            for (int i = 0; i <= Sketches.MANY; i++) memory.learn(entry("Pier " + i + ".", Standing.HELD));
            String question = "which pier has boats and ships";

            List<String> ahead = listed(memory, question);
            memory.scansAhead(false);

            assertThat(ahead).isNotEmpty().isEqualTo(listed(memory, question));
        }
    }

    @Test
    void whoeverChoosesAnAnswerGetsTheVectorOfTheEncoder() throws IOException {
        try (Bench memory = notes()) {
            memory.askUnread("who makes cakes and bread", MemoryFilter.NONE);
            memory.glance("who makes cakes and bread", MemoryFilter.NONE);

            assertThat(memory.encodedQuestions()).isEqualTo(2);
        }
    }
}
