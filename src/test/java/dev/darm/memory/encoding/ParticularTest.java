package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Dates, holders, seats and counts that two sentences give otherwise. */
final class ParticularTest {

    private record Pair(String kind, String one, String other, boolean contradict) {

        boolean isFound() {
            return HeadingScope.mayDisagree(one, other);
        }
    }

    private static List<Pair> pairs() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/agent/particulars.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\|\\| ", -1))
                .map(part -> new Pair(part[0], part[1], part[2], Boolean.parseBoolean(part[3])))
                .toList();
    }

    @Test
    void mostAreFoundInAnyWording() throws IOException {
        assertThat(pairs())
                .filteredOn(Pair::contradict)
                .filteredOn(Pair::isFound)
                .hasSizeGreaterThanOrEqualTo(260);
    }

    /** Nothing here knows that Brooklyn lies in New York, or that Bob is Robert. */
    @Test
    void onlyAnotherNameOfAPlaceOrPersonIsTakenForOne() throws IOException {
        assertThat(pairs())
                .filteredOn(pair -> !pair.contradict && pair.isFound())
                .hasSizeLessThanOrEqualTo(7)
                .allMatch(pair -> pair.kind.equals("seat-harmless") || pair.other.contains(" Bob "));
    }

    @Test
    void headingsSetThemApartOnlyAsCasesOfOneThing() {
        String one = "The Varn lease expires on 30 June 2027.";
        String other = "The lease on Varn runs until 31 July 2027.";

        assertThat(HeadingScope.disagree("Premises", one, "Lawyers", other)).isTrue();
        assertThat(HeadingScope.disagree("North site", one, "South site", other))
                .isFalse();
        assertThat(HeadingScope.disagree("Premises", one, "Draft", other)).isFalse();
    }

    @Test
    void aThingWithoutANameIsAnotherInEachDocument() {
        assertThat(Particular.differ("The lease expires on 30 June 2027.", "The lease ends on 31 July 2027."))
                .isFalse();
    }

    @Property(tries = 2_000)
    void noSentenceDiffersFromItselfAndTheOrderOfTwoTellsNothing(
            @ForAll("garbled") String one, @ForAll("garbled") String other) {
        assertThat(Particular.differ(one, one)).isFalse();
        assertThat(Particular.differ(one, other)).isEqualTo(Particular.differ(other, one));
    }

    /** The beginning of one sentence and the end of another. */
    @Provide
    Arbitrary<String> garbled() throws IOException {
        Arbitrary<String> sentences =
                Arbitraries.of(pairs().stream().map(Pair::one).toList());
        Arbitrary<Integer> cut = Arbitraries.integers().between(0, 60);
        return Combinators.combine(sentences, cut, sentences, cut)
                .as((one, end, other, start) -> one.substring(0, Math.min(end, one.length()))
                        + other.substring(Math.min(start, other.length())));
    }
}
