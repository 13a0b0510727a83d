package dev.darm.memory.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.CommonWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import org.junit.jupiter.api.Test;

/** The fourth version of the claim reader, on labelled pairs of sentences. */
final class TraitReaderTest {

    private static final KnowledgeSettings SETTINGS = KnowledgeSettings.of(Memories.darm("knowledge"));
    private static final Contradiction FOURTH = new Contradiction(
            SETTINGS.contradiction().functional(), SETTINGS.contradiction().measuring(), 4);

    private record Pair(String kind, Claim one, Claim other, boolean contradict) {

        boolean isFound() {
            return FOURTH.between(one, other);
        }
    }

    private static List<Pair> pairs() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/agent/contradictions.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\|\\| ", -1))
                .map(part -> new Pair(part[0], Claim.of(part[1]), Claim.of(part[2]), Boolean.parseBoolean(part[3])))
                .toList();
    }

    @Test
    void nineOfTenAreFoundAndNoneIsImagined() throws IOException {
        List<Pair> contradictions = pairs().stream().filter(Pair::contradict).toList();

        assertThat(pairs())
                .filteredOn(pair -> !pair.contradict)
                .hasSizeGreaterThan(480)
                .noneMatch(Pair::isFound);
        assertThat(contradictions)
                .filteredOn(Pair::isFound)
                .hasSizeGreaterThanOrEqualTo(contradictions.size() * 9 / 10);
        contradictions.stream()
                .collect(Collectors.groupingBy(Pair::kind))
                .forEach((kind, some) -> assertThat(some)
                        .as(kind)
                        .filteredOn(Pair::isFound)
                        .hasSizeGreaterThanOrEqualTo(some.size() * 8 / 10));
    }

    /** Chains have enrolled it: what it does not see takes a fifth version. */
    @Test
    void whatItFindsNeverChanges() throws IOException {
        String found = pairs().stream()
                .map(pair -> pair.isFound() + " " + FOURTH.read(pair.one).slots()
                        + FOURTH.read(pair.other).slots())
                .collect(Collectors.joining("\n"));

        assertThat(Hash.of(found).hex()).startsWith("225b824666e20e6e");
    }

    @Test
    void theGraphAndTheIndexOfTheChainFindTheSameWhicheverCameFirst() throws IOException {
        for (Pair pair : pairs())
            for (List<Claim> order : List.of(List.of(pair.one, pair.other), List.of(pair.other, pair.one))) {
                Rivals rivals = new Rivals(FOURTH);
                rivals.add(order.getFirst());
                KnowledgeGraph graph = new KnowledgeGraph(SETTINGS);
                graph.judgeBy(FOURTH);
                graph.rememberOwn(read(order.getFirst()));

                assertThat(!rivals.against(order.getLast()).isEmpty())
                        .as("%s", pair)
                        .isEqualTo(pair.isFound());
                assertThat(!graph.bfsValidate(read(order.getLast()), 1)
                                .conflicts()
                                .isEmpty())
                        .as("%s", pair)
                        .isEqualTo(pair.isFound());
                rivals.remove(order.getFirst());
                assertThat(rivals.against(order.getLast())).isEmpty();
            }
    }

    @Test
    void aValueOfNothingButQuotesIsNoStatement() {
        Claim odd = Claim.of("The format of Moltengate is ' \"");

        assertThat(FOURTH.between(odd, odd)).isFalse();
    }

    @Test
    void eachCommonWordIsFoundAndNoName() throws IOException {
        List<String> words =
                Files.readAllLines(Path.of("src/main/resources/dev/darm/memory/encoding/common-words.txt"));

        assertThat(words).allMatch(CommonWords::has);
        assertThat(List.of("", "aaa", "zzz", "anna", "merowland", "weigh\nweighed"))
                .noneMatch(CommonWords::has);
        assertThat(Hash.of(String.join(" ", words)).hex()).startsWith("b8a2aaaad3a92818");
    }

    private static ExtractedClaim read(Claim claim) {
        return new ExtractedClaim(claim, new SourceRef("a.md", 1, Hash.ZERO), "", 0.95, 0.05);
    }

    @Property(tries = 3_000)
    void whateverASentenceSaysItIsReadAndAgreesWithItself(@ForAll("garbled") String text) {
        assertThat(FOURTH.between(Claim.of(text), Claim.of(text))).isFalse();
    }

    /** The beginning of one sentence, an odd word, and the end of another. */
    @Provide
    Arbitrary<String> garbled() throws IOException {
        Arbitrary<String> sentences =
                Arbitraries.of(pairs().stream().map(pair -> pair.one.text()).toList());
        Arbitrary<String> odd = Arbitraries.of(
                "",
                " ",
                " , ",
                " . ",
                " ` ",
                " `` ",
                " 's ",
                " \" ",
                " now ",
                " the ",
                " of ",
                " n't ",
                " _ ",
                " 99999999999999999999 ",
                " \u0130 ",
                " \u0663 ",
                " \uD835\uDC00 ");
        Arbitrary<Integer> cut = Arbitraries.integers().between(0, 90).withDistribution(RandomDistribution.uniform());
        return Combinators.combine(sentences, cut, odd, sentences, cut)
                .as((one, end, word, other, start) -> one.substring(0, Math.min(end, one.length()))
                        + word
                        + other.substring(Math.min(start, other.length())))
                .filter(text -> !text.isBlank());
    }
}
