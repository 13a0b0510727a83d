package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.TranslationModel;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.QueryLikelihood;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of words that people ask with: how it learns, and what the shipped one makes of claims. */
class TranslationModelTest {

    private static byte[] learned() throws IOException {
        TranslationTraining training = new TranslationTraining();
        training.lookUp("wick | fuse | flame");
        training.lookUp("put out | extinguish |");
        for (String thing : List.of("lamp", "stove", "torch", "candle")) {
            training.learn("How do I brighten the " + thing + "?", "", "", "Raises the luminance of the " + thing, 1);
            training.learn("How do I refill the " + thing + "?", "", "", "Raises the oil of the " + thing, 1);
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        TranslationModel.write(training.entries(), file);
        return file.toByteArray();
    }

    private static double odds(TranslationModel model, String asked, String said) {
        return model.logOdds(List.of(String.join(" ", Terms.of(asked))), Terms.of(said))[0];
    }

    @Test
    void aWordIsPutDownToWhatOnlyItsAnswersHave() throws IOException {
        TranslationModel model = TranslationModel.read(new ByteArrayInputStream(learned()));

        assertThat(odds(model, "brighten", "luminance")).isGreaterThan(odds(model, "brighten", "raises"));
        assertThat(odds(model, "brighten", "raises")).isGreaterThan(odds(model, "brighten", "oil"));
        assertThat(odds(model, "brighten", "oil")).isEqualTo(odds(model, "brighten", "zebra"));
    }

    @Test
    void theThesaurusCountsBothWaysAndForPhrasesAndANameForItself() throws IOException {
        TranslationModel model = TranslationModel.read(new ByteArrayInputStream(learned()));
        double nothing = odds(model, "wick", "zebra");

        assertThat(odds(model, "wick", "fuse")).isGreaterThan(odds(model, "wick", "flame"));
        assertThat(odds(model, "wick", "flame")).isGreaterThan(nothing);
        assertThat(odds(model, "fuse", "wick")).isGreaterThan(nothing).isLessThan(odds(model, "wick", "fuse"));
        assertThat(odds(model, "put out", "extinguishes")).isGreaterThan(nothing);
        assertThat(odds(model, "Pelliness", "Pelliness")).isGreaterThan(odds(model, "wick", "fuse"));
    }

    @Test
    void aTableThatIsCutShortIsRefused() throws IOException {
        byte[] whole = learned();

        assertThatThrownBy(
                        () -> TranslationModel.read(new ByteArrayInputStream(Arrays.copyOf(whole, whole.length - 1))))
                .isInstanceOf(EOFException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        How do I make wick louder?           | Raises the amplitude.    | Raises the pitch.
        How do I keep wick in the foreground? | Stays and does not fork. | Stays and does not swap.
        How do I do a dry run with wick?     | Simulates the trimming.  | Repeats the trimming.
        How many cores does wick use?        | Starts four threads.     | Starts four timers.
        """)
    void theClaimInOtherWordsIsReadBeforeOneOnSomethingElse(String question, String right, String wrong)
            throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), Optional.empty(), "")) {
            agent.learn("wick.md", "# wick\n\n" + wrong + "\n\n" + right + "\n\nWick is wick, and wick trims.\n");
            Found.Context found = (Found.Context) agent.memory.askUnread(question, MemoryFilter.NONE);

            List<String> read = Bench.readFirst(question, found);

            assertThat(placeOf(right, read)).isLessThan(placeOf(wrong, read));
        }
    }

    @Test
    void aDefaultIsToldFromAnotherByWhatStandsBesideIt() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), Optional.empty(), "")) {
            agent.learn("wick.md", """
                # wick

                The option `--flames` limits the flames. Its default is 12.

                Lamps differ.

                Oil differs too.

                The option `--pause` sets the pause between trimmings. Its default is 30.
                """);
            String question = "What is the default pause of wick?";
            Found.Context found = (Found.Context) agent.memory.askUnread(question, MemoryFilter.NONE);
            List<String> claims = found.candidates().stream()
                    .map(Candidate::claim)
                    .map(claim -> claim.text())
                    .toList();

            QueryLikelihood likelihood = new QueryLikelihood(found.question(question), found.candidates());

            assertThat(likelihood.inContext(placeOf("is 30", claims)).overall())
                    .isGreaterThan(
                            likelihood.inContext(placeOf("is 12", claims)).overall() + 1);
        }
    }

    private static int placeOf(String words, List<String> texts) {
        return IntStream.range(0, texts.size())
                .filter(place -> texts.get(place).contains(words))
                .findFirst()
                .orElseThrow();
    }
}
