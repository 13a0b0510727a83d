package dev.darm.memory.longterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.consolidation.Samples;
import dev.darm.memory.longterm.NominationItem.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A contest on a chain of ten heads that has the rule {@code count-sources}, and is decided by three votes. */
final class OneVoteASourceTest {

    private static final int HEADS = 10;
    private static final int SCORE = 9_900;

    private final LongTermMemoryCore core =
            new LongTermMemoryCore(Samples.rulesOfSources(3), 64, Duration.ofSeconds(1));
    private int height;
    private final Disclosure old = says(25520, source("a.md", "old"));
    private final Disclosure fresh = says(25521, source("b.md", "new"));

    private static SourceRef source(String uri, String passage) {
        return new SourceRef(uri, 1, Hash.of(passage));
    }

    private static Disclosure says(int port, SourceRef... sources) {
        Claim claim = Claim.of(new Triple("Artery", "listens on port", Integer.toString(port)));
        return new Disclosure(
                Hash.of(port + " " + List.of(sources)),
                new ClaimBody(claim, Stream.of(sources).sorted().toList(), ""));
    }

    /** All heads say YES and name the sources of {@code body}; the first names those that it has {@code madeUp} too. */
    private void commit(Kind kind, Disclosure body, List<Hash> targets, SourceRef... madeUp) {
        NominationItem item = new NominationItem(kind, body.commitment(), 7000, targets);
        Nomination nomination = new Nomination("a", Samples.key(1).publicKey(), Samples.TIME, 0, List.of(item));
        List<Ballot> ballots = IntStream.rangeClosed(1, HEADS)
                .mapToObj(head -> {
                    List<FetchedPassage> evidence = Stream.concat(
                                    body.body().sources().stream(), head == 1 ? Stream.of(madeUp) : Stream.of())
                            .map(source -> FetchedPassage.ofOrigin(fresh.salt(), source))
                            .toList();
                    return Ballot.sign(
                            "c", nomination.id(), Hash.ZERO, List.of(ItemVote.yes(SCORE, evidence)), Samples.key(head));
                })
                .toList();
        ConsolidationRecord record = new ConsolidationRecord(
                nomination, ballots, List.of(new ConsolidationRecord.Passed(0, SCORE)), Samples.TIME);
        core.on(new LongTermInput.BlockApplied(
                ++height, Samples.TIME.plusSeconds(height), List.of(record), List.of(body)));
    }

    private void evidenceFor(Disclosure side, SourceRef... sources) {
        commit(
                Kind.EVIDENCE,
                says(side == old ? 25520 : 25521, sources),
                List.of(fresh.commitment(), side.commitment()));
    }

    private Contest contest() {
        return core.contest(fresh.commitment()).orElseThrow();
    }

    @BeforeEach
    void open() {
        commit(Kind.PROMOTE, old, List.of());
        // the liar names a passage that is still to come, so that it would seem to have been heard
        commit(Kind.CHALLENGE, fresh, List.of(old.commitment()), source("z.md", "this"));
    }

    @ParameterizedTest
    @CsvSource({
        "c.md,              c.md,                 other words, 1",
        "c.md,              c.md#part-2,          other words, 1",
        "c.txt#volume-2,    c.txt#volume-3#part-2, other words, 1",
        "agent:eve/-/one/1, agent:eve/-/two/2,    other words, 1",
        "c.md,              copy.md,              words,       1",
        "c.md,              d.md,                 other words, 2",
        "agent:eve/-/-/1,   agent:ada/-/-/1,      other words, 2"
    })
    void aSourceHasOneVoteHoweverManyReadItAndHoweverOftenItSaysSo(
            String first, String second, String passage, int votes) {
        evidenceFor(fresh, source(first, "words"));
        evidenceFor(fresh, source(second, passage));

        assertThat(contest().fresh()).isEqualTo(new Contest.Side(votes, (long) votes * SCORE));
        assertThat(contest().outcome()).isEqualTo(Contest.Outcome.OPEN);
    }

    @Test
    void twoDocumentsInOneRecordOutweighOneThatIsEditedAgainAndAgain() {
        for (int edit = 0; edit < 5; edit++) evidenceFor(fresh, source("b.md", "version " + edit));
        evidenceFor(old, source("c.md", "this"), source("d.md", "that"));

        assertThat(contest().outcome()).isEqualTo(Contest.Outcome.KEPT);
    }

    @Test
    void sourcesThatOnlyALiarNamesHaveNoVoteAndLoseNone() {
        commit(
                Kind.EVIDENCE,
                says(25521, source("c.md", "words")),
                List.of(fresh.commitment(), fresh.commitment()),
                source("x.md", "this"),
                source("y.md", "that"));
        assertThat(contest().fresh().votes()).isOne();

        evidenceFor(old, source("x.md", "this"));
        assertThat(contest().old().votes()).isOne();
    }
}
