package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.encoding.Encoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The encoder knows three topics, each by two words. */
class TextMeaningsTest {

    private static final List<String> TOPICS = List.of(".*(brief|short).*", ".*(sum|total).*", ".*(rhyme|verse).*");

    private final List<String> encoded = new ArrayList<>();
    private boolean away;

    private final TextMeanings meanings = new TextMeanings(Optional.of(new Encoder() {
        @Override
        public String version() {
            return "topics";
        }

        @Override
        public int dimensions() {
            return 256;
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            if (away) return CompletableFuture.failedStage(new IOException("nothing listens there"));
            encoded.add(text);
            float[] vector = new float[dimensions()];
            vector[
                    (int) TOPICS.stream()
                            .takeWhile(topic -> !text.matches(topic))
                            .count()] = 1;
            return CompletableFuture.completedStage(vector);
        }
    }));

    private static Team saying(String prompt) {
        return TeamBench.team(
                "layers = [{ name = one, agents = [{ name = a, role = clerk, prompt = \"" + prompt + "\" }] }]");
    }

    @Test
    void otherWordsForTheSameAreNoDistanceAndEachTextIsEncodedOnce() {
        Team brief = saying("Be brief.");
        Team same = saying("Keep it short.");
        Team other = saying("Use rhyme.");
        List<String> all = Stream.of(brief, same, other)
                .flatMap(team -> PromptDistance.sentences(team).stream())
                .toList();

        Function<String, Embedding> meaning = TeamBench.done(meanings.of(all)).orElseThrow();
        TeamBench.done(meanings.of(all));

        assertThat(PromptDistance.between(brief, same)).isGreaterThan(0.5);
        assertThat(PromptDistance.between(brief, same, meaning)).isLessThan(0.001);
        assertThat(PromptDistance.between(brief, other, meaning)).isGreaterThan(0.5);
        assertThat(encoded).doesNotHaveDuplicates();
    }

    @Test
    void aSignalIsRecalledByItsMeaningAndByItsWordsWhileTheEncoderIsAway() {
        TeamHistory.Signal adding = new TeamHistory.Signal("Give the sum", "ADD: Count twice.", "", true, false);
        TeamHistory.Signal poem = new TeamHistory.Signal("Write a verse on bills", "ADD: Be witty.", "", true, false);
        SignalIndex signals = new SignalIndex(meanings);
        String task = "What is the total of these bills?";

        away = true;
        assertThat(TeamBench.done(signals.like(task, List.of(adding, poem), 3))).containsExactly(poem);
        away = false;
        assertThat(TeamBench.done(signals.like(task, List.of(adding, poem), 3))).containsExactly(adding);
    }

    @Test
    void aLikeTaskIsFoundAmongThousandsAndItsNewestSignalComesFirst() {
        away = true;
        List<TeamHistory.Signal> all = new ArrayList<>();
        for (int number = 0; number < 2_000; number++)
            all.add(new TeamHistory.Signal(
                    "Ship crate%d to port%d by barge%d".formatted(number, number, number),
                    "ADD: " + number,
                    "",
                    true,
                    false));
        TeamHistory.Signal again = new TeamHistory.Signal(all.get(77).task(), "ADD: Weigh it.", "", false, false);
        all.add(again);
        all.add(new TeamHistory.Signal(all.get(77).task(), "", "", false, false));
        SignalIndex signals = new SignalIndex(meanings);

        assertThat(TeamBench.done(signals.like("Weigh crate77 for port77", all, 2)))
                .containsExactly(again, all.get(77));
        assertThat(TeamBench.done(signals.like("Water the roses", all, 2))).isEmpty();
    }
}
