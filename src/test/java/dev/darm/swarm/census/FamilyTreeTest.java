package dev.darm.swarm.census;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.life.Career;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class FamilyTreeTest {

    private static Specimen agent(String lineage, String niche) {
        return new Specimen(Lineage.parse(lineage), "a", new Career(0.5, 0, 0, 0, 0, niche, 1), 1);
    }

    private static List<Specimen> agents(String... lineages) {
        return Arrays.stream(lineages).map(one -> agent(one, "")).toList();
    }

    @Test
    void theTreeHasTheLivingAndTheAncestorsAtWhichTheyPart() {
        assertThat(new FamilyTree(agents("2.1", "1.1.1.2", "2", "1.1.3")).newick())
                .isEqualTo("((a1.1.1.2:2,a1.1.3:1):2,(a2:0,a2.1:1):1):0;");
        assertThat(new FamilyTree(agents("4.4")).newick()).isEqualTo("a4.4:2;");
    }

    @Property(tries = 50)
    void eachCladeCountsItsLivingAndThereAreFewerThanTwoForEach(@ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        List<Lineage> living = new ArrayList<>(
                IntStream.rangeClosed(1, 30).mapToObj(Lineage::of).toList());
        for (int birth = 1; birth < 400; birth++)
            living.set(random.nextInt(30), living.get(random.nextInt(30)).child(birth));

        List<FamilyTree.Clade> clades = new FamilyTree(
                        living.stream().map(one -> agent(one.toString(), "")).toList())
                .clades();

        assertThat(clades)
                .hasSizeLessThan(60)
                .allMatch(clade -> clade.total()
                        == living.stream()
                                .filter(one -> one.descendsFrom(clade.lineage()))
                                .count());
        assertThat(clades.getFirst().lineage())
                .isEqualTo(living.stream().reduce(Lineage::commonAncestor).orElseThrow());
    }

    @Test
    void aLineageIsDrawnWithinItsAncestor() {
        MullerPlot plot = MullerPlot.of(List.of(agents("1", "2"), agents("1", "1.1")));

        assertThat(plot.bands())
                .extracting(band -> band.lineage() + ": " + band.points())
                .contains("1: 1000,0 0,0 0,150 1000,300", "1.1: 1000,75 0,75 0,75 1000,225");
    }

    @Test
    void theLargestLineagesAreDrawnAndNoneOfAThousandThatAreAlike() {
        String[] alike =
                IntStream.rangeClosed(1, 1000).mapToObj(String::valueOf).toArray(String[]::new);
        String[] later = IntStream.rangeClosed(1, 80)
                .mapToObj(i -> i > 70 ? "64." + i : "" + i)
                .toArray(String[]::new);

        assertThat(MullerPlot.of(List.of(agents(alike), agents(alike))).hasLineages())
                .isFalse();
        assertThat(MullerPlot.of(List.of(agents(Arrays.copyOf(alike, 70)), agents(later)))
                        .bands())
                .hasSize(60)
                .anyMatch(band -> band.lineage().equals("64"));
    }

    @Test
    void aNicheNamesTheLineageThatSetsItApart() {
        List<Specimen> sample = List.of(
                agent("1.1", "sums"),
                agent("1.2", "sums"),
                agent("1.3", "sums"),
                agent("2.1", "maps"),
                agent("2.2", "maps"));

        assertThat(Niche.of(sample))
                .containsExactly(new Niche("sums", 3, 0.5, "1", 1, 0), new Niche("maps", 2, 0.5, "2", 1, 0));
        assertThat(Specialisation.of(sample)).isEqualTo(new Specialisation(0.75, 0.4));
    }

    @Test
    void aChronicleKeepsFewMomentsAtEvenDistances() {
        Chronicle chronicle = new Chronicle();
        for (int second = 0; second < 1000; second++) chronicle.note(Instant.ofEpochSecond(second), List.of());

        assertThat(chronicle.moments())
                .extracting(moment -> moment.at().getEpochSecond())
                .isEqualTo(LongStream.range(0, 63).mapToObj(i -> 16 * i).toList());
    }
}
