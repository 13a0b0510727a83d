package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.PageMarks;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class CitationOfClaimTest {

    private static final String CLAIM = "The filter lasts for a year.";

    private static List<Passage> passages(String text) {
        return DocumentReader.read("a.md", text, Instant.EPOCH).passages();
    }

    private static Optional<Citation> cited(String then, String now) {
        Mention known = passages(then).stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .filter(one -> one.claim().text().equals(CLAIM))
                .map(one -> new Mention(one.source(), one.heading()))
                .findFirst()
                .orElseThrow();
        return Citation.of(CLAIM, known, passages(now));
    }

    @Test
    void aClaimThatAnEditHasMovedIsCitedWhereItStandsNow() {
        assertThat(cited(CLAIM, "The pump is green.\n\nIt is old.\n" + CLAIM))
                .hasValueSatisfying(now -> assertThat(now.source().line()).isEqualTo(4));
    }

    @Test
    void ofTwoPlacesItIsThatUnderItsHeading() {
        assertThat(cited("## Well\n\n" + CLAIM, "## Pond\n\n" + CLAIM + "\n\n## Well\n\n" + CLAIM))
                .hasValueSatisfying(now -> assertThat(now.source().line()).isEqualTo(7));
    }

    @Test
    void anEditOfCapitalsAloneGivesItsWording() {
        assertThat(cited(CLAIM, "The Filter lasts for a YEAR.").map(Citation::wording))
                .contains("The Filter lasts for a YEAR.");
        assertThat(cited(CLAIM, "The Filter lasts for a YEAR.\n\n" + CLAIM).map(Citation::wording))
                .contains(CLAIM);
    }

    @Test
    void oneThatStandsUnderAnotherHeadingNowIsCitedWithThat() {
        assertThat(cited("## Well\n\n" + CLAIM, "## Pond\n\n\n" + CLAIM).map(Citation::heading))
                .contains("Pond");
    }

    @Test
    void oneThatIsEditedOutHasNone() {
        assertThat(cited(CLAIM, "The pump lasts for a year.")).isEmpty();
    }

    @Test
    void aPrintedTextHasPages() {
        String text = "The pump is green." + PageMarks.comment(1) + "\n\n" + CLAIM + PageMarks.comment(2);

        assertThat(cited(text, text))
                .hasValueSatisfying(now -> assertThat(now.page()).hasValue(2));
    }

    @Test
    void eachPartOfALongTextKnowsThePageOnWhichItBegins() {
        String text = IntStream.range(0, 4_000)
                .mapToObj(number -> "Pump " + number + " is green." + (number == 0 ? PageMarks.comment(7) : ""))
                .collect(Collectors.joining("\n\n" + "The well is deep and its water is cold. "));
        DocumentReader.Readable read = (DocumentReader.Readable)
                DocumentReader.read("a.md", text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);

        assertThat(read.parts())
                .hasSizeGreaterThan(1)
                .allSatisfy(part -> assertThat(
                                PageMarks.of(part.passages().getLast().firstLine(), part.passages()))
                        .hasValue(7));
    }

    @Property(tries = 50)
    void itIsFoundHoweverFarItHasMoved(@ForAll @IntRange(max = 60) int before, @ForAll @IntRange(max = 60) int after) {
        String other = "The pump lasts for a year.\n\n";

        assertThat(cited(other.repeat(before) + CLAIM, other.repeat(after) + CLAIM))
                .hasValueSatisfying(now -> assertThat(now.source().line()).isEqualTo(2 * after + 1));
    }
}
