package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements that stand beside a question, a picture or a list, and are learned all the same, with what they are on. */
class LostStatementsTest {

    private static List<String> claims(String text) {
        return ReadClaims.texts("kiln.md", "# Kiln\n\n" + text);
    }

    @Test
    void aLineOfNotesMayEndWithAQuestion() {
        assertThat(claims("""
                        The kiln was repaired. The new lid fits well. What shall we fire next?
                        Action: buy clay
                        """))
                .containsExactly("The kiln was repaired.", "The new lid fits well.", "Kiln: Action: buy clay");
    }

    @Test
    void aSentenceBesideAPictureIsAllOfItsRow() {
        assertThat(claims("""
                        | Picture | Drawbacks |
                        |---|---|
                        | ![](lid.png) | The lid cannot be opened while the fan runs |
                        | | Heavy |
                        """))
                .singleElement()
                .asString()
                .contains("Drawbacks: The lid cannot be opened while the fan runs");
    }

    @Test
    void butNotWhereItGoesOnWithTheRowAbove() {
        assertThat(claims("""
                        | Glaze | Note |
                        |---|---|
                        | Celadon | Stir it well. |
                        | | The highest heat is 1240 degrees. |
                        """)).noneMatch(claim -> claim.contains("1240") && !claim.contains("Celadon"));
    }

    @Test
    void whatFollowsAnEventAnnouncesNoList() {
        assertThat(claims("""
                        - Ada spoke of the future of the club following Olaf's move to Husum.
                          - The work goes on as before.
                        """)).anyMatch(claim -> claim.endsWith("following Olaf's move to Husum"));
    }

    @Test
    void aLongAnnouncementTellsSomethingItself() {
        String list = "\n\n- The lid stays shut.\n- The fan is turned off.\n";

        assertThat(claims(
                        "When the kiln has reached its end of life, which is mostly after ten years of firing, the following holds:"
                                + list))
                .anyMatch(claim -> claim.contains("after ten years"));
        assertThat(claims("At the end of a firing the following holds:" + list))
                .noneMatch(claim -> claim.endsWith(": \u2026"));
    }

    @Test
    void aToleranceStaysWithItsSentence() {
        assertThat(claims("The controller holds the heat. (+/- 5 degrees)\n"))
                .singleElement()
                .asString()
                .endsWith("(+/- 5 degrees)");
    }

    @Test
    void aNickStaysWithWhatItSaysOfItself() {
        assertThat(claims("""
                        **benno**: Not sure yet. I am moving to Leeds in April.

                        nginx: The proxy listens on port 80. I have swept the floor.

                        **benno**: The van is booked.
                        """))
                .anyMatch(claim -> claim.endsWith("benno: I am moving to Leeds in April."))
                .contains("I have swept the floor.");
    }

    @ParameterizedTest
    @CsvSource({"Options, --%s=N", "pump(5)~~# NAME, *%s*=_n_"})
    void aDefaultStaysWithItsOptionOutsideAManualPage(String title, String form) {
        String text = Stream.of("max-flow", "min-flow", "max-head")
                .map(name -> form.formatted(name) + "\n\tSets a limit of the pump.\n\n\tDefault: 40\n")
                .collect(Collectors.joining("\n", title.replace('~', '\n') + "\n\n", ""));

        assertThat(ReadClaims.texts("pump.txt", text))
                .noneMatch(claim -> claim.contains("*"))
                .anyMatch(claim -> claim.contains("min-flow") && claim.endsWith("Default: 40"));
    }

    @Test
    void aTagThatAsciiDocPassesThroughIsNoPartOfASentence() {
        assertThat(ReadClaims.texts("kiln.adoc", "The lid must +++<u>+++never+++</u>+++ be forced.\n"))
                .containsExactly("The lid must never be forced.");
    }

    @Test
    void aSecondDashIsAnIndent() {
        assertThat(claims("""
                        - The old wheel is loud
                        -- A new one costs 900 euros
                        -- We will decide in March
                        """))
                .containsExactly("The old wheel is loud", "A new one costs 900 euros", "We will decide in March");
    }
}
