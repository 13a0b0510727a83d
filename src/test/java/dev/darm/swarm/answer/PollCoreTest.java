package dev.darm.swarm.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.genome.ResponseVector;
import dev.darm.swarm.life.Colonies;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.LifeEvent;
import dev.darm.swarm.life.LifeRules;
import dev.darm.swarm.life.Resident;
import dev.darm.swarm.life.ResourceBroker;
import dev.darm.swarm.life.Vacancy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollCoreTest {

    private static final NgramEncoder ENCODER = new NgramEncoder(512, CorpusStatistics.PRIOR);
    private static final List<String> TEXTS =
            List.of("The mill was built in 1820.", "The mill grinds rye.", "The mill has four sails.");
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final List<String> logged = new ArrayList<>();
    private final Complaints complaints = new Complaints(logged::add);
    private final List<PollMessage> sent = new ArrayList<>();
    private final List<DhtEntry> stored = new ArrayList<>();
    private final List<DhtEntry> unjudged = new ArrayList<>();
    private final List<SwarmAnswer> answers = new ArrayList<>();
    private final List<SwarmRefusal> refusals = new ArrayList<>();
    private final ResourceBroker broker;
    private final PollCore core;
    private Optional<String> storing = Optional.empty();
    private long number;
    private String question = "How old is the mill?";

    private final class Around implements PollCore.Hands, Colonies.Keeper {
        @Override
        public void find(long asked, float[] vector, int most) {
            number = asked;
        }

        @Override
        public void store(DhtEntry entry, Consumer<Optional<String>> failure) {
            (entry.fitness() == 0 ? unjudged : stored).add(entry);
            failure.accept(storing);
        }

        @Override
        public void send(String node, PollMessage message) {
            sent.add(message);
        }

        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public void write(List<LifeEvent> events) {}

        @Override
        public void born(Resident agent) {}

        @Override
        public void died(Resident agent) {}
    }

    PollCoreTest() {
        RandomGenerator random = new SplittableRandom(1);
        broker = new ResourceBroker(
                "a",
                new Colonies(new LifeRules(1, 1, 0, Duration.ofDays(1), 1), 1, random, new Around()),
                complaints,
                random);
        broker.inReach(Set.of("b", "c"));
        for (String node : List.of("a", "b", "c")) broker.heard(node, new Vacancy(9, 9, 9, 0, 1));
        core = new PollCore(
                "a", 0, new PollSettings(3, 3, 3, 8, 0.5, DEADLINE, 10, true), broker, complaints, new Around());
    }

    private void ask(List<String> found, boolean complete) {
        core.ask(question, new QuestionVector(ENCODER.vector(question)), 0, answers::add, refusals::add);
        List<Dht.Match> matches = Stream.concat(
                        found.stream().map(text -> new Lesson("mill", text).entry(ENCODER.vector(text), Instant.EPOCH)),
                        Stream.concat(stored.stream(), unjudged.stream()))
                .map(entry ->
                        new Dht.Match(entry.id(), 0.4, entry.fitness(), entry.pinned(), entry.value(), entry.written()))
                .toList();
        core.found(new Dht.Found(number, matches, complete), 0);
    }

    private void voice(String node, int choice, double fitness) {
        core.heard(node, new PollMessage.Voices(number, List.of(new PollMessage.Voice(1, choice, fitness))), 0);
    }

    private String answered(int a, int b, int c) {
        ask(TEXTS, true);
        voice("a", a, 0.4);
        voice("b", b, 0.4);
        voice("c", c, 1);
        return answers.getLast().id();
    }

    private void judge(String id, boolean good) {
        core.judge(id, good, Instant.EPOCH, refusal -> refusal.ifPresent(refusals::add));
    }

    @Test
    void aNodeThatClaimsTheHighestFitnessIsOutvotedAndThenSeldomAsked() {
        for (int i = 0; i < 50; i++) judge(answered(0, 0, 1), true);
        broker.heard("a", new Vacancy(9, 9, 9, 0, 1));

        assertThat(answers).extracting(SwarmAnswer::text).containsOnly(TEXTS.getFirst());
        assertThat(Stream.generate(() -> broker.nodesToAsk(1))
                        .limit(1000)
                        .filter(asked -> asked.contains("c"))
                        .count())
                .isBetween(1L, 30L);
        assertThat(complaints.counts()).containsOnlyKeys("forged-fitness");
        assertThat(logged).singleElement().asString().contains("of c", "a fitness of 1.00");
    }

    @Test
    void eachQuestionIsKeptOnceWithItsAnswerInAVersionThatAnyVoteReplaces() {
        answered(0, 0, 0);
        judge(answered(0, 0, 0), true);
        answered(1, 1, 1);

        assertThat(unjudged).map(entry -> Lesson.of(entry).text()).containsExactly(TEXTS.get(0), TEXTS.get(1));
        assertThat(stored).singleElement().satisfies(vote -> {
            assertThat(vote.id()).isEqualTo(unjudged.getFirst().id());
            assertThat(vote.fitness()).isEqualTo(0.75);
            assertThat(unjudged.getFirst().written()).isBefore(vote.written().minus(Duration.ofDays(3650)));
        });
    }

    @Test
    void aNodeThatGrewFitByDissentFromWhatUsersRejectedIsOutvotedAllTheSame() {
        for (int i = 0; i < 200; i++) {
            for (String honest : List.of("a", "b")) broker.earned(honest, 0);
            broker.earned("c", 1.0 / 3);
        }

        answered(0, 0, 1);

        assertThat(answers.getLast().text()).isEqualTo(TEXTS.getFirst());
    }

    @ParameterizedTest
    @CsvSource({
        "Where was the mill built?, When was the mill built?",
        "Can the mill grind?, Can't the mill grind?",
        "Which path leads to the mill?, Which path leads from the mill?",
        "What does the mill use?, What does the mill need?",
        "What is the mill?, What does the mill do?",
        "Does the mill feed the pond?, Does the pond feed the mill?"
    })
    void aVoteCountsForItsQuestionAndNotForOneThatDiffersInASmallWord(String judged, String other) {
        question = judged;
        judge(answered(0, 0, 0), false);
        question = other;
        answered(0, 0, 0);
        question = judged.toLowerCase(Locale.ROOT);
        answered(0, 0, 0);

        assertThat(answers).extracting(SwarmAnswer::text).containsExactly(TEXTS.get(0), TEXTS.get(0), TEXTS.get(1));
    }

    @Test
    void votesOnTwoQuestionsWithOneVectorAreTwoEntries() {
        for (String asked : List.of("Which path goes from mill to pond?", "Which path goes to mill from pond?")) {
            question = asked;
            judge(answered(0, 0, 0), false);
        }

        assertThat(stored).extracting(DhtEntry::id).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aVoteReplacesOneThatCameThroughANodeWhoseClockIsAhead() {
        Instant ahead = Instant.EPOCH.plus(Duration.ofDays(1));
        core.judge(answered(0, 0, 0), true, ahead, refusal -> {});

        judge(answered(0, 0, 0), false);

        assertThat(stored)
                .extracting(DhtEntry::id)
                .containsOnly(stored.getFirst().id());
        assertThat(stored.getLast().written()).isAfter(ahead);
    }

    @Test
    void votesOnAnswersThatWereGivenSideBySideAddUp() {
        List<String> ids = List.of(answered(0, 0, 0), answered(0, 0, 0), answered(0, 0, 0));

        judge(ids.get(0), true);
        judge(ids.get(1), false);
        judge(ids.get(2), false);

        assertThat(stored)
                .extracting(DhtEntry::fitness)
                .map(Number::doubleValue)
                .containsExactly(0.75, 0.375, 0.1875);
    }

    @Test
    void anAnswerFromAPartOfTheDhtSaysSo() {
        ask(TEXTS, false);
        for (String node : List.of("a", "b", "c")) voice(node, 0, 0.5);
        answered(0, 0, 0);

        assertThat(answers).extracting(SwarmAnswer::partial).containsExactly(true, false);
    }

    @Test
    void withoutAMajorityTheAnswerLiesAmongTheChoicesThatAreAlike() {
        Slate slate = new Slate(Stream.of("Cats purr loudly.", "The old mill grinds rye.", "The old mill grinds wheat.")
                .map(text -> new Slate.Choice(ResponseVector.of(ENCODER.vector(text)), 0))
                .toList());

        assertThat(slate.median(new double[] {0.4, 0.3, 0.3})).isIn(1, 2);
    }

    @Test
    void atTheDeadlineTheSoundVoicesThatCameAnswer() {
        ask(TEXTS, true);
        voice("a", 2, 0.5);
        voice("a", 1, 0.5);
        voice("stranger", 1, 0.5);
        voice("b", 3, 0.5);
        core.tick(DEADLINE.toNanos() - 1);
        assertThat(answers).isEmpty();

        core.tick(DEADLINE.toNanos());

        assertThat(answers).extracting(one -> one.agents() + " " + one.text()).containsExactly("1 " + TEXTS.get(2));
        assertThat(complaints.counts()).containsOnlyKeys("bad-message");
        assertThat(broker.nodesToAsk(3))
                .as("the next question does not wait for the silent one")
                .containsOnly("a", "b");
    }

    @Test
    void aTimeOutIsNotDressedAsIgnorance() {
        ask(List.of(), true);
        ask(List.of(), false);
        ask(TEXTS, true);
        core.tick(DEADLINE.toNanos());

        assertThat(answers).extracting(SwarmAnswer::text).containsExactly("");
        assertThat(refusals)
                .extracting(SwarmRefusal::why)
                .containsExactly("too few devices of the DHT answered in time", "no agent answered in time");
    }

    @Test
    void feedbackRewardsOnceAndMayBeRepeatedOnlyUntilItIsStored() {
        String id = answered(0, 0, 0);
        storing = Optional.of("no quorum");
        judge(id, true);
        storing = Optional.empty();
        judge(id, true);
        judge(id, true);
        judge("a-sZZ", true);

        assertThat(refusals)
                .extracting(SwarmRefusal::kind)
                .containsExactly(SwarmRefusal.Kind.UNAVAILABLE, SwarmRefusal.Kind.CONFLICT, SwarmRefusal.Kind.UNKNOWN);
        assertThat(sent).filteredOn(PollMessage.Judgement.class::isInstance).hasSize(3);
        assertThat(complaints.counts()).containsEntry("bad-feedback", 2L);
    }

    @Test
    void whatWasVotedDownNeverComesBackAndInTheEndThereIsNoAnswer() {
        for (int i = 0; i < 3; i++) judge(answered(0, 0, 0), false);
        ask(TEXTS, true);

        assertThat(answers).extracting(SwarmAnswer::text).containsExactly(TEXTS.get(0), TEXTS.get(1), TEXTS.get(2), "");
    }
}
