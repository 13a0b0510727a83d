package dev.darm.memory.longterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.crypto.PublicKey;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.consolidation.Samples;
import dev.darm.memory.knowledge.CommitStages;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class VoterWeightsTest {

    private static List<Ballot> ballots(Hash nomination, Disclosure about, List<Integer> scores) {
        List<FetchedPassage> evidence =
                List.of(FetchedPassage.of(about, about.body().sources().getFirst()));
        return IntStream.range(0, scores.size())
                .mapToObj(head -> new Ballot(
                        nomination,
                        KEYS.get(head),
                        Hash.ZERO,
                        List.of(ItemVote.yes(scores.get(head), evidence)),
                        new byte[PublicKey.SIGNATURE_LENGTH]))
                .toList();
    }

    private static final List<PublicKey> KEYS = IntStream.rangeClosed(1, 9)
            .mapToObj(head -> Samples.key(head).publicKey())
            .toList();

    private static VoterWeights.Weighed weigh(VoterWeights weights, List<Integer> scores) {
        return weights.weigh(ballots(Hash.ZERO, Samples.disclosure("The port is 1."), scores), 0);
    }

    private static LongTermEntry agreedWithOneLeastScore(boolean weighed) {
        MemoryRules seed = Samples.rules(10);
        LongTermMemoryCore core = new LongTermMemoryCore(
                new MemoryRules(
                        seed.tau(),
                        seed.highStakes(),
                        1,
                        10,
                        10,
                        seed.contestPeriod(),
                        seed.breaksTies(),
                        seed.keepsTiesOfAgents(),
                        seed.countsSources(),
                        seed.closesSplitVotes(),
                        new CommitStages(6_000, 3_500, weighed),
                        seed.growth(),
                        seed.contradiction()),
                64,
                Duration.ofSeconds(1));
        Disclosure port = Samples.disclosure("The port is 1.");
        Nomination nomination = new Nomination(
                "a",
                KEYS.getFirst(),
                Samples.TIME,
                0,
                List.of(new NominationItem(NominationItem.Kind.PROMOTE, port.commitment(), 7_000, List.of())));
        ConsolidationRecord record = new ConsolidationRecord(
                nomination,
                ballots(nomination.id(), port, List.of(9_900, 9_900, 6_000)),
                List.of(new ConsolidationRecord.Passed(0, 8_600)),
                Samples.TIME);
        core.on(new LongTermInput.BlockApplied(1, Samples.TIME, List.of(record), List.of(port)));
        return core.find(port.commitment()).orElseThrow();
    }

    @Test
    void oneHeadThatSaysYesWithTheLeastScoreKeepsNoClaimOut() {
        assertThat(agreedWithOneLeastScore(true).standing()).isEqualTo(LongTermEntry.Standing.HELD);
        assertThat(agreedWithOneLeastScore(true).confidence()).isGreaterThan(0.985);
        assertThat(agreedWithOneLeastScore(false).standing())
                .as("as chains without the rule are read")
                .isEqualTo(LongTermEntry.Standing.QUARANTINED);
    }

    @Test
    void aHeadThatWasOftenOffCountsLessUntilItHasAgreedForAWhile() {
        VoterWeights weights = new VoterWeights();
        List<Integer> aLittleLower = List.of(9_900, 9_900, 9_600);
        assertThat(weigh(weights, aLittleLower).confidence()).isEqualTo(9_800);

        for (int claim = 0; claim < 20; claim++) weigh(weights, List.of(9_900, 9_900, 6_000));
        assertThat(weights.discounted()).isOne();
        assertThat(weigh(weights, aLittleLower).confidence()).isEqualTo(9_899);

        for (int claim = 0; claim < 50; claim++) weigh(weights, List.of(9_900, 9_900, 9_900));
        assertThat(weights.discounted()).isZero();
        assertThat(weigh(weights, aLittleLower).confidence()).isEqualTo(9_800);
    }

    @Property(tries = 200)
    void noMinorityWidensTheSpread(
            @ForAll @Size(min = 2, max = 5) List<@IntRange(min = 6_000, max = 10_000) Integer> honest,
            @ForAll @Size(4) List<@IntRange(min = 6_000, max = 10_000) Integer> liars) {
        List<Integer> all = Stream.concat(honest.stream(), liars.stream().limit(honest.size() - 1))
                .toList();

        VoterWeights.Weighed weighed = weigh(new VoterWeights(), all);

        assertThat(weighed.spread()).isLessThanOrEqualTo(Collections.max(honest) - Collections.min(honest));
        assertThat(weighed.confidence()).isBetween(Collections.min(all), Collections.max(all));
    }
}
