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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                .hasSizeGreaterThanOrEqualTo(255);
    }

    /** Nothing here knows that Brooklyn lies in New York, that Bob is Robert, or that rent is due again. */
    @Test
    void fewButOtherNamesOfAPlaceOrPersonAreTakenForOne() throws IOException {
        assertThat(pairs())
                .filteredOn(pair -> !pair.contradict && pair.isFound())
                .hasSizeLessThanOrEqualTo(9)
                .allMatch(pair -> pair.kind.matches("(seat|office)-harmless") || pair.one.contains("ent for "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The lease expires on 30 June 2027.                | The lease ends on 31 July 2027.
            He died in Vienna in 1791.                        | He died in Vienna in 1827.
            Brixa hired 4 employees.                          | Brixa hired 2 employees.
            Ingrid completed the Zermatt marathon in 2019.    | Ingrid completed the Zermatt marathon in 2023.
            There are 3 trains from Lindow to Oslo.           | There are 5 trains from Oslo to Lindow.
            Ingrid booked 4 seats at the Rialto.              | Ingrid booked 2 seats at the Rialto.
            Brixa staff meet at 9.                            | Brixa staff meet at 14.
            Ingrid has 2 meetings today.                      | Ingrid has 4 meetings today.
            Ingrid graduated in 2010.                         | Ingrid graduated in 2014.
            The Lindow pool closes on 15 September 2025.      | The Lindow pool closes on 13 September 2026.
            Ingrid gave birth on 3 May 2019.                  | Ingrid gave birth on 9 June 2022.
            Ingrid completed first aid training in 2019.      | Ingrid completed first aid training in 2023.
            Ingrid finished her Zermatt marathon in 2019.     | Ingrid finished her Zermatt marathon in 2023.
            The Zermatt race was completed by Ingrid in 2019. | The Zermatt race was completed by Ingrid in 2023.
            Brixa IT has 9 employees.                         | Brixa has 400 employees.
            The Brixa report is due on 31 October 2025.       | The Brixa report is due on 30 April 2026.
            Ingrid signed in on 3 March 2026.                 | Ingrid signed in on 4 March 2026.
            """)
    void whatHasNoNameOrHappensAgainIsNone(String one, String other) {
        assertThat(Particular.differ(one, other)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Varnhold was first published in 1965.     | Varnhold was published in 2005.
            The Brixa office has 25 employees.        | Brixa has 400 employees.
            The Lindow home has 40 residents.         | Lindow has 12,000 residents.
            Brixa was founded in 1998.                | Brixa was incorporated in 2001.
            The Lindow chapel was opened in 1890.     | The Lindow chapel was dedicated in 1893.
            The Lindow bridge was built in 1985.      | The Lindow bridge was completed in 1988.
            The treasurer of Brixa is Kate Drewell.   | The treasurer of Brixa is Katherine Drewell.
            The treasurer of Brixa is K. Drewell.     | The treasurer of Brixa is Katherine Drewell.
            """)
    void aPartAnotherEventAndAShortNameAreNoOtherValue(String one, String other) {
        assertThat(HeadingScope.mayDisagree(one, other)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The Varn tender is due on 15 December 2026. | The deadline for the Varn tender is 15 January 2027.
            The treasurer of Brixa is Martin Drewell.   | The treasurer of Brixa is Martina Drewell.
            The treasurer of Brixa is Paul Drewell.     | The treasurer of Brixa is Pauline Drewell.
            Brixa was first founded in 1985.            | Brixa was founded in 1988.
            Lindow Hall opened officially in 1985.      | Lindow Hall opened in 1988.
            The treasurer of Brixa is Karl Drewell.     | The treasurer of Brixa is Katherine Drewell.
            """)
    void aDeadlineOverNewYearARelativeAndAnAdverbHideNone(String one, String other) {
        assertThat(HeadingScope.mayDisagree(one, other)).isTrue();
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
