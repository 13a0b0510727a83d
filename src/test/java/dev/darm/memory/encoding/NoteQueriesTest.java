package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.reading;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A note holds its queries and not their results, so they say nothing. */
class NoteQueriesTest {

    @ParameterizedTest
    @ValueSource(strings = {"dataview", "dataviewjs", "tasks", "base"})
    void aBlockIsLeftOut(String language) {
        assertThat(placed("loans.md", """
                # Loans

                ```%s
                LIST FROM "tools" WHERE state = "borrowed"
                ```

                Piet keeps the list of loans.
                """.formatted(language)))
                .containsExactly("7 [Loans] Piet keeps the list of loans.");
    }

    @Test
    void oneForAValueLeavesABlankAndTheRestOfItsSentence() {
        assertThat(texts("flat.md", "The rent is 900 euros,\ndue in `= this.due` days and\npaid to Rosa.\n"))
                .containsExactly("The rent is 900 euros, due in ____ days and paid to Rosa.");
    }

    @Test
    void aBlockThatWasNotClosedTakesNothingWithIt() {
        assertThat(reading("a.md", "```dataview\nLIST\n\nPiet keeps the keys.\n\n```sh\nls\n```\n")
                        .toString())
                .contains("Piet keeps the keys.");
    }

    @Test
    void ofARowOnlyTheCell() {
        assertThat(texts(
                        "club.md",
                        "| Team | Count | Coach |\n|---|---|---|\n| Otters | `$= dv.pages().length` | Rosa |\n"))
                .containsExactly("Team: Otters; Coach: Rosa");
    }

    @Test
    void otherCodeWithAnEqualsSignStays() {
        assertThat(texts("sheet.md", "The total is in the cell with `=SUM(A1:A9)` at the bottom.\n"))
                .containsExactly("The total is in the cell with `=SUM(A1:A9)` at the bottom.");
    }
}
