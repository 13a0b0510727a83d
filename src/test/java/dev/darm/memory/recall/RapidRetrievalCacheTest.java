package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RapidRetrievalCacheTest {

    private static final NgramEncoder ENCODER = new NgramEncoder(512, CorpusStatistics.PRIOR);

    private final Instant start = Instant.parse("2026-01-01T00:00:00Z");
    private Instant now = start;
    private RapidRetrievalCache cache = new RapidRetrievalCache(Bench.settings(""));

    @Test
    void aQuestionThatWasTaughtIsAnsweredWhateverItsCaseAndPunctuation() {
        LongTermEntry entry = index("Artery listens on TCP port 25520.", 0.9, Standing.HELD, 1);
        assertThat(teach("Which port does Artery use?", entry)).isTrue();

        RapidRetrievalCache.Match match =
                cache.verbatim("  which port\tdoes artery use ", now).orElseThrow();

        assertThat(match.entry()).isEqualTo(entry);
        assertThat(match.verbatim()).isTrue();
        assertThat(match.cosine()).isEqualTo(1);
        assertThat(cache.accesses(entry.commitment())).isEqualTo(2);
    }

    @Test
    void anAnswerThatHasPartOfAQuestionGivesWayToAClaimThatHasAllOfIt() {
        LongTermEntry entry = index("Artery hosts the shop.", 0.9, Standing.HELD, 1);
        teach("Which port does Artery listen on?", entry);
        teach("Who hosts the shop?", entry);

        cache.heard(Claim.of("Aeron listens on port 40123."), "", Long.MAX_VALUE);
        assertThat(cache.questions()).isEqualTo(2);

        cache.heard(Claim.of("Artery listens on port 25520."), "", Long.MAX_VALUE);
        assertThat(cache.verbatim("Which port does Artery listen on?", now)).isEmpty();
        assertThat(cache.verbatim("Who hosts the shop?", now)).isPresent();
    }

    @Test
    void anAnswerGivesWayToALaterClaimOnTheSameAndToNoOther() {
        LongTermEntry entry = index("Quiz Night is on the first Sunday.", 0.9, Standing.HELD, 5);
        teach("When does Quiz Night take place?", entry);

        cache.heard(entry.claim(), "", Long.MAX_VALUE);
        cache.heard(Claim.of("Film Night is on Fridays."), "", Long.MAX_VALUE);
        cache.heard(Claim.of("Quiz Night was founded by Ida."), "", 4);
        assertThat(cache.questions()).isOne();

        cache.heard(Claim.of("It is on the second Saturday."), "Quiz Night", 6);
        assertThat(cache.questions()).isZero();
    }

    @Test
    void aQuestionCloseToATaughtOneIsAnsweredByCosine() {
        LongTermEntry entry = index("Artery listens on TCP port 25520.", 0.9, Standing.HELD, 1);
        teach("Which port does Artery use?", entry);

        assertThat(nearest("What port does Artery use, please?")).contains(entry);
        assertThat(nearest("Artery listens on TCP port 25520")).contains(entry);
    }

    @Test
    void aCosineAboveTheThresholdDoesNotAnswerForAnotherNumberNameOrKindOfAnswer() {
        LongTermEntry entry = index("Node 1 of the cluster listens on port 7001.", 0.9, Standing.HELD, 1);
        teach("What is the port of node 1 of the cluster?", entry);
        List<String> others = List.of(
                "What is the port of node 2 of the cluster?",
                "What is the port of node 7001 of the cluster gateway?",
                "What is the port of the cluster node?",
                "Who is the port of node 1 of the cluster?",
                "What is not the port of node 1 of the cluster?",
                "When is the port of node 1 of the cluster?",
                "What is the port before node 1 of the cluster?",
                "What is the node of port 1 of the cluster?");

        for (String other : others) assertThat(nearest(other)).as(other).isEmpty();
        // What makes the guard needed: by cosine alone several of these would have been answered.
        Embedding taught = vector("What is the port of node 1 of the cluster?");
        assertThat(others).anyMatch(other -> taught.cosine(vector(other)) >= 0.85);
    }

    @ParameterizedTest
    @CsvSource({
        "The tide gauge of the harbour of New York is read every 12 hours., How often is the tide gauge of the harbour of New York read?, How often is the tide gauge of the harbour of York read?",
        "The spare key of the garden shed hangs behind the kitchen door., Where does the spare key of the garden shed hang?, Where does the key of the garden shed hang?",
        "The power supply of the Raspberry Pi Zero gives 1 ampere., How many ampere does the power supply of the Raspberry Pi Zero give?, How many ampere does the power supply of the Raspberry Pi give?"
    })
    void aQuestionThatLacksAWordByWhichTheAnswerWasFoundIsNotAnswered(String claim, String taught, String wider) {
        teach(taught, index(claim, 0.9, Standing.HELD, 1));

        assertThat(vector(taught).cosine(vector(wider))).isGreaterThan(0.85);
        assertThat(nearest(wider)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "When does the night ferry go to Helgoland harbour?, When does the night ferry go from Helgoland harbour?",
        "How old is the wooden bridge of the harbour railway?, How long is the wooden bridge of the harbour railway?",
        "Who is the treasurer of the allotment garden club?, Who was the treasurer of the allotment garden club?",
        "Who supervises Margarete Lindqvist?, Who supervised Margarete Lindqvist?",
        "Which service is called by the payment gateway?, Which service calls the payment gateway?",
        "When may the greenhouse ventilator be serviced?, When must the greenhouse ventilator be serviced?",
        "What lies on the kitchen cupboard of the boathouse?, What lies in the kitchen cupboard of the boathouse?",
        "What is the capacity of the greenhouse water tank A?, What is the capacity of the greenhouse water tank?",
        "What does the greenhouse ventilation controller do?, What is the greenhouse ventilation controller?",
        "Which greenhouse tanks hold > 500 litres?, Which greenhouse tanks hold < 500 litres?",
        "Where is the old key of the greenhouse cupboard?, Where is the key of the greenhouse cupboard?"
    })
    void aSmallWordTellsTwoQuestionsApart(String taught, String other) {
        LongTermEntry entry = index("Ida knows it.", 0.9, Standing.HELD, 1);
        teach(taught, entry);

        assertThat(nearest("Hi, " + taught)).contains(entry);
        assertThat(nearest(other)).isEmpty();
    }

    @Test
    void aPrepositionMayStandBeforeTheQuestionAndAWordOfTheAnswerInIt() {
        LongTermEntry entry = index("The harbour gateway listens on TCP port 25520.", 0.9, Standing.HELD, 1);
        teach("Which port does the harbour gateway listen on?", entry);

        assertThat(nearest("On what port does the harbour gateway listen?")).contains(entry);
        assertThat(nearest("Which TCP port does the harbour gateway listen on?"))
                .contains(entry);
    }

    @ParameterizedTest
    @CsvSource({
        "Margarete's sister is allergic to roasted hazelnuts., Is Margarete allergic to roasted hazelnuts?",
        "The night ferry goes from Helgoland harbour., Does the night ferry go to Helgoland harbour?",
        "Margarete Lindqvist was the treasurer., Is Margarete Lindqvist the treasurer?"
    })
    void aClaimThatOnlyHasTheTermsOfAQuestionIsLeftToTheSearch(String claim, String question) {
        LongTermEntry entry = index(claim, 0.9, Standing.HELD, 1);

        assertThat(nearest(claim)).contains(entry);
        assertThat(nearest(question)).isEmpty();
    }

    @Property(tries = 300)
    void aQuestionThatNamesAnythingElseIsNeverAnswered(
            @ForAll("vocabulary") List<String> words,
            @ForAll @IntRange(max = 4) int at,
            @ForAll("others") String other) {
        LongTermEntry entry = index("The " + String.join(" ", words) + " is green.", 0.9, Standing.HELD, 1);
        teach("What is the " + String.join(" ", words) + "?", entry);
        List<String> changed = new ArrayList<>(words);
        changed.set(at % words.size(), other);
        List<String> more = new ArrayList<>(words);
        more.add(at % words.size(), other);

        assertThat(nearest("What is the " + String.join(" ", words) + "?")).contains(entry);
        assertThat(nearest("What is the " + String.join(" ", changed) + "?")).isEmpty();
        assertThat(nearest("What is the " + String.join(" ", more) + "?")).isEmpty();
        assertThat(cache.verbatim("What is the " + String.join(" ", changed) + "?", now))
                .isEmpty();
    }

    @Provide
    Arbitrary<List<String>> vocabulary() {
        return Arbitraries.of(
                        "port",
                        "node",
                        "cluster",
                        "7001",
                        "gateway",
                        "seed",
                        "timeout",
                        "validator",
                        "block",
                        "height",
                        "1",
                        "quorum")
                .list()
                .uniqueElements()
                .ofMinSize(2)
                .ofMaxSize(5);
    }

    @Provide
    Arbitrary<String> others() {
        return Arbitraries.of("2", "70010", "ports-2", "battery", "proposer", "nodal", "v2", "1.5");
    }

    @Test
    void anEntryThatIsNotSureEnoughNeverAnswers() {
        LongTermEntry unsure = index("The buoy is red.", 0.84, Standing.HELD, 1);

        assertThat(teach("What colour is the buoy?", unsure)).isFalse();
        assertThat(nearest("The buoy is red")).isEmpty();
        assertThat(cache.size()).isZero();
    }

    @Test
    void anEntryThatIsWithdrawnOrSupersededLeavesWithAllItsQuestions() {
        for (Standing gone : List.of(Standing.WITHDRAWN, Standing.SUPERSEDED, Standing.QUARANTINED)) {
            LongTermEntry entry = index("The buoy is red.", 0.9, Standing.HELD, 1);
            teach("Which colour has the buoy?", entry);

            cache.index(entry.withStanding(gone), vector(entry.claim().text()), now);

            assertThat(cache.verbatim("Which colour has the buoy?", now)).isEmpty();
            assertThat(nearest("The buoy is red")).isEmpty();
            assertThat(cache.size()).isZero();
            assertThat(cache.questions()).isZero();
        }
    }

    @Test
    void teachingTwiceChangesNothingAndALaterBlockTakesAQuestionOver() {
        LongTermEntry old = index("The buoy was red in May.", 0.9, Standing.HELD, 1);
        LongTermEntry young = index("The buoy was green in June.", 0.9, Standing.HELD, 2);
        assertThat(teach("Which colour has the buoy?", old)).isTrue();
        assertThat(teach("Which colour has the buoy?", old)).isFalse();
        assertThat(teach("Which colour has the buoy?", young)).isTrue();
        assertThat(teach("Which colour has the buoy?", old)).isFalse();

        assertThat(cache.verbatim("Which colour has the buoy?", now)
                        .orElseThrow()
                        .entry())
                .isEqualTo(young);
        assertThat(cache.questions()).isEqualTo(1);
        assertThat(cache.knows("which colour has the buoy", old.commitment())).isTrue();
    }

    @Property(tries = 100)
    void theOrderOfTeachingDoesNotMatter(@ForAll @Size(max = 12) List<@IntRange(max = 11) Integer> order) {
        cache = new RapidRetrievalCache(Bench.settings("darm.recall.rrc.questions-per-entry = 2"));
        RapidRetrievalCache straight = cache;
        teachAll(List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11));
        cache = new RapidRetrievalCache(Bench.settings("darm.recall.rrc.questions-per-entry = 2"));
        teachAll(order);
        teachAll(List.of(11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0));

        assertThat(cache.taughtAfter("", 100, 100_000)).isEqualTo(straight.taughtAfter("", 100, 100_000));
    }

    /** Twelve lessons: four questions to each of three entries. */
    private void teachAll(List<Integer> lessons) {
        List<LongTermEntry> entries = List.of(
                index("The buoy is red.", 0.9, Standing.HELD, 1),
                index("The lamp is green.", 0.9, Standing.HELD, 1),
                index("The horn is loud.", 0.9, Standing.HELD, 1));
        for (int lesson : lessons) teach("What about thing " + lesson + "?", entries.get(lesson % 3));
    }

    @Test
    void whatIsUsedLeastAndForgottenMostGivesWay() {
        cache = new RapidRetrievalCache(Bench.settings("darm.recall.rrc.capacity = 20"));
        List<LongTermEntry> entries = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            entries.add(index("Buoy " + i + " is red.", 0.9, Standing.HELD, 1));
            now = now.plus(Duration.ofHours(1));
        }
        teach("Which colour has buoy 0?", entries.getFirst());
        cache.verbatim("Which colour has buoy 0?", now);

        index("Buoy 20 is red.", 0.9, Standing.HELD, 1);

        assertThat(cache.size()).isEqualTo(19);
        assertThat(cache.holds(entries.getFirst().commitment())).isTrue();
        assertThat(cache.holds(entries.get(1).commitment())).isFalse();
        assertThat(cache.holds(entries.get(2).commitment())).isFalse();
        assertThat(cache.holds(entries.get(3).commitment())).isTrue();
    }

    @Test
    void aLargeCacheLetsAFewGoAtATimeAndKeepsWhatIsAskedFor() {
        cache = new RapidRetrievalCache(Bench.settings("darm.recall.rrc.capacity = 1000"));
        List<LongTermEntry> asked = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            LongTermEntry entry = index("Buoy " + i + " is red.", 0.9, Standing.HELD, 1);
            if (i < 500) {
                teach("Which colour has buoy " + i + "?", entry);
                cache.verbatim("Which colour has buoy " + i + "?", now);
                asked.add(entry);
            }
            if (i >= 1_000) assertThat(cache.size()).isBetween(990, 1_000);
        }

        assertThat(asked).allMatch(entry -> cache.holds(entry.commitment()));
    }

    @Test
    void taughtQuestionsArePagedInOneOrderAsTheyWereAsked() {
        LongTermEntry entry = index("The buoy is red.", 0.9, Standing.HELD, 1);
        teach("What about B?", entry);
        teach("What about C2?", entry);
        teach("What about A1?", entry);
        index("Another.", 0.9, Standing.HELD, 1);

        assertThat(cache.taughtAfter("", 2, 1000))
                .extracting(RecallMessage.Taught::question)
                .containsExactly("What about A1?", "What about B?");
        assertThat(cache.taughtAfter("what about b", 2, 1000))
                .extracting(RecallMessage.Taught::question)
                .containsExactly("What about C2?");
        assertThat(cache.taughtAfter("", 9, 5)).hasSize(1);
    }

    private LongTermEntry index(String text, double confidence, Standing standing, long height) {
        LongTermEntry entry = new LongTermEntry(
                Hash.of("salt" + text),
                Claim.of(text),
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                "",
                confidence,
                0.6,
                height,
                standing,
                start);
        cache.index(entry, vector(text), now);
        return entry;
    }

    private boolean teach(String question, LongTermEntry entry) {
        return cache.teach(Question.of(question), vector(question), entry.commitment());
    }

    private Optional<LongTermEntry> nearest(String question) {
        return cache.nearest(Question.of(question), Probe.of(List.of(vector(question))), now)
                .map(RapidRetrievalCache.Match::entry);
    }

    private static Embedding vector(String text) {
        return ENCODER.embed(text).toCompletableFuture().join();
    }
}
