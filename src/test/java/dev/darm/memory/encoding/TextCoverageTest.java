package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextCoverageTest {

    private static List<String> leftOut(String name, String text) {
        return TextCoverage.of(name, text, ReadClaims.reading(name, text)).leftOut().stream()
                .map(line -> line.number() + " " + line.kind())
                .toList();
    }

    @Test
    void linesWithoutAClaimAreNamedByTheirKind() {
        assertThat(leftOut("a.md", """
                        # Lamp

                        The lamp is green.

                        Brass fittings

                        Who bought the shade?

                        ```
                        NAME      LEVEL
                        bulb      4
                        ----      ----
                        ```

                        Looks thus:
                        """)).containsExactly("5 TEXT", "7 QUESTION", "10 CODE", "11 CODE", "15 LEAD_IN");
    }

    @Test
    void markupAndWhatIsMeantToSayNothingAreNoLoss() {
        assertThat(leftOut("a.md", """
                        # Lamp of the hall

                        [![Build status](https://ci.example/badge.svg)](https://ci.example/lamp)

                        - [Getting started](#getting-started)

                        <!-- ask the janitor first -->

                        ~~Its shade was red once.~~

                        The **lamp** has a [brass foot](https://shop.example/feet/brass).
                        """)).isEmpty();
        assertThat(leftOut("a.org", "#+TITLE: Lamp of the hall\n* Colour\nThe lamp is green.\n"))
                .isEmpty();
    }

    @Test
    void wordsThatAreLearnedFarAwayDoNotCount() {
        String text = "The fittings are of brass.\n" + "\n".repeat(100) + "It is green.\n\nBrass fittings\n";

        assertThat(leftOut("a.md", text)).containsExactly("104 TEXT");
    }
}
