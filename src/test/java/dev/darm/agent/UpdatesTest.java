package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ToldClaims;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.encoding.Update;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Tier;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The answers on what an agent has told, updated, or said of somebody else. */
class UpdatesTest {

    private static final String RUNS = "The billing service runs on Java 17.";
    private static final String BUMPED = "Bumped the billing service to Java 21.";

    static List<ToldStory> stories() {
        return ToldStory.in("""
            ~ The billing service runs on Java 17.
            - The search service runs on Java 17.
            - The billing service is built with Gradle.
            - Bumped the billing service to Java 21.
            ? Which Java does the billing service run on? | Java 21
            ? Which Java does the search service run on? | search
            ? What is the billing service built with? | Gradle
            ? Which Java does the mail service run on? | -

            ~ The budget for the roof is 8,000 euros.
            ~ The budget for the roof went up to 9,000 euros.
            - Raised the budget for the roof to 9,500 euros.
            ? What is the budget for the roof? | 9,500

            - User is allergic to walnuts.
            - User is no longer allergic to eggs.
            - User's son Kai is 6 years old.
            ? Is the user allergic to walnuts? | walnuts
            ? Is Kai allergic to walnuts? | -
            ? How old is the user? | -

            ~ The kitchen tap leaks.
            ~ The kitchen tap was fixed.
            - The kitchen tap leaks again.
            ~ The lift is out of order.
            ~ The lift was repaired.
            - The lift is out of order again.
            ~ The build is broken again.
            - The build was fixed.
            ? Does the kitchen tap leak? | again
            ? Is the lift out of order? | again
            ? Is the build broken? | fixed

            - User works at Nordwind.
            - User's husband started a new job at Südwerk.
            ? Where does the user work? | Nordwind
            ? Where does the user's mother work? | -

            - User takes 20 mg of lisinopril daily.
            - User started taking 500 mg of metformin daily.
            - User lives in Ghent.
            - User almost moved to Berlin.
            ? How much lisinopril does the user take? | lisinopril
            ? Where does the user live? | Ghent

            - The quote service runs on port 7001.
            - The quote service's metrics endpoint moved to port 9100.
            ? Which port does the quote service run on? | 7001

            - Server 1 runs Debian.
            - Server 2 runs Debian.
            - User's flight to Lisbon is TP535.
            - User's flight from Lisbon is TP534.
            ? Does server 1 run Debian? | Server 1
            ? What is the user's flight to Lisbon? | TP535
            ? What is the user's flight from Lisbon? | TP534

            - User takes 10 mg of Calmol at 8:00.
            - User takes 10 mg of Calmol at 13:00.
            - The build failed on Monday because of a lockfile.
            - The build failed on Thursday because of a timeout.
            ? When does the user take Calmol? | Calmol
            ? Why did the build fail on Monday? | lockfile
            """);
    }

    @ParameterizedTest
    @MethodSource("stories")
    void whatHoldsIsTheAnswerAndIsNotCalledOutdated(ToldStory story) throws IOException {
        assertThat(story.run(Optional.empty()))
                .allSatisfy(asked -> assertThat(asked.verdict())
                        .as("%s", asked.answer())
                        .isIn(ToldStory.Verdict.RIGHT, ToldStory.Verdict.RIGHTLY_REFUSED));
    }

    @Test
    void withTheRerankerTheSameHoldsAndUpdatesInOtherWordsAreFound() throws IOException {
        Optional<Sentences> sentences = Optional.of(InOtherWordsTest.sentences());
        List<ToldStory> inOtherWords = ToldStory.in("""
            ~ The shop sends its text messages through Twilio.
            - The shop is hosted in Dublin.
            - Replaced Twilio with Vonage.
            ? What does the shop send text messages through? | Vonage
            ? Where is the shop hosted? | Dublin

            ~ The Birch Lane bakery has a credit limit of 5,000 euros.
            - The Birch Lane bakery orders on Mondays.
            - After two late payments, we tightened Birch Lane's credit to 2,000 euros.
            ? What is the credit limit of the Birch Lane bakery? | 2,000
            ? When does the Birch Lane bakery order? | Mondays
            """);

        for (ToldStory story :
                Stream.concat(stories().stream(), inOtherWords.stream()).toList())
            assertThat(story.run(sentences))
                    .allSatisfy(asked -> assertThat(asked.verdict())
                            .as("%s", asked.answer())
                            .isIn(ToldStory.Verdict.RIGHT, ToldStory.Verdict.RIGHTLY_REFUSED));
    }

    /** An encoder of an earlier build, which judges answers only. */
    private record WithoutUpdates(Sentences sentences, List<String> asked) implements Encoder, Reranker {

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
            return sentences.encode(text);
        }

