package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names and offices below minutes. */
class SignaturesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Respectfully submitted,\n\nAnn Lee, Secretary",
                "Respectfully submitted, Ann Lee, Secretary",
                "Respectfully submitted,  \n**Ann Lee**  \nSecretary",
                "Respectfully submitted by Ann Lee (Secretary)"
            })
    void whoSubmitsMinutesIsLearnedWithTheOffice(String signature) {
        assertThat(texts("a.md", "The roof is tight.\n\n" + signature + "\n"))
                .containsExactly("The roof is tight.", "Respectfully submitted by Ann Lee, Secretary.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.md|[Ann Lee](/ann)", "a.rst|`Ann Lee`_", "a.txt|Ann Lee"})
    void anotherClosingPhraseWillDoAboveAnOffice(String kind) {
        int bar = kind.indexOf('|');

        assertThat(texts(
                        kind.substring(0, bar),
                        "The roof is tight.\n\nIn friendship,\n\n" + kind.substring(bar + 1)
                                + "\n\nDeputy clerk\n\nBo Lund, Chair\n"))
                .containsExactly("The roof is tight.", "Signed by Ann Lee, Deputy clerk.", "Signed by Bo Lund, Chair.");
    }

    @Test
    void theEndOfALetterIsNone() {
        assertThat(texts("a.md", "The roof is tight.\n\nKind regards,\n\nAnn Lee\n\nLee Roofing\n"))
                .containsExactly("The roof is tight.");
    }

    @Test
    void theTitleOfAReportIsNotTheOfficeOfWhoSignedAboveIt() {
        assertThat(texts(
                        "a.md",
                        "The roof is tight.\n\nRespectfully submitted,\nAnn Lee\n\nTreasurer\n\nWe have 40 euros.\n"))
                .contains("Respectfully submitted by Ann Lee.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Absent,\n\nAnn Lee, Secretary",
                "Congratulations,\n\nAnn Lee, new President",
                "Good morning,\n\nMr. Lund, Chair",
                "Submitted by\n\nFriday",
                "Respectfully submitted,\n\nNext Meeting"
            })
    void whoIsOnlyNamedHasNotSigned(String lines) {
        assertThat(texts("a.md", "The roof is tight.\n\n" + lines + "\n")).noneMatch(claim -> claim.contains(" by "));
    }
}
