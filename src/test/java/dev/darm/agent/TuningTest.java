package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.shortterm.MemorySettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tuning by reward and the order of salience, in made-up worlds; what they print stands in {@code docs/performance.md}. */
class TuningTest {

    private static final MemorySettings MEMORY = Memories.settings("");
    private static final Salience.Weights SEED = MEMORY.weights();

    private static Tuning tuning(boolean on) {
        return new Tuning(new Tuning.Settings(on, 0.2, 0.1), SEED, HighStakes.of(8_000, List.of("dose")));
    }

    /** The mean reward of the more salient half of 2,000 claims, after 4,000 others of which those were agreed on that were read with more confidence. */
    private static double study(Tuning tuning, long seed) {
        Random random = new Random(seed);
        Supplier<Salience.Signals> claim =
                () -> new Salience.Signals(random.nextDouble(), 1, random.nextDouble() / 2, random.nextDouble());
        for (int i = 0; i < 4_000; i++) {
            Salience.Signals signals = claim.get();
            tuning.ended(
                    signals,
                    false,
                    random.nextDouble() < signals.confidence() ? Rewards.Part.CONSOLIDATED : Rewards.Part.POLLUTED);
        }
        return Stream.generate(claim)
                .limit(2_000)
                .sorted(Comparator.comparingDouble(signals -> -Salience.score(tuning.weights(), signals)))
                .limit(1_000)
                .mapToDouble(signals -> 0.5 * signals.confidence() - 0.1 * (1 - signals.confidence()))
                .average()
                .orElseThrow();
    }

    @Test
    void weightMovesToTheSignalThatTellsWhatIsAgreedOnAndOnlyWhenTuningIsOn() {
        Tuning off = tuning(false);
        double fixed = LongStream.range(0, 20)
                .mapToDouble(seed -> study(off, seed))
                .average()
                .orElseThrow();
        double tuned = LongStream.range(0, 20)
                .mapToDouble(seed -> study(tuning(true), seed))
                .average()
                .orElseThrow();

        System.out.printf(
                "reward of the more salient half: %.3f with fixed weights, %.3f with tuned ones%n", fixed, tuned);
        assertThat(off.weights()).isEqualTo(SEED);
        assertThat(tuned).isGreaterThan(1.05 * fixed);
    }

    @Property(tries = 30)
    void nothingLeavesItsBounds(@ForAll long seed) {
        Tuning tuning = new Tuning(new Tuning.Settings(true, 1, 0.1), SEED, HighStakes.NONE);
        Random random = new Random(seed);
        for (int i = 0; i < 500; i++) {
            boolean agreed = random.nextBoolean();
            tuning.ended(
                    new Salience.Signals(agreed ? 1 : 0, random.nextDouble(), agreed ? 0 : 1, 1),
                    false,
                    agreed ? Rewards.Part.CONSOLIDATED : Rewards.Part.POLLUTED);

            assertThat(tuning.weights().novelty()).isCloseTo(SEED.novelty(), within(0.1 + 1e-9));
            assertThat(tuning.weights().frequency()).isCloseTo(SEED.frequency(), within(0.1 + 1e-9));
        }
    }

    @Test
    void moreHeadsAreAdvisedForTheClassWhoseAnswersAreWrongAndFewerWhereClaimsComeToNothing() {
        Tuning tuning = tuning(true);
        for (int answer = 0; answer < 100; answer++) {
            tuning.judged(tuning.isOfHighStakes("The dose is 5 mg."), answer % 4 > 0);
            tuning.judged(tuning.isOfHighStakes("The port is 80."), true);
        }
        assertThat(tuning.pulls().highStakes()).isCloseTo(0.08, within(0.005));
        assertThat(tuning.pulls().ordinary()).isNegative();

        for (int claim = 0; claim < 200; claim++)
            tuning.ended(new Salience.Signals(1, 1, 0, 1), true, Rewards.Part.POLLUTED);
        assertThat(tuning.pulls().highStakes()).isCloseTo(0, within(0.005));
    }

    /** P47, with the novelty and confidence that the claims have as an agent reads them. */
    @Test
    void salienceOrdersClaimsAsTheyWereAskedFor() {
        List<String> things = List.of(
                "boiler",
                "ladder",
                "trailer",
                "kettle",
                "freezer",
                "mower",
                "printer",
                "router",
                "piano",
                "canoe",
                "telescope",
                "anvil",
                "loom",
                "kiln",
                "winch",
                "lathe",
                "hammock",
                "cradle",
                "barrel",
                "lantern");
        Demand demand = new Demand();
        for (int rank = 0; rank < things.size(); rank++)
            for (int asked = rank; asked < things.size(); asked++)
                demand.asked("Where is the " + things.get(rank) + "?");
        EpisodicBuffer buffer = new EpisodicBuffer(64);
        List<Integer> read =
                new ArrayList<>(IntStream.range(0, things.size()).boxed().toList());
        Collections.shuffle(read, new Random(1));
        double[] salience = new double[things.size()];
        for (int rank : read) {
            String text = "The %s is in room %d.".formatted(things.get(rank), 100 + rank);
            MemoryEncode.Candidate claim = MemoryEncode.Candidate.read(
                            Memories.read(text, rank + ".md"), Memories.vector(text), 0)
                    .askedFor(demand);
            salience[rank] = MemoryEncode.encode(MEMORY, SEED, buffer, rank + ".md", List.of(claim), Instant.EPOCH)
                    .getFirst()
                    .salience();
        }

        read.sort(Comparator.comparingDouble(rank -> -salience[rank]));
        int n = read.size();
        double spearman = 1
                - 6.0
                        * IntStream.range(0, n)
                                .map(at -> (read.get(at) - at) * (read.get(at) - at))
                                .sum()
                        / (n * (n * n - 1));
        System.out.printf("Spearman's correlation of salience and questions: %.2f%n", spearman);
        assertThat(spearman).isGreaterThan(0.7);
    }
}
