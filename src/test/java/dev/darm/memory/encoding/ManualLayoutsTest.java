package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What manuals say by their layout stays with the thing that it is said of. */
class ManualLayoutsTest {

    private static final String PRICES = """
            # Hire

            | Per hour | Who |
            |---|---|
            | $90 | Members |

            %s

            | Per hour | Who |
            |---|---|
            | $20 | Members |

            %s
            """;

    @Test
    void aCaptionBelowItsTableIsNotThatOfTheNext() {
        assertThat(texts(
                        "a.md",
                        PRICES.formatted(
                                "Great Barn, 200 seats", "Garden Room, 15 seats\n\nAll rooms have a kitchen.")))
                .anyMatch(row -> row.contains("Great Barn") && row.contains("$90"))
                .anyMatch(row -> row.contains("Garden Room") && row.contains("$20"))
                .noneMatch(row -> row.contains("Great Barn") && row.contains("$20"));
        assertThat(texts("a.md", PRICES.formatted("**Winter prices**", "*Prices with breakfast*")))
                .anyMatch(row -> row.contains("Winter") && row.contains("$20"));
    }

    @Test
    void aDefaultHasTheNameOfItsOption() {
        assertThat(texts("a.md", """
                        # Heater

                        - `LOCK` turns on the child lock. Default: `false`
                        - beep_on turns on the sound of the keys.
                          The default is false.
                        - The lamp is dim at night. Default: `5`
                        """))
                .contains("`LOCK`: Default: `false`", "`beep_on`: The default is false.", "Heater: Default: `5`");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The pattern \"logs/*\" differs from \"img/*.png\".",
                "Use *.tmp for scratch files and old.* for copies."
            })
    void wildcardsAreNoEmphasis(String sentence) {
        assertThat(texts("a.md", sentence)).containsExactly(sentence);
    }

    @Test
    void emphasisBesideAPointOrASlashGoes() {
        assertThat(texts("a.md", "The file *.env* is read on *start*/*reload* from */etc/pump*."))
                .containsExactly("The file .env is read on start/reload from /etc/pump.");
    }

    @Test
    void innerItemsOfRestructuredTextKeepTheOuterOne() {
        assertThat(
                        texts(
                                "a.rst",
                                "- Red button: record\n\n  - shift: delete the take\n\n- Green button: play\n\n  - shift: play backwards\n"))
                .contains("Red button: record: shift: delete the take", "Green button: play: shift: play backwards");
    }

    @Test
    void aLogInAFenceIsAChatUnlessItIsAnExample() {
        String log = """
                ```
                18:00 < mara> The kiln comes on Monday.
                18:01 < jon> I will bring the spare key.
                18:02 < mara> The workshop stays closed until March.
                18:03 < jon> That suits me well.
                ```
                """;
        assertThat(texts("2026-05-04.md", log)).contains("jon: I will bring the spare key.");
        assertThat(texts("2026-05-04.md", "A log looks like this:\n\n" + log))
                .doesNotContain("jon: I will bring the spare key.");
    }

    @Test
    void possibleCausesAreNoFacts() {
        assertThat(
                        texts(
                                "a.md",
                                "This could mean either:\n\n1. The filter is blocked with sand.\n2. The motor has burnt out.\n"))
                .containsExactly(
                        "Possible cause: The filter is blocked with sand.", "Possible cause: The motor has burnt out.");
    }

    @Test
    void rowsWithoutANameBehindAllOthersAreNotOfTheLast() {
        assertThat(texts("a.md", """
                        | Component | Count | What |
                        |---|---|---|
                        | R1 | 1 | Resistor |
                        | SW1 | 2 | Button |
                        | CONN0 | 1 | Socket |
                        | | 4 | Rubber feet |
                        | | 1 | Power cable |
                        """)).filteredOn(row -> row.contains("CONN0")).hasSize(1);
    }

    @Test
    void aTextWithTheMarksOfRestructuredTextOrAsciiDocIsReadSo() {
        String restructured = ".. contents::\n\n.. _files:\n\nThe file is ``pump.conf``.\n";
        assertThat(texts("a.txt", restructured)).containsExactly("The file is `pump.conf`.");
        assertThat(
                        texts(
                                "a.txt",
                                "*-l*:: Lists the pumps of linkman:pumpd[8].\n\nAll is told in linkman:pump[1].\nSee linkman:hose[5].\n"))
                .contains("`-l`: Lists the pumps of pumpd(8).");
        assertThat(texts("a.txt", "[[Shed]]\nShed\n----\n\n.NET is what the pump runs on.\n"))
                .contains(".NET is what the pump runs on.");
    }

    @Test
    void cellsThatSpanAndRulesBetweenRowsGarbleNothing() {
        assertThat(texts("a.rst", """
                        ======  ========
                        Action  Key
                        ======  ========
                        Open    Ctrl + O
                        ------  --------
                        Save    Ctrl + S
                        ======  ========

                        +--------+-----------+-----------+
                        | Load   | Shift + A | Shift + B |
                        +--------+-----------+-----------+
                        | Remove | Press the Delete key  |
                        +--------+-----------------------+
                        """))
                .containsExactly(
                        "Action: Open; Key: Ctrl + O",
                        "Action: Save; Key: Ctrl + S",
                        "Load \u2014 Shift + A \u2014 Shift + B",
                        "Remove \u2014 Press the Delete key");
    }

    @Test
    void aVersionSaysWhatHappenedInIt() {
        assertThat(texts("a.rst", "Turbo\n=====\n\n.. deprecated:: 2.3\n"))
                .containsExactly("Turbo: Deprecated: since version 2.3.");
    }

    @Test
    void aManualPageHasTablesWithoutLines() {
        assertThat(texts("pack.txt", """
                        PACK(1)          General Commands Manual          PACK(1)

                        DESCRIPTION
                               The levels need:

                                      Level   Window   Memory
                                       -1      1 MiB    9 MiB
                                       -2     16 MiB   17 MiB
                        """)).anyMatch(row -> row.endsWith("Level: -2; Window: 16 MiB; Memory: 17 MiB"));
    }

    @Test
    void aFootnoteAndABreakRunIntoNothing() {
        assertThat(texts("a.md", "Ida Berg<ref>Staff page of Tom Lund</ref> will lead the tour."))
                .containsExactly("Ida Berg will lead the tour.");
        assertThat(texts("a.md", "| Setting | Options |\n|---|---|\n| Snooze | 0 = off<br>1 = 5<br>2 = 10 |\n"))
                .containsExactly("Setting: Snooze; Options: 0 = off, 1 = 5, 2 = 10");
    }

    @Test
    void otherLayoutsThatLookSoStayAsTheyAre() {
        assertThat(texts("a.md", "These are not likely causes:\n\n- The fuse is blown.\n"))
                .noneMatch(one -> one.contains("Possible"));
        assertThat(texts("a.md", "`wait` is multiplied by `tries`, their number. The default is 3."))
                .noneMatch(one -> one.startsWith("`wait`:"));
        assertThat(
                        texts(
                                "a.md",
                                "| Day | Who | Task |\n|---|---|---|\n| Monday | Al | Bins |\n| Friday | Bo | Hall |\n| Saturday | Cy | Yard |\n| | Di | Oven |\n| | Ed | Sink |\n"))
                .filteredOn(row -> row.contains("Saturday"))
                .hasSize(3);
        assertThat(texts("pack.txt", """
                        PACK(1)          General Commands Manual          PACK(1)

                        KEYS
                               Enter   Open the file
                               Tab     Go to the next pane
                               Esc     Quit the program
                        """)).noneMatch(row -> row.contains("Enter: Tab"));
    }
}
