package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words that stand beside the running text, and say whose or of what it is: summaries, titles of call-outs, speakers, footnotes and drawers. */
class FoldedNotesTest {

    /** Each claim, and its headings behind an at sign. */
    private static List<String> read(String name, String text) {
        return ReadClaims.of(name, text).stream()
                .map(one -> one.claim().text() + " @ " + one.heading().replace('\u203A', '>'))
                .toList();
    }

    @Test
    void aSummaryHeadsItsDetailsAndNothingBehindThem() {
        assertThat(read("a.md", """
                # Suppliers

                <details>
                <summary><b>Brandvik Timber</b></summary>

                <details><summary>Can I pay cash?</summary>
                    <p>That is fine up to 100 euros.</p>
                </details>

                The delivery fee is 40 euros.
                </details>

                <details><summary>Click to expand</summary>

                All invoices go to the office.
                </details>
                """))
                .containsExactly(
                        "Suppliers / Can I pay cash?: That is fine up to 100 euros. @ Suppliers > Can I pay cash?",
                        "The delivery fee is 40 euros. @ Suppliers > Brandvik Timber",
                        "All invoices go to the office. @ Suppliers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"> [!warning] %s", "!!! note \"%s\"", ":::tip %s\n:::"})
    void theTitleOfACallOutMayBeAllThatItSays(String form) {
        assertThat(read("a.md", "# House\n\n" + form.formatted("The lift is out of order until March")))
                .singleElement()
                .asString()
                .startsWith("The lift is out of order until March.");
        assertThat(read("a.md", "# House\n\n" + form.formatted("Why the lift is out of order")))
                .isEmpty();
        assertThat(read("a.md", "# House\n\n> [!faq] The lift is out of order")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s  %s\n%s\n\n",
                "%s (They/Them)   %s\n\n%s\n\n",
                "%s 3 minutes 9 seconds\n%3$s\n\n",
                "[%2$s] %1$s: %3$s\n\n",
                "%s (%s): %s\n\n"
            })
    void eachSentenceOfATurnKeepsItsSpeaker(String form) {
        String call = form.formatted(
                        "Mira Dolven", "0:02", "I keep bees. My car is a red van.\n\nThe honey is sold at the gate.")
                + form.formatted("Tobin Kest", "0:13", "I keep hens. My car is a blue coupe.")
                + form.formatted("Mira Dolven", "0:24", "I live in Tarnow.")
                + form.formatted("Tobin Kest", "0:35", "I live in Celle.");

        for (String name : List.of("call.txt", "call.md"))
            assertThat(read(name, call))
                    .anyMatch(claim -> claim.startsWith("Tobin Kest: My car is a blue coupe."))
                    .anyMatch(claim -> claim.matches("Mira Dolven: The honey .*Mira Dolven"));
    }

    @Test
    void aTimetableIsNoTranscript() {
        String days = "Monday 9:00\nThe pool opens.\n\nFriday 9:00\nThe sauna opens.\n\n";
        assertThat(read("a.md", "# Baths\n\n" + days + days + "The cafe is closed in May."))
                .contains("The cafe is closed in May. @ Baths");
    }

    @Test
    void aFootnoteBelongsWhereItIsCited() {
        assertThat(
                        read(
                                "a.md",
                                "## Mira\nThe rent is 900 euros.[^1]\n\n## Tobin\nThe rent is 600 euros.\n\n[^1]: The lease ends in July."))
                .contains("The lease ends in July. @ Mira");
        assertThat(
                        read(
                                "a.org",
                                "* Mira\nThe rent is 900 euros.[fn:1]\n* Tobin\nThe rent is 600 euros.\n\n[fn:1] The lease ends in July."))
                .contains("The rent is 900 euros. @ Mira", "The lease ends in July. @ Mira");
    }

