package dev.darm.memory.longterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.Samples;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.longterm.NominationItem.Kind;
import dev.darm.world.Effect;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Words that agents told for different projects or users, as the chain folds them. */
final class AudiencesTest {

    private static final Claim LOW = Claim.of("Gardenhub listens on port 7070.");
    private static final Claim HIGH = Claim.of("Gardenhub listens on port 9090.");

    private static final String SHOP = "agent:ada/shop/-/1";
    private static final String SHOP_TOO = "agent:bob/shop/-/1";
    private static final String BLOG = "agent:eve/blog/-/1";

    private LongTermMemoryCore core = new LongTermMemoryCore(Samples.rules(1000), 64, Duration.ofSeconds(1));
    private Instant time = Samples.TIME;
    private int height;
    private List<Effect<Void, LongTermInput, LongTermOutput>> told = List.of();

    private void commit(Kind kind, Claim claim, List<Claim> against, String... uris) {
        commitAbout(
                kind,
                claim,
                against.stream().map(one -> entry(one).commitment()).toList(),
                uris);
    }

    private void commitAbout(Kind kind, Claim claim, List<Hash> targets, String... uris) {
        List<SourceRef> sources = Stream.of(uris)
                .map(uri -> new SourceRef(uri, 1, Hash.of(uri)))
                .sorted()
                .toList();
        Disclosure body = new Disclosure(Hash.of("salt " + height), new ClaimBody(claim, sources, ""));

        time = time.plusSeconds(1);
        told = core.on(new LongTermInput.BlockApplied(
                ++height, time, List.of(ContestTest.record(kind, body, targets, 9900, 9900, 9900)), List.of(body)));
    }

    private void promote(Claim claim, String... uris) {
        commit(Kind.PROMOTE, claim, List.of(), uris);
    }

    private void aWeekPasses() {
        time = time.plus(Duration.ofDays(8));
        core.on(new LongTermInput.BlockApplied(++height, time, List.of(), List.of()));
    }

    private LongTermEntry entry(Claim claim) {
        return core.find(claim.id()).orElseThrow();
    }

    private void isHeld(Claim claim, String... uris) {
        assertThat(entry(claim).standing()).isEqualTo(Standing.HELD);
        assertThat(entry(claim).sources()).extracting(SourceRef::uri).containsExactlyInAnyOrder(uris);
    }

    @ParameterizedTest
    @CsvSource({
        "agent:ada/shop/-/1, agent:ada/blog/-/1, HELD",
        "agent:cook@ada/-/-/1, agent:cook@bob/-/-/1, HELD",
        "agent:cook@ada/shop/-/1, agent:cook@bob/shop/-/1, HELD",
        "agent:ada/shop/-/1, agent:bob/shop/-/1, QUARANTINED",
        "agent:ada/shop/-/1, agent:bob/-/-/1, QUARANTINED",
        "agent:cook@ada/-/-/1, agent:bob/shop/-/1, QUARANTINED",
        "notes.md, agent:bob/shop/-/1, QUARANTINED"
    })
    void twoValuesStandSideBySideOnlyWhereNobodyIsShownBoth(String first, String second, Standing expected) {
        promote(LOW, first);
        promote(HIGH, second);

        isHeld(LOW, first);
        assertThat(entry(HIGH).standing()).isEqualTo(expected);
    }

    /** From here on the chain is one on which the older of two agents wins their tie. */
    private void withoutKeptTies(int reader) {
        MemoryRules now = Samples.rules(1000);
        core = new LongTermMemoryCore(
                new MemoryRules(
                        now.tau(),
                        now.highStakes(),
                        now.minIndependent(),
                        now.ballotWindow(),
                        now.contestVotes(),
                        now.contestPeriod(),
                        now.breaksTies(),
                        false,
                        now.countsSources(),
                        now.closesSplitVotes(),
                        now.stages(),
                        now.growth(),
                        new Contradiction(
                                now.contradiction().functional(),
                                now.contradiction().measuring(),
                                reader)),
                64,
                Duration.ofSeconds(1));
    }

    @Test
    void aChainOfTheFourthReaderIsFoldedAsItWas() {
        withoutKeptTies(4);
        promote(LOW, SHOP);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), BLOG);

        aWeekPasses();

        assertThat(entry(HIGH).standing()).isEqualTo(Standing.SUPERSEDED);
    }

    @Test
    void anAgentOfAnotherProjectBreaksNoTie() {
        promote(LOW, SHOP);
        promote(HIGH, BLOG);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), SHOP_TOO);

        aWeekPasses();

        assertThat(entry(LOW).standing()).isEqualTo(Standing.CONTESTED);
    }

    @Test
    void whatLosesInOneProjectStaysInAnother() {
        withoutKeptTies(Contradiction.LATEST_READER);
        promote(LOW, SHOP);
        promote(HIGH, BLOG);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), SHOP_TOO);
        assertThat(entry(LOW).standing()).isEqualTo(Standing.CONTESTED);

        aWeekPasses();

        isHeld(LOW, SHOP);
        isHeld(HIGH, BLOG);
    }

    @Test
    void whatHasLostInOneProjectMayBeToldInAnotherButNotThereAgain() {
        withoutKeptTies(Contradiction.LATEST_READER);
        promote(LOW, SHOP);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), SHOP_TOO);
        aWeekPasses();
        promote(HIGH, "agent:bob/shop/-/2");
        assertThat(entry(HIGH).standing()).isEqualTo(Standing.SUPERSEDED);

        promote(HIGH, BLOG);

        isHeld(HIGH, BLOG);
    }

    @Test
    void aDocumentWinsInEveryProject() {
        promote(LOW, SHOP, BLOG);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), "notes.md");

        aWeekPasses();

        assertThat(entry(LOW).standing()).isEqualTo(Standing.SUPERSEDED);
    }

    @Test
    void aContestEndsWhenOneSideIsLeftInAnotherProjectOnly() {
        promote(LOW, SHOP, BLOG);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), SHOP_TOO);

        commit(Kind.WITHDRAW, LOW, List.of(LOW), SHOP);

        assertThat(core.openContests()).isEmpty();
        isHeld(LOW, BLOG);
        isHeld(HIGH, SHOP_TOO);
    }

    @Test
    void whatFailedInOneProjectDoesNotComeInThereThroughAnother() {
        promote(LOW, SHOP);
        promote(HIGH, SHOP_TOO);

        promote(HIGH, BLOG);

        isHeld(HIGH, BLOG);
    }

    @ParameterizedTest
    @CsvSource({SHOP_TOO, "agent:bob/-/-/1", "notes.md"})
    void onlyAChallengeBringsAHeldClaimWhereAnotherContradictsIt(String source) {
        promote(LOW, SHOP);
        promote(HIGH, BLOG);

        promote(HIGH, source);

        isHeld(HIGH, BLOG);
        // so that short-term memory keeps it, and nominates it again
        assertThat(told).contains(new Effect.Publish<>(new LongTermOutput.Quarantined(List.of(HIGH.id()))));
    }

    @Test
    void aContestInOneProjectIsNotCarriedIntoAnother() {
        promote(LOW, SHOP);
        promote(HIGH, BLOG);
        commit(Kind.CHALLENGE, HIGH, List.of(LOW), "agent:mallory/shop/-/1");
        List<Hash> about =
                List.of(core.openContests().getFirst().challenge(), entry(LOW).commitment());

        commitAbout(Kind.EVIDENCE, LOW, about, "agent:mallory/blog/-/2");
        aWeekPasses();

        isHeld(LOW, SHOP);
        isHeld(HIGH, BLOG);
    }
}
