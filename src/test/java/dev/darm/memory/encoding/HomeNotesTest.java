package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Notes of a home lab, a club and a kitchen that lost words, or gave false ones. */
class HomeNotesTest {

    private static List<String> read(String text) {
        return ReadClaims.of("a.md", text).stream()
                .map(one -> one.claim().text())
                .toList();
    }

    @Test
    void notesThatAreIndentedBelowANameAreNoCode() {
        var claims = ReadClaims.of(
                "a.md",
                "Garden project (Mia)\n\n    Fixed the fence near the gate\n\n    Got the pump working again\n");

        assertThat(claims)
                .anyMatch(one -> one.claim().text().contains("Got the pump working again")
                        && (one.claim().text() + one.heading()).contains("Mia"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Typical error\n\n    The pump is not found here\n",
                "Garden project\n\n    The pump is not found here\n\n    pump --find\n"
            })
    void whatAProgramSaysStaysCode(String text) {
        assertThat(read(text)).noneMatch(claim -> claim.contains("not found"));
    }

    @Test
    void anOldAndANewWordingKeepTheirLabels() {
        assertThat(read("Old:\n\n> The board may spend 50 euros.\n\nNew:\n\n> The board may spend 300 euros.\n"))
                .containsExactly("Old: The board may spend 50 euros.", "New: The board may spend 300 euros.");
    }

    @Test
    void aHeadingThatIsAFieldOrHasAValueIsAClaim() {
        assertThat(read("# Swap\n\n### **Device**: Futro Mini\n\n## Printer - 10.0.0.7\n\nIt stands in the hall.\n"))
                .anyMatch(claim -> claim.endsWith("Device: Futro Mini"))
                .anyMatch(claim -> claim.endsWith("Printer - 10.0.0.7"));
    }

    @Test
    void eachDatedLineOfALogIsAClaimThoughOneEndsWithAComma() {
        assertThat(read("# Van\n\n2021-01-14, 71156 km, new tyres, Reifen Ott,\n2021-06-10, 76929 km, oil change\n"))
                .hasSize(2);
    }

    @Test
    void theInitialsOfAClubEndNoSentence() {
        assertThat(read("The form allows the A.S.D. Aurora to keep your data.\n"))
                .hasSize(1);
        assertThat(read("The boat belongs to the R.N.L.I. It lies in the harbour.\n"))
                .hasSize(2);
    }

    @Test
    void lastNightIsTheDayBeforeAndTheLastNightIsNot() {
        assertThat(read("## May 31, 2020\n\nWe had frost last night. The fair has fireworks on its last night.\n"))
                .containsExactly("We had frost last night (2020-05-30).", "The fair has fireworks on its last night.");
    }

    @Test
    void commentsInFrontMatterAreLeftOut() {
        assertThat(
                        read(
                                "---\ntitle: \"Soup # 2\" # the dish\nauthor: # who wrote it\ncourse: starter # or main\n---\n"))
                .containsExactly("Soup # 2: course: starter");
    }

    @Test
    void anAmountStaysWithWhatItMeasures() {
        assertThat(read("# Dip\n\n- 8 oz. Cheddar that is sold at the farm\n"))
                .singleElement()
                .asString()
                .contains("8 oz", "Cheddar");
    }
}