    @Test
    void drawersOfOrgAreReadButForWhatEmacsKeepsThere() {
        assertThat(read("a.org", """
                * Dentist
                :PROPERTIES:
                :ID: 1b2c
                :PASSWORD: tulip9
                :LOCATION: Quay Street 4
                :END:
                :LOGBOOK:
                - Note taken on [2026-03-02 Mon 10:00]
                :END:
                :PRIVATE:
                :SAFE: opens with 4711
                :END:
                :NOTES:
                The bill is paid in cash only.
                :END:
                """))
                .containsExactly(
                        "Dentist: location: Quay Street 4 @ Dentist", "The bill is paid in cash only. @ Dentist");
    }

    @Test
    void noWordsGoToTheSpeakerBefore() {
        String turns =
                "Mira (0:0%d):\nI keep bees.\n\nAda de la Roche (0:1%<d):\nThe hens are mine.\n\nDr. Jean-Luc Oren (0:2%<d):\nThe goats are mine.\n\n";
        String call = IntStream.range(0, 4)
                        .mapToObj(i -> turns.formatted(i).replace("(0:", "(" + i + ":"))
                        .collect(Collectors.joining())
                + "Action items\n\nThe fence is to be mended.";

        assertThat(read("a.md", call))
                .anyMatch(claim -> claim.endsWith("The goats are mine. @ Dr. Jean-Luc Oren"))
                .noneMatch(claim -> claim.contains("hens") && claim.contains("Mira"))
                .noneMatch(claim -> claim.contains("fence") && claim.contains("Oren"));
    }

    @Test
    void aToggleKeepsWhatItSaysAndNothingOfAComment() {
        assertThat(read("a.md", """
                # House

                <details><summary>The pool is closed on Mondays <!-- for ever --></summary>
                </details>

                <details><summary>Size of the filter</summary>

                40 cm
                </details>

                <details><summary>Windows</summary>

                > [!note] The cable is loose
                > on the left side.

                The file lies in AppData.
                </details>
                """))
                .contains("The file lies in AppData. @ House > Windows")
                .anyMatch(claim -> claim.startsWith("The pool is closed on Mondays."))
                .anyMatch(claim -> claim.contains("Size of the filter: 40 cm"))
                .anyMatch(claim -> claim.startsWith("The cable is loose on the left side."))
                .noneMatch(claim -> claim.contains("for ever"));
    }

    @Test
    void severalTagsOfTogglesMayShareALine() {
        assertThat(read("a.md", """
                # Tool

                <details><summary>Unix</summary>
                <details><summary>Alpine</summary>

                The package is called foo-a.

                </details><details><summary>Void</summary>

                The package is called foo-v.

                </details></details>

                The licence is free.
                """))
                .containsExactly(
                        "The package is called foo-a. @ Tool > Alpine",
                        "The package is called foo-v. @ Tool > Void",
                        "The licence is free. @ Tool");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            The crew prefers [[TCP/IP]] until [[2024/25]], says [[People/Mira]]. @ prefers TCP/IP until 2024/25, says Mira.
            ---\\nsummary: >\\n  The fair is held\\n  in the mill.\\n---\\n @ The fair is held in the mill.
            * Can I bring a dog? - On Mondays only. @ Can I bring a dog
            - Garden hose of 20 m\\n  ordered:: 2024-03-02\\n  arrived:: @ Garden hose
            The pool opens at nine.\\\\\\nThe sauna opens at ten.\\n{: class="wide"} @ The pool opens at nine.
            **Deposit:**\\n: It is paid back in June. @ Deposit: It
            """)
    void marksOfNotesCostNoWords(String text, String kept) {
        assertThat(read("a.md", text.replace("\\n", "\n"))).anyMatch(claim -> claim.contains(kept));
    }

    @Test
    void rowsWithAnEmptyCellHeadNoOthers() {
        assertThat(
                        read(
                                "a.md",
                                "# Packing\n\n|Item|Remark|\n|-|-|\n|tent||\n|stove|runs on gas|\n|map||\n|lamp|needs two cells|\n|rope||\n|pegs||"))
                .noneMatch(claim -> claim.contains("stove") && claim.contains("tent: "));
    }
}
