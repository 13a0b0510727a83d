package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The items of statutes keep the words that lead them in. */
class LetteredItemsTest {

    @ParameterizedTest
    @CsvSource({"a.md, a), b), 1", "a.md, (a), (b), 2", "a.md, i., ii., 1", "a.txt, a., b., 2", "a.txt, (i), (ii), 1"})
    void itemsThatCountByLettersKeepWhatLeadsThemIn(String name, String first, String second, int below) {
        String rules = "Members must not:\n\n%s leave bicycles in the hall,%s%s wash clothes after ten.\n";

        assertThat(ReadClaims.placed(name, rules.formatted(first, "\n".repeat(below), second)))
                .anyMatch(claim -> claim.contains("bicycles"))
                .anyMatch(claim -> claim.contains("clothes"))
                .allMatch(claim -> claim.contains("must not"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Rules:\n\na) stands alone.\n\nA paragraph follows.\n\nb) is of another list.",
                "Guests may stay if\n(a) a member is present, and\n(b) they have paid.",
                "```\na) one\nb) two\n```",
                "i. d. R. ist das Tor zu.\nii. Vers",
                "(1) Its tasks are:\na) sport,\nb) music.\n(2) It keeps out of politics.",
                "Which fuel does it burn?\n\na) It burns oil.\nb) It burns gas.",
                "If a member:\n(a) smokes; or\n(b) lights a fire,\nthe board may expel them.",
                "Keys:\na) add\nb) delete\nq) quit",
                "b) two\nc) three"
            })
    void otherLinesStayAsTheyAre(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());

        LetteredItems.mark(lines, 0);

        assertThat(String.join("\n", lines)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.md", "a.txt"})
    void aCommaLeadsItemsInToo(String name) {
        assertThat(ReadClaims.placed(
                        name, "Es ist nicht gestattet,\n\n- Räder im Flur abzustellen,\n- nach 22 Uhr zu waschen.\n"))
                .isNotEmpty()
                .allMatch(claim -> claim.contains("nicht gestattet") && claim.matches(".*(?:Flur|waschen).*"));
    }

    @Test
    void aLetterThatIsCitedStays() {
        assertThat(ReadClaims.texts(
                        "a.md",
                        "Two motions were put:\n\n(a) The fee rises to 90 euros.\n(b) The gate is locked at ten.\n"))
                .contains("(a) The fee rises to 90 euros.");
    }

    @Test
    void namesInGermanQuotesJoinNoSentences() {
        assertThat(ReadClaims.texts("a.md", "Das Boot »Möwe« Baujahr 1970 ist rot. Das Boot »Adler« ist blau.\n"))
                .hasSize(2);
    }

    @Test
    void aLongClauseLeadsItsItemsIn() {
        assertThat(ReadClaims.placed("a.md", """
                        1. The garden is open to all members and to their guests.
                        2. Whoever rents a plot looks after it from March until the end of October. Tenants must not:
                           * burn leaves on their plot;
                           * keep hens or geese.
                        """))
                .anyMatch(claim -> claim.startsWith("1 ") && claim.endsWith("their guests."))
                .anyMatch(claim -> claim.endsWith("end of October."))
                .filteredOn(claim -> claim.contains("leaves") || claim.contains("hens"))
                .isNotEmpty()
                .allMatch(claim -> claim.contains("Tenants must not"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Der Beitrag ist nach § 6 Abs. 2 S. 3 der Satzung nicht zu erstatten.",
                "Die Wahl findet auf Antrag von 5 v. H. der Mitglieder statt.",
                "Im Garten gilt die allg. Ordnung des Verbandes nicht.",
                "Wer zugleich 1. Stellvertreter ist, darf die Kasse nicht prüfen.",
                "La norma antigua decía «Los socios pagan en enero. Los menores no pagan cuota»."
            })
    void aSentenceOfAStatuteIsOneClaim(String sentence) {
        assertThat(ReadClaims.texts("a.md", sentence + "\n"))
                .map(claim -> claim.replace('\u2024', '.'))
                .containsExactly(sentence);
    }
}