        @Override
        public CompletionStage<List<Double>> judge(Task task, String query, List<String> passages) {
            if (task == Task.ANSWER) return sentences.judge(task, query, passages);
            asked.add(query);
            return CompletableFuture.completedStage(List.of());
        }
    }

    @Test
    void aRerankerThatJudgesNoUpdatesIsAskedOnceAndTheWordsDecide() throws IOException {
        WithoutUpdates encoder = new WithoutUpdates(InOtherWordsTest.sentences(), new ArrayList<>());
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(encoder))) {
            tell(agent, "aide", RUNS, 1);
            tell(agent, "aide", BUMPED, 2);

            assertThat(agent.ask("Which Java does the billing service run on?").text())
                    .isEqualTo(BUMPED);
            assertThat(encoder.asked).containsExactly(RUNS);
        }
    }

    @Test
    void recallMarksWhatTheRerankerTakesForOutdated() throws IOException {
        String text = "text messages of the shop";
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(InOtherWordsTest.sentences()))) {
            tell(agent, "aide", "The shop sends its text messages through Twilio.", 1);
            tell(agent, "aide", "Twilio got too dear, so the shop's texts go out over Vonage.", 2);
            Found.Context found = (Found.Context) agent.memory.look(text);

            found = agent.memory.read(
                    text, found, Outdating.toRead(text, found, 10).orElseThrow());

            assertThat(Outdating.toRead(text, found, 10)).isEmpty();
            assertThat(Outdating.marked(Find.of(text, found, 10), text, found, LocalDate.of(2026, 1, 1)))
                    .filteredOn(find -> find.outdatedBy().isPresent())
                    .singleElement()
                    .matches(find -> find.claim().claim().text().endsWith("Twilio."));
        }
    }

    private static void tell(AgentWithNotes agent, String who, String text, int day) throws IOException {
        Instant time = Instant.parse("2025-12-%02dT09:00:00Z".formatted(day));
        for (ExtractedClaim claim : ToldClaims.of(who, text, time)) agent.learn(claim);
    }

    @Test
    void anAnswerThatWasGivenBeforeDoesNotOutliveItsUpdateAndRecallMarksIt() throws IOException {
        String question = "Which Java does the billing service run on?";
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            tell(agent, "aide", RUNS, 1);
            assertThat(agent.ask(question).text()).isEqualTo(RUNS);

            tell(agent, "aide", BUMPED, 2);

            Answer answer = agent.ask(question);
            assertThat(answer.text()).isEqualTo(BUMPED);
            assertThat(answer.before().map(Answer.Near::text)).contains(RUNS);
            Found.Context found = (Found.Context) agent.memory.look(question);
            assertThat(Outdating.marked(Find.of(question, found, 10), question, found, LocalDate.of(2026, 1, 1)))
                    .filteredOn(find -> find.outdatedBy().isPresent())
                    .extracting(find -> find.claim().claim().text())
                    .containsExactly(RUNS);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Never force-push to main.     | Force-pushed to main.
        PR #12 is waiting for review. | PR #12 was rebased.
        The crawler uses Ruby 3.1.    | Upgrading the crawler to Ruby 3.3 failed.
        User has a cat named Miso.    | User adopted a cat named Tofu.
        User works at Nordwind.       | User turned down a job at Südwerk.
        """)
    void aBreachASideEventAndOneMoreReplaceNothing(String earlier, String later) {
        assertThat(Update.mayStandBeside(later, earlier)).isTrue();
    }

    @Test
    void aRuleOutlivesItsBreach() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(InOtherWordsTest.sentences()))) {
            tell(agent, "aide", "Never force-push to main.", 1);
            tell(agent, "aide", "Force-pushed to main.", 2);

            assertThat(agent.ask("May I force-push to main?").text()).startsWith("Never");
        }
    }

    @Test
    void whoSaidTheSameForAnotherUserDoesNotKeepAWordFromBeingUpdated() {
        Candidate old = told("User lives in Riga.", "aide@hal", "bot@ida");

        assertThat(Dissent.mayCorrect(told("User moved to Tartu.", "aide@hal"), old))
                .isTrue();
        assertThat(Dissent.mayCorrect(told("User moved to Tartu.", "bot@hal"), old))
                .isFalse();
        assertThat(Dissent.mayCorrect(told("User moved to Tartu.", "bot@jon"), old))
                .isFalse();
    }

    private static Candidate told(String text, String... agents) {
        List<SourceRef> sources = Stream.of(agents)
                .map(agent -> new SourceRef("agent:" + agent + "/-/-/2025-12-01-1", 1, Hash.ZERO))
                .toList();
        return new Candidate(
                Tier.LTM,
                Claim.of(text),
                sources,
                "",
                0.9,
                0.5,
                0.5,
                6,
                0.02,
                Optional.empty(),
                Standing.HELD,
                Optional.empty(),
                OptionalDouble.empty());
    }

    @Test
    void anAgentUpdatesOnlyItsOwnWords() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            tell(agent, "aide", RUNS, 1);
            tell(agent, "stranger", BUMPED, 2);

            assertThat(agent.ask("Which Java does the billing service run on?").before())
                    .isEmpty();
        }
    }
}
