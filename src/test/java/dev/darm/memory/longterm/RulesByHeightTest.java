package dev.darm.memory.longterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.Samples;
import dev.darm.memory.knowledge.CommitStages;
import dev.darm.memory.knowledge.Contradiction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** A block is judged and read by the rules of its own height, whoever reads it and whenever. */
class RulesByHeightTest {

    private int salts;

    private static MemoryRules rules(int reader, int leastConfidence) {
        MemoryRules seed = Samples.rules(1000);
        return new MemoryRules(
                seed.tau(),
                seed.highStakes(),
                seed.minIndependent(),
                seed.ballotWindow(),
                seed.contestVotes(),
                seed.contestPeriod(),
                seed.breaksTies(),
                seed.keepsTiesOfAgents(),
                seed.countsSources(),
                seed.closesSplitVotes(),
                new CommitStages(leastConfidence, 3_500, true),
                seed.growth(),
                new Contradiction(
                        seed.contradiction().functional(), seed.contradiction().measuring(), reader));
    }

    private static LongTermMemoryCore newCore() {
        return new LongTermMemoryCore(rules(1, 6_000), 64, Duration.ofSeconds(1));
    }

    private Disclosure says(String text) {
        return new Disclosure(
                Hash.of("salt " + salts++),
                new ClaimBody(Claim.of(text), List.of(new SourceRef("a.md", 1, Hash.of(text))), ""));
    }

    private static ConsolidationRecord promote(Disclosure body, int confidence) {
        NominationItem item = new NominationItem(NominationItem.Kind.PROMOTE, body.commitment(), 7000, List.of());
        return new ConsolidationRecord(
                new Nomination("a", Samples.key(1).publicKey(), Samples.TIME, 0, List.of(item)),
                List.of(),
                List.of(new ConsolidationRecord.Passed(0, confidence)),
                Samples.TIME);
    }

    private static void apply(LongTermMemoryCore core, Optional<Disclosure> here, ConsolidationRecord record) {
        core.on(new LongTermInput.BlockApplied(
                core.applied() + 1, Samples.TIME, List.of(record), here.stream().toList()));
    }

    private static Standing standing(LongTermMemoryCore core, Disclosure of) {
        return core.find(of.commitment()).orElseThrow().standing();
    }

    @Test
    void whatStoodSideBySideBeforeAChangeStaysAndWhatComesAfterIsHeldAgainstAll() {
        LongTermMemoryCore core = newCore();
        Disclosure first = says("Gardenhub listens on port 7070.");
        Disclosure second = says("Gardenhub listens on port 9090.");
        Disclosure third = says("Gardenhub listens on port 9191.");

        apply(core, Optional.of(first), promote(first, 9000));
        core.on(new LongTermInput.RulesChanged(3, rules(2, 6_000)));
        apply(core, Optional.of(second), promote(second, 9000));
        apply(core, Optional.of(third), promote(third, 9000));

        assertThat(standing(core, first)).isEqualTo(Standing.HELD);
        assertThat(standing(core, second)).isEqualTo(Standing.HELD);
        assertThat(standing(core, third)).isEqualTo(Standing.QUARANTINED);
    }

    @Test
    void aChangeThatIsReplacedBeforeItsHeightNeverHolds() {
        LongTermMemoryCore core = newCore();
        Disclosure first = says("One is told.");
        Disclosure second = says("Two is told.");

        core.on(new LongTermInput.RulesChanged(2, rules(1, 9_900)));
        core.on(new LongTermInput.RulesChanged(2, rules(1, 6_000)));
        apply(core, Optional.of(first), promote(first, 9000));
        apply(core, Optional.of(second), promote(second, 9000));

        assertThat(standing(core, second)).isEqualTo(Standing.HELD);
    }

    /** One node was there from the start; another reads the chain later, and its texts come in any order. */
    @Property(tries = 150)
    void whoWasThereAndWhoCatchesUpReadEveryBlockAlike(@ForAll long seed) {
        Random random = new Random(seed);
        LongTermMemoryCore there = newCore();
        LongTermMemoryCore later = newCore();
        List<Disclosure> bodies = new ArrayList<>();

        for (int block = 1; block <= 16; block++) {
            Disclosure body = says("Gardenhub listens on port " + (7070 + random.nextInt(4)) + ".");
            ConsolidationRecord record = promote(body, 5_000 + random.nextInt(5_000));
            bodies.add(body);
            apply(there, Optional.of(body), record);
            apply(later, Optional.empty(), record);
            if (random.nextInt(4) > 0) continue;
            LongTermInput change = new LongTermInput.RulesChanged(
                    block + 1 + random.nextInt(4), rules(1 + random.nextInt(2), 5_000 + random.nextInt(4_000)));
            there.on(change);
            later.on(change);
        }
        Collections.shuffle(bodies, random);
        for (Disclosure body : bodies) later.on(new LongTermInput.BodiesSent(List.of(body)));

        assertThat(later.list(Long.MAX_VALUE, 100)).isEqualTo(there.list(Long.MAX_VALUE, 100));
        assertThat(later.statistics()).isEqualTo(there.statistics());
    }
}
