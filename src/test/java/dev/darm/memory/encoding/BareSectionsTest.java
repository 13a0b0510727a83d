package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BareSectionsTest {

    private static List<String> claims(String text) {
        return ReadClaims.texts("a.md", text);
    }

    @Test
    void allThatStandsBelowAHeadingCompletesIt() {
        assertThat(claims("# Licence\n\nMIT\n")).containsExactly("Licence: MIT");
        assertThat(claims("# Choir\n\n## Complaints\n\nNone.\n\n## Guests\n\nIda Brandt\nOle Voss\n"))
                .containsExactly("Choir / Complaints: None.", "Choir / Guests: Ida Brandt; Ole Voss");
    }

    @Test
    void aRowOfNamesIsKeptBesideSentences() {
        assertThat(
                        claims(
                                "# Choir\n\n## Present\n\nIda Brandt, Ole Voss, Nora Quill, Ben Ash, Eva Lind\n\nWe began at eight.\n"))
                .contains("Choir / Present: Ida Brandt, Ole Voss, Nora Quill, Ben Ash, Eva Lind");
    }

    @Test
    void aPictureAndAGreetingAreNot() {
        assertThat(claims("# Choir\n\n## Hall\n\n![The stage](stage.png)\n\n## End\n\nWe left at ten.\n\nBye\n"))
                .containsExactly("We left at ten.");
    }

    @Test
    void aListIsKeptBelowATitleThatBeginsWithADate() {
        assertThat(claims("# 2026-03-04 Choir committee\n\n- Ida Brandt\n- Ole Voss\n"))
                .containsExactly("Choir committee: Ida Brandt; Ole Voss");
    }

    @Test
    void rowsWithOneFilledCellAreAList() {
        assertThat(claims("# Trip\n\n| Luggage | Remark |\n|---|---|\n| Tent | |\n| Stove | no gas |\n| Rope | - |\n"))
                .contains("Trip: Luggage: Tent; Stove; Rope");
    }
}
