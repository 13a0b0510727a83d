package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Minutes in which values change without a word on the earlier ones, asked about with the sentence encoder. */
class NewerAnswersTest {

    private static final String JANUARY = """
            # Quernby Tool Library, 14 January 2025

            ## Money
            We have 2,140 euros in the bank.
            The yearly membership fee is 30 euros.
            The deposit for a ladder is 20 euros.

            ## People
            Ottilie is the treasurer.
            Bram donated the tile cutter.

            ## Workshop
            We ordered a new blade for the band saw.
            The first aid kit hangs beside the sink.
            """;

    private static final String APRIL = """
            # Quernby Tool Library, 8 April 2025

            ## Money
            Balance: 1,875 after the rent.
            Agreed 36 a year for members.

            ## Workshop
            The new blade for the band saw has arrived and was fitted.
            The fire extinguisher has moved to the back door.
            """;

    private static final String SEPTEMBER = """
            # Quernby Tool Library, 9 September 2025

            ## Money
            The account stands at 2,610 euros.
            The deposit for the pressure washer goes up to 50 euros.

            ## People
            Fenwick was elected treasurer.
            Sunniva donated a second drill.
            """;

    /** Keeps the tasks that it is given, and may fail at one. */
    private record Watched(Sentences models, List<Task> tasks, Optional<Task> failing) implements Encoder, Reranker {

        @Override
        public String version() {
            return models.version();
        }

        @Override
        public int dimensions() {
            return models.dimensions();
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            return models.encode(text);
        }

        @Override
        public CompletionStage<List<Double>> judge(Task task, String query, List<String> passages) {
            tasks.add(task);
            return failing.equals(Optional.of(task))
                    ? CompletableFuture.completedStage(List.of())
                    : models.judge(task, query, passages);
        }
    }

    @SuppressWarnings("NullAway.Init")
    private static Sentences sentences;

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        sentences = new Sentences();
        agent = withMinutes(new AgentWithNotes(Optional.of(sentences)));
    }

    private static AgentWithNotes withMinutes(AgentWithNotes empty) throws IOException {
        empty.learn("minutes/2025-09-09.md", SEPTEMBER);
        empty.learn("minutes/2025-01-14.md", JANUARY);
        empty.learn("minutes/2025-04-08.md", APRIL);
        return empty;
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much do we have in the bank?       | 2,610   | 2,140
            Who is the treasurer?                  | Fenwick | Ottilie
            """)
    void theLatestValueAnswersAndTheEarlierIsTold(String question, String now, String before) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).as("%s", answer).contains(now);
        assertThat(answer.before().orElseThrow().text()).contains(before);
    }

    @Test
    void aLaterTaskOfSomebodyLeavesNoDoubtOnWhoHasARole() throws IOException {
        try (AgentWithNotes club = new AgentWithNotes(Optional.of(sentences))) {
            club.learn(
                    "2025-03-06.md",
                    "# Board\n\n## Workshop redesign\n\n- Project lead: Ottilie Brandt\n- Note taker: Bram Visser\n");
            club.learn(
                    "2025-08-07.md",
                    "# Board\n\n## Workshop rebuild\n\n### Action items\n\n- Ottilie \u2014 produce a mock-up of the rebuilt workshop and share with Bram.\n");

            assertThat(club.ask("Who is the project lead of the workshop redesign?")
                            .text())
                    .contains("Ottilie");
        }
    }

    /** The question has the form of one for a definition. */
    @Test
    void aLaterListOfTheRolesDoesNotOutdateWhoHasOne() throws IOException {
        try (AgentWithNotes club = new AgentWithNotes(Optional.of(sentences))) {
            club.learn("2025-03-06.md", "Present: Ottilie (President), Bram (Treasurer), Fenwick (Secretary)\n");
            club.learn(
                    "2025-03-13.md",
                    "There are 4 core roles that will be kept going forward: President; Vice President; Secretary; Treasurer.\n");

            assertThat(club.ask("Who is the president?").text()).doesNotContain("core roles");
        }
    }

    @Test
    void aLaterSentenceThatMayBeTheAnswerLeavesNoSureOne() throws IOException {
        Answer answer = agent.ask("What is the yearly membership fee?");

        assertThat(answer.abstained()).isTrue();
        assertThat(answer.nearest())
                .satisfiesExactly(
                        later -> assertThat(later.text()).contains("36"),
                        earlier -> assertThat(earlier.text()).contains("30 euros"));
    }

    @Test
    void aMatterThatHasMovedOnIsToldAsItStands() throws IOException {
        assertThat(agent.ask("What about the new blade for the band saw?").text())
                .contains("arrived");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What is the deposit for a ladder?                  | 20 euros
            Where is the first aid kit?                        | sink
            Who donated the tile cutter?                       | Bram
            How much did we have in the bank in January 2025?  | 2,140
            What was the yearly membership fee before?         | 30 euros
            """)
    void aLaterSentenceOnSomethingElseOrAnotherTimeTakesNoPlace(String question, String words) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).as("%s", answer).contains(words);
        assertThat(answer.before()).isEmpty();
    }

    @Test
    void laterMinutesOfAnotherClubTakeNoPlace() throws IOException {
        try (AgentWithNotes two = withMinutes(new AgentWithNotes(Optional.of(sentences)))) {
            two.learn(
                    "minutes/2026-02-03.md",
                    "# Harlowe Rowing Club, 3 February 2026\n\n## People\nIsolde was elected treasurer.\n");

            assertThat(two.ask("Who is the treasurer of the Quernby Tool Library?")
                            .text())
                    .contains("Fenwick");
        }
    }

    @Test
    void aLargeMemoryDoesNotStopAtTheFewThatHaveTheWords() throws IOException {
        try (AgentWithNotes large =
                new AgentWithNotes(Optional.of(sentences), Optional.empty(), "darm.recall.narrow-from = 0")) {
            large.learn("2025-01-14.md", "Biscuit weighs 6 kilos.\n");
            large.learn("2025-09-09.md", "Vet check: Biscuit, 5.4 kg.\n");

            Answer answer = large.ask("How much does Biscuit weigh?");

            assertThat(large.narrow).containsExactly(true, false);
            assertThat(answer.text()).doesNotContain("6 kilos");
        }
    }

    @Test
    void nothingMoreIsReadWhereNothingIsLater() throws IOException {
        Watched watched = new Watched(sentences, new ArrayList<>(), Optional.empty());
        try (AgentWithNotes one = new AgentWithNotes(Optional.of(watched))) {
            one.learn("minutes/2025-01-14.md", JANUARY);
            one.learn("rules.md", "The deposit for a ladder is paid in cash.\n");

            assertThat(one.ask("How much do we have in the bank?").text()).contains("2,140");
            assertThat(watched.tasks).doesNotContain(Reranker.Task.NEWER_ANSWER);
        }
    }

    @Test
    void aModelThatDoesNotAnswerIsAskedOnce() throws IOException {
        Watched watched = new Watched(sentences, new ArrayList<>(), Optional.of(Reranker.Task.NEWER_ANSWER));
        try (AgentWithNotes unlucky = withMinutes(new AgentWithNotes(Optional.of(watched)))) {
            assertThat(unlucky.ask("How much do we have in the bank?").reason()).contains(NewerAnswers.UNREAD);
            assertThat(watched.tasks).containsOnlyOnce(Reranker.Task.NEWER_ANSWER);
        }
    }
}
