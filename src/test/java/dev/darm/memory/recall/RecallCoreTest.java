package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.recall.RecallMessage.Taught;
import dev.darm.world.Effect;
import dev.darm.world.Party;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecallCoreTest {

    private static final String QUESTION = "Which port does Artery use?";
    private final LongTermEntry artery = entry("Artery listens on TCP port 25520.", Standing.HELD);
    private Bench a;
    private Bench b;

    @BeforeEach
    void open() throws IOException {
        a = new Bench("a", Bench.settings(""));
        b = new Bench("b", Bench.settings("darm.recall.catch-up.page = 2"));
    }

    @AfterEach
    void close() throws IOException {
        a.close();
        b.close();
    }

    @Test
    void aNewQuestionLeadsToAContextWhoseCandidatesNameTheirTier() throws IOException {
        a.learn(artery);
        a.remember(extracted("The gateway listens on TCP port 8558."));
        a.remember(extracted("Buoys are red."));

        Found.Context context = (Found.Context) a.ask(QUESTION);

        assertThat(context.candidates()).extracting(Candidate::tier).containsExactly(Tier.LTM, Tier.STM);
        Candidate best = context.candidates().getFirst();
        assertThat(best.claim()).isEqualTo(artery.claim());
        assertThat(best.commitment()).contains(artery.commitment());
        assertThat(best.cosine()).isGreaterThan(0.2);
        assertThat(best.lexical()).isPositive();
        assertThat(best.fused()).isGreaterThan(context.candidates().get(1).fused());
        assertThat(context.weights()).containsKeys("port", "arteri");
        assertThat(a.statistics())
                .extracting(
                        RecallStatistics::lookups,
                        RecallStatistics::rrcMisses,
                        RecallStatistics::stmHits,
                        RecallStatistics::ltmHits)
                .containsExactly(1L, 1L, 1L, 1L);
    }

    @Test
    void aQuestionThatWasAnsweredIsAHitOnEveryNode() throws IOException {
        a.learn(artery);
        b.learn(artery);
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));
        for (Effect.Send<Void, RecallMessage, RecallMessage> send : a.sent()) {
            assertThat(send.to()).isEqualTo(new Party.Others());
            b.tell(send.message());
        }

        for (Bench node : List.of(a, b)) {
            Found.Hit hit = (Found.Hit) node.ask("which port does artery use");
            assertThat(hit.entry()).isEqualTo(artery);
            assertThat(hit.verbatim()).isTrue();
            assertThat(hit.confidence()).isEqualTo(0.9);
            assertThat(((Found.Hit) node.ask("What port does Artery use?")).verbatim())
                    .isFalse();
            assertThat(node.ask("Which port does the gateway use?")).isInstanceOf(Found.Context.class);
        }
        assertThat(b.sent()).as("what is told is not told on").isEmpty();
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));
        assertThat(a.sent()).as("what is known is not told again").isEmpty();
    }

    @Test
    void aClaimWhoseEarlierBodyCameLaterIsGoneWhenItIsWithdrawn() throws IOException {
        a.learn(entry("Remoting", artery.claim().text(), Standing.HELD, Hash.of("a later fact")));
        a.learn(artery);
        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).hasSize(1);

        a.learn(artery.withStanding(Standing.WITHDRAWN));

        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).isEmpty();
    }

    @Test
    void ofTwoValuesTheCacheTellsNone() throws IOException {
        LongTermEntry early = entry("The town pool opens at 6.", Standing.HELD);
        String question = "When does the town pool open?";
        a.learn(early);
        a.tell(new RecallMessage.Answered(question, early.commitment()));
        a.learn(entry("The town pool closes at 9.", Standing.HELD));
        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);

        a.learn(entry("The town pool opens at 8.", Standing.HELD));

        assertThat(((Found.Context) a.ask(question)).candidates()).hasSize(3);
    }

    @Test
    void aQuestionTaughtWhileAnotherValueStoodIsAnsweredOnceThatIsGone() throws IOException {
        LongTermEntry early = entry("The town pool opens at 6.", Standing.HELD);
        LongTermEntry late = entry("The town pool opens at 8.", Standing.HELD);
        ExtractedClaim heard = extracted("The town pool opens at 7.");
        String question = "When does the town pool open?";
        a.learn(early);
        a.learn(late);
        a.tell(new RecallMessage.Answered(question, early.commitment()));
        assertThat(a.ask(question)).isInstanceOf(Found.Context.class);

        a.learn(late.withStanding(Standing.WITHDRAWN));
        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);

        a.remember(heard);
        assertThat(a.ask(question)).isInstanceOf(Found.Context.class);
        a.tell(new RecallMessage.Heard(new MemoryNews.Rejected(heard.claim().id())));
        a.tell(new RecallMessage.Answered(question, early.commitment()));
        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);
    }

    @Test
    void aNewerNoteInOtherWordsEndsTheCachedAnswer() throws IOException {
        LongTermEntry early = entry("Quiz Night is on the 1st Sunday of the month from Noon - 5pm", Standing.HELD);
        a.learn(early);
        a.tell(new RecallMessage.Answered("When is Quiz Night?", early.commitment()));
        assertThat(a.ask("When is Quiz Night?")).isInstanceOf(Found.Hit.class);

        a.remember(extracted("Quiz Night is on the 2nd Saturday of the month."));

        assertThat(a.ask("When is Quiz Night?")).isInstanceOf(Found.Context.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 2_100})
    void anotherValueIsNoticedHoweverMuchWasLearnedBehindIt(int more) throws IOException {
        LongTermEntry early = entry("The town pool opens at 6.", Standing.HELD);
        String question = "When does the town pool open?";
        a.learn(early);
        a.tell(new RecallMessage.Answered(question, early.commitment()));
        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);

        a.learn(entry("The town pool opens at 8.", Standing.HELD));
        for (int berth = 0; berth < more; berth++) a.learn(entry("Berth B" + berth + " has a ring.", Standing.HELD));

        assertThat(a.ask(question)).isInstanceOf(Found.Context.class);
    }

    @Test
    void whatTwoHotelsDoComesFromTheCache() throws IOException {
        LongTermEntry lake = under("Hotel Seeblick", "The sauna closes at 9 pm.");
        String question = "When does the sauna of Hotel Seeblick close?";
        a.learn(lake);
        a.learn(under("Hotel Alpenblick", "The sauna closes at 11 pm."));

        a.tell(new RecallMessage.Answered(question, lake.commitment()));

        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);
    }

    @Test
    void whatMayBeOutdatedIsLookedForAnew() throws IOException {
        LongTermEntry party = entry("The summer party is on Friday 12 June.", Standing.HELD);
        String question = "When is the summer party?";
        a.learn(party);
        a.tell(new RecallMessage.Answered(question, party.commitment()));
        assertThat(a.ask(question)).isInstanceOf(Found.Hit.class);

        a.remember(extracted("The summer party moved to Saturday 20 June."));

        assertThat(((Found.Context) a.ask(question)).candidates()).hasSize(2);
        assertThat(a.ask(QUESTION)).isInstanceOf(Found.Context.class);
    }

    @Test
    void aQuestionTaughtBeforeItsEntryIsKeptForAWhile() throws IOException {
        b.tell(new RecallMessage.Tell(List.of(new Taught(QUESTION, artery.commitment()))));
        assertThat(b.statistics().early()).isEqualTo(1);
        b.pass(Duration.ofMinutes(9));
        b.learn(artery);
        assertThat(b.ask(QUESTION)).isInstanceOf(Found.Hit.class);
        assertThat(b.statistics().early()).isZero();

        a.tell(new RecallMessage.Tell(List.of(new Taught(QUESTION, artery.commitment()))));
        a.pass(Duration.ofMinutes(11));
        a.learn(artery);
        assertThat(a.ask(QUESTION)).isInstanceOf(Found.Context.class);
    }

    @Test
    void anEntryThatNoLongerHoldsIsInNoIndexAndMayComeBack() throws IOException {
        a.learn(artery);
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));
        a.learn(artery.withStanding(Standing.WITHDRAWN));

        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).isEmpty();
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));
        assertThat(a.statistics())
                .extracting(RecallStatistics::rrcEntries, RecallStatistics::ltmEntries)
                .containsExactly(0, 0);

        a.learn(artery);
        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).hasSize(1);
    }

    @Test
    void whatTheSwarmDecidedAgainstIsNoAnswerEvenWhereShortTermMemoryHasIt() throws IOException {
        a.remember(extracted(artery.claim().text()));
        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).hasSize(1);

        for (LongTermEntry lost :
                List.of(artery.superseded(artery.commitment()), artery.withStanding(Standing.QUARANTINED))) {
            a.learn(lost);
            assertThat(((Found.Context) a.ask(QUESTION)).candidates()).isEmpty();
        }

        a.learn(artery);
        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).hasSize(1);
    }

    @Test
    void anEntryThatIsErasedLeavesWithAllThatWasTaughtOfIt() throws IOException {
        a.learn(artery);
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));

        a.tell(new RecallMessage.Heard(
                new MemoryNews.Erased(artery.commitment(), artery.claim().id())));

        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).isEmpty();
        assertThat(a.statistics())
                .extracting(RecallStatistics::rrcEntries, RecallStatistics::rrcQuestions, RecallStatistics::ltmEntries)
                .containsExactly(0, 0, 0);
    }

    @Test
    void aContestedEntryNeverAnswersAlone() throws IOException {
        a.learn(artery);
        a.tell(new RecallMessage.Answered(QUESTION, artery.commitment()));
        LongTermEntry challenger =
                entry("Artery listens on TCP port 2552.", Standing.HELD).contestedBy(List.of(artery.commitment()));
        a.learn(artery.contestedBy(List.of(challenger.commitment())));
        Found.Context alone = (Found.Context) a.ask(QUESTION);
        assertThat(alone.candidates()).extracting(Candidate::standing).containsExactly(Standing.CONTESTED);

        // nearer to it than its challenger, but in another contest
        a.learn(entry(artery.claim().text().replace("Artery", "Artery 2"), Standing.HELD)
                .contestedBy(List.of(challenger.commitment())));
        a.learn(challenger);
        Found.Hit both = (Found.Hit) a.ask(QUESTION);
        assertThat(both.entry().claim()).isEqualTo(artery.claim());
        assertThat(both.counterpart()).contains(challenger);

        Found.Context context = (Found.Context) a.ask("Does Artery listen on TCP, and since when?");
        assertThat(context.candidates())
                .filteredOn(one -> one.standing() == Standing.CONTESTED)
                .allMatch(one -> one.counterpart().isPresent())
                .hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aClaimThatBothTiersHoldIsOneCandidateOfLongTermMemory() throws IOException {
        a.remember(extracted(artery.claim().text()));
        a.learn(artery);

        assertThat(((Found.Context) a.ask(QUESTION)).candidates())
                .extracting(Candidate::tier)
                .containsExactly(Tier.LTM);

        a.tell(new RecallMessage.Heard(new MemoryNews.Forgotten(artery.claim().id())));
        assertThat(a.statistics().stmClaims()).isZero();
        assertThat(((Found.Context) a.ask(QUESTION)).candidates()).hasSize(1);
    }

    @Test
    void anEncoderThatFailsCostsTheVectorsShareAndIsTriedAgain() throws IOException {
        a.encoderFails(true);
        a.learn(artery);
        assertThat(a.statistics().unencoded()).isEqualTo(1);
        Found.Context context = (Found.Context) a.ask(QUESTION);
        assertThat(context.candidates()).hasSize(1);
        assertThat(context.candidates().getFirst().cosine()).isZero();

        a.encoderFails(false);
        a.tell(new RecallMessage.EncodeAgain());
        assertThat(a.statistics().unencoded()).isZero();
        assertThat(a.statistics().rrcEntries()).isEqualTo(1);
    }

    @Test
    void aNodeThatStartsLearnsTheTaughtQuestionsOfItsPeersPageByPage() throws IOException {
        a.learn(artery);
        for (int i = 0; i < 5; i++)
            a.tell(new RecallMessage.Answered("Which port has Artery in case " + i + "?", artery.commitment()));
        a.sent();
        b.learn(artery);

        b.tell(new RecallMessage.InReach(new TreeSet<>(Set.of("a", "b"))));
        for (int rounds = 0; rounds < 3; rounds++) {
            for (var want : b.sent()) {
                assertThat(want.to()).isEqualTo(new Party.Node("a"));
                a.tell(want.message());
            }
            for (var page : a.sent()) {
                assertThat(page.to()).isEqualTo(new Party.Node("b"));
                b.tell(page.message());
            }
        }

        assertThat(b.sent()).as("it stops asking").isEmpty();
        assertThat(b.statistics().rrcQuestions()).isEqualTo(5);
        assertThat(b.ask("Which port has Artery in case 4?")).isInstanceOf(Found.Hit.class);
    }

    @Test
    void aPeerThatDoesNotAnswerIsPassedOver() throws IOException {
        b.tell(new RecallMessage.InReach(new TreeSet<>(Set.of("a", "b", "c"))));
        RecallMessage.Want first = (RecallMessage.Want) b.sent().getFirst().message();
        b.tell(new RecallMessage.Overdue(first.request()));

        var second = b.sent().getFirst();
        assertThat(second.to()).isEqualTo(new Party.Node("c"));
        b.tell(new RecallMessage.Page(first.request(), List.of(new Taught("Late?", Hash.ZERO)), false));
        assertThat(b.statistics().early()).as("a late page is not taken").isZero();
        assertThat(b.sent()).isEmpty();
    }

    @Test
    void aLongQuestionIsAnsweredButNotTaught() throws IOException {
        a.learn(artery);
        String longQuestion = "Which port does Artery use, " + "really ".repeat(400) + "?";

        assertThat(((Found.Context) a.ask(longQuestion)).candidates()).isNotEmpty();
        a.tell(new RecallMessage.Answered(longQuestion, artery.commitment()));

        assertThat(a.sent()).isEmpty();
        assertThat(a.statistics().rrcQuestions()).isZero();
    }

    /** Gives every text the same sentence vector, and finds likely what says "TCP". */
    private record Reader(boolean answers) implements Encoder, Reranker {

        @Override
        public String version() {
            return "reader";
        }

        @Override
        public int dimensions() {
            return 384;
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            float[] vector = new float[384];
            vector[0] = 1;
            return CompletableFuture.completedStage(vector);
        }

        @Override
        public CompletionStage<List<Double>> judge(Task task, String question, List<String> passages) {
            return CompletableFuture.completedStage(
                    answers
                            ? passages.stream()
                                    .map(one -> one.endsWith("TCP.") ? 0.9 : 0.1)
                                    .toList()
                            : List.of());
        }
    }

    @Test
    void theRerankerReadsTheBestCandidatesAndWithoutAWordOfItTheyStayAsTheyAre() throws IOException {
        for (boolean answers : new boolean[] {true, false}) {
            try (Bench read = new Bench("a", Bench.settings(""), Optional.of(new Reader(answers)))) {
                for (int i = 0; i < 20; i++) read.remember(extracted("Port " + i + " is closed."));
                read.remember(extracted("The Artery port speaks TCP."));

                List<Candidate> candidates = ((Found.Context) read.ask(QUESTION)).candidates();

                assertThat(candidates).hasSizeGreaterThan(Readings.Amount.FOR_AN_ANSWER.together());
                assertThat(candidates.stream()
                                .filter(one -> one.likely().isPresent())
                                .count())
                        .isEqualTo(answers ? Readings.Amount.FOR_AN_ANSWER.together() : 0);
                if (answers)
                    assertThat(candidates)
                            .filteredOn(one -> one.likely().orElse(0) == 0.9)
                            .extracting(one -> one.claim().text())
                            .containsExactly("The Artery port speaks TCP.");
            }
        }
    }

    @Test
    void whatRecallSaysCannotBeToldToIt() {
        assertThatThrownBy(() -> a.tell(new RecallMessage.Search(1, Question.of(""), 1, Optional.empty(), false)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Search");
    }

    @Test
    void aSentenceVectorIsMadeAnewWhenItsDocumentGetsAnotherName() {
        RecallSettings settings = Bench.settings("");
        Meanings meanings = new Meanings("a", Optional.of("reader"), settings.sentenceIndex(), node -> node);
        Holdings holdings = new Holdings(settings, meanings);
        Claim claim = Claim.of("Trim it daily.");
        Function<String, LongTermEntry> in = uri -> new LongTermEntry(
                Hash.ZERO,
                claim,
                List.of(new SourceRef(uri, 1, Hash.ZERO)),
                "",
                0.9,
                0.6,
                7,
                Standing.HELD,
                Instant.EPOCH);
        holdings.learn(in.apply("wick.md"));
        meanings.ended(
                meanings.next(1).getFirst(),
                Optional.of(new Reader(true).embed("").toCompletableFuture().join()));

        holdings.learn(in.apply("old/wick.md"));
        assertThat(meanings.made(claim.id())).isPresent();

        holdings.learn(in.apply("hedge.md"));
        assertThat(meanings.made(claim.id())).isEmpty();
        assertThat(meanings.next(1)).containsExactly(claim.id());
        assertThat(holdings.meant(claim.id())).contains("hedge: Trim it daily.");
    }

    private static ExtractedClaim extracted(String text) {
        return new ExtractedClaim(Claim.of(text), new SourceRef("a.md", 1, Hash.ZERO), "", 0.9, 0.05);
    }

    static LongTermEntry entry(String text, Standing standing) {
        return entry("", text, standing);
    }

    private static LongTermEntry under(String heading, String text) {
        return entry(heading, text, Standing.HELD);
    }

    private static LongTermEntry entry(String heading, String text, Standing standing) {
        return entry(heading, text, standing, Hash.of("salt" + text));
    }

    private static LongTermEntry entry(String heading, String text, Standing standing, Hash commitment) {
        return new LongTermEntry(
                commitment,
                Claim.of(text),
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                heading,
                0.9,
                0.6,
                7,
                standing,
                Instant.parse("2026-01-01T00:00:00Z"));
    }

    @Test
    void replayPutsOldEntriesInThePlaceOfThoseThatNobodyAskedForInLong() throws IOException {
        try (Bench small = new Bench("a", Bench.settings("darm.recall.rrc { capacity = 10, shard.capacity = 10 }"))) {
            List<LongTermEntry> all = new ArrayList<>();
            for (int number = 0; number < 30; number++) {
                String text = "Locker %d holds the gear of crew %d.".formatted(number, 100 + number);
                all.add(entry(text, Standing.HELD));
                small.learn(all.getLast());
            }
            List<Hash> five =
                    all.stream().limit(5).map(LongTermEntry::commitment).toList();
            List<Hash> unknown = Collections.nCopies(10, Hash.ZERO);
            // all that a cycle drew may have been withdrawn
            small.tell(new RecallMessage.Replayed(List.of()));

            small.tell(new RecallMessage.Replayed(unknown));
            assertThat(small.statistics().rrcEntries()).as("none is stale yet").isEqualTo(10);
            small.pass(Duration.ofDays(60));
            for (int cycle = 0; cycle < 2; cycle++) small.tell(new RecallMessage.Replayed(unknown));
            assertThat(small.statistics().rrcEntries()).isZero();
            small.tell(new RecallMessage.Replayed(five));
            assertThat(small.statistics().rrcEntries()).isEqualTo(5);
        }
    }
}
