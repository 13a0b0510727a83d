package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Headings;
import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Indentation in manual pages and reStructuredText: it explains a term far more often than it sets code apart. */
class IndentedTextTest {

    private static final String TITLE =
            "WICK(1)            User Commands            WICK(1)\n\nOPTIONS\n       Options follow the name.\n\n";

    private static List<ExtractedClaim> read(String name, String text) {
        return DocumentReader.read(name, text, Instant.EPOCH).passages().stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    /** Each claim behind its headings. */
    private static List<String> placed(String name, String text) {
        return read(name, text).stream()
                .map(one -> String.join("/", Headings.split(one.heading())) + " | "
                        + one.claim().text())
                .toList();
    }

    private static List<String> page(String options) {
        List<String> all = placed("wick.txt", TITLE + options);
        return all.subList(1, all.size()).stream()
                .map(one -> one.replace("WICK(1)/OPTIONS", ""))
                .toList();
    }

    @Test
    void eachParagraphOfAnOptionIsRead() {
        assertThat(page("""
                       -l, --length
                              Leave some of the wick.

                              More than 9 millimetres make soot.

                       Lanterns are trimmed one by one.
                """))
                .containsExactly(
                        "/-l, --length | -l, --length: Leave some of the wick.",
                        "/-l, --length | More than 9 millimetres make soot.",
                        " | Lanterns are trimmed one by one.");
    }

    @Test
    void termsStandWithinTerms() {
        assertThat(page("""
                       --oil=KIND
                              Fill the lantern first.

                              rape   Burns for 9 hours.

                              paraffin
                \t\t     burns brightest of all
                """))
                .containsExactly(
                        "/--oil=KIND | --oil=KIND: Fill the lantern first.",
                        "/--oil=KIND/rape | WICK(1) / --oil=KIND: rape: Burns for 9 hours.",
                        "/--oil=KIND/paraffin | WICK(1) / --oil=KIND: paraffin: burns brightest of all.");
    }

    @Test
    void termsNeedNoBlankLineBetweenThemAndMayHaveOneBehind() {
        assertThat(page("""
                       0      all lanterns were trimmed
                       12     one was still burning
                       -s, --silent

                              suppress all chatter

                       MinFlame=, MaxFlame=,
                       Flicker=
                           Bounds of the flame in millimetres.
                """))
                .containsExactly(
                        "/0 | 0: all lanterns were trimmed.",
                        "/12 | 12: one was still burning.",
                        "/-s, --silent | -s, --silent: suppress all chatter.",
                        "/MinFlame=, MaxFlame=, Flicker= | MinFlame=, MaxFlame=, Flicker=: Bounds of the flame in millimetres.");
    }

    @Test
    void aKeyOrVariableInCapitalsBeginsNoSection() {
        assertThat(page("""
                       HOME
                              The list of lanterns lies here.

                       -q     Say nothing at all.
                """))
                .containsExactly(
                        "/HOME | WICK(1) / OPTIONS: HOME: The list of lanterns lies here.",
                        "/-q | -q: Say nothing at all.");
    }

    @Test
    void shortCodeCompletesItsSentenceAndOtherCodeIsAPiece() {
        assertThat(page("""
                       To trim all lanterns of the yard, run:

                           wick --all yard

                       A script may do more.

                           # This comment is no statement of the manual.
                           for one in *; do
                               wick "$one"
                           done
                """))
                .containsExactly(
                        " | To trim all lanterns of the yard, run: wick --all yard",
                        " | A script may do more.",
                        " | WICK(1) / OPTIONS: This comment is no statement of the manual: for one in *; do wick \"$one\" \u2026");
    }

    @Test
    void aSentenceBeforeLongCodeIsKept() {
        String code = "\n\n```\n" + "flame = 3\n".repeat(12) + "```\n\n";

        assertThat(placed(
                        "a.md",
                        "Create the file /etc/wick.conf and give it to the group lamps, like this:" + code
                                + "It looks like this:" + code))
                .containsExactly(
                        " | Create the file /etc/wick.conf and give it to the group lamps, like this: \u2026",
                        " | It looks like this: \u2026");
    }

    @Test
    void restructuredTextHasOptionsNotesInCapitalsAndNumberedItems() {
        assertThat(placed("a.rst", """
                .. option:: flame.height

                    Zero puts the lantern out.

                .. Note::

                    Glass gets hot.

                Light it with::

                    wick --light

                .. code-block:: text

                    The flame is steady and all is well.
                """))
                .containsExactly(
                        "flame.height | Zero puts the lantern out.",
                        " | Glass gets hot.",
                        " | Light it with: wick --light");
        assertThat(placed("a.rst", "Lanterns need care.\n\n    #. Open the little door first.\n"))
                .contains(" | Open the little door first.");
    }

    @Test
    void eachKindOfTableInRestructuredTextGivesItsRows() {
        String simple = """
                ======  =====  ==========
                Oil     Hours  Smell
                ======  =====  ==========
                rape    9      hardly any
                               at all
                ======  =====  ==========
                """;
        String grid = """
                +------+-------+------------+
                | Oil  | Hours | Smell      |
                +======+=======+============+
                | rape | 9     | hardly any |
                |      |       | at all     |
                +------+-------+------------+
                """;
        String list = """
                .. list-table:: Oils
                   :header-rows: 1

                   * - Oil
                     - Hours
                     - Smell
                   * - rape
                     - 9
                     - hardly any
                       at all
                """;

        for (String table : List.of(simple, grid, list)) {
            List<ExtractedClaim> claims = read("a.rst", table + "\nOil is sold by the litre.\n");
            assertThat(claims)
                    .extracting(one -> one.claim().text())
                    .containsExactly("Oil: rape; Hours: 9; Smell: hardly any at all", "Oil is sold by the litre.");
            assertThat(claims.getLast().source().line()).isEqualTo(table.lines().count() + 2);
        }
    }

    @Test
    void aFewBlanksMakeNoCodeOfANote() {
        assertThat(placed("a.txt", """
                        INVOICE
                Total: 120 EUR

                Where the server is:

                  Host: db1
                  Port: 5432

                On Tue, 3 Mar 2026 at 10:15, Ina Holm <ina@example.org> wrote:

                It is paid.
                """))
                .containsExactly(" | INVOICE Total: 120 EUR", " | Host: db1", " | Port: 5432", " | It is paid.");
    }

    @Test
    void longLinesAreNoTablesAndNoTerms() {
        String text = "+" + "-+".repeat(20_000) + "\n\n" + "== ".repeat(20_000) + "\n\n" + "a".repeat(5_000) + " b\n"
                + " ".repeat(5_001) + "It burns well.\n";

        assertThat(DocumentReader.read("a.rst", text, Instant.EPOCH).passages())
                .isNotEmpty()
                .allMatch(one -> one.heading().isEmpty());
    }

    @Test
    void aLongNameThatIsPartlyOverwrittenStillHeadsItsPage() {
        assertThat(placed("a.txt", """
                LANTERN-WICK-TRIMMER.SERVIlantern-wick-trimmerLANTERN-WICK-TRIMMER.SERVICE(8)

                NAME
                       lantern-wick-trimmer.service - nightly lantern upkeep
                """))
                .containsExactly(
                        "LANTERN-WICK-TRIMMER.SERVICE(8)/NAME | lantern-wick-trimmer.service - nightly lantern upkeep.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "LAMP TRIM(1)            lamp trim            LAMP TRIM(1)|LAMP TRIM(1)",
                "lamp-trim(1)()                             lamp-trim(1)()|lamp-trim(1)",
                "LAMP()                                             LAMP()|LAMP",
                "lamp(1)\tkeeps the wicks of lanterns short\tlamp(1)|lamp(1)",
                "lamp(1)keeps the wicks of all lanterns in the houslamp(1)|lamp(1)",
                "lamp_set_wick_length(1General Comlamp_set_wick_length(1)|lamp_set_wick_length(1)"
            })
    void aPageIsKnownByAnOddTitleBeforeItsName(String title, String name) {
        assertThat(placed("a.txt", title + "\n\nNAME\n       lamp - nightly lantern upkeep\n"))
                .containsExactly(name + "/NAME | lamp - nightly lantern upkeep.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "trim() calls wick.trim()\n\nNOTES",
                "The rules of The Lantern Club (2024)\n\nNAME",
                "Members\n\nThe form of The Lantern Club (2)\n\nNAME"
            })
    void otherLinesThatEndAsTheyBeginAreNoTitleOfAManual(String top) {
        assertThat(placed("a.txt", top + "\n\nThe lamp burns all night.\n")).noneMatch(one -> one.contains(")/N"));
    }

    @Test
    void aDrawnTableGivesItsRowsOnTheirLines() {
        String table = """
                       Table 1. Oils
                       ┌─────────┬───────────────┐
                       │Oil      │ Burns         │
                       ├─────────┼───────────────┤
                       │rape     │ slowly, with‐ │
                       │         │ out any soot  │
                       ├─────────┼───────────────┤
                       │         │               │
                       │paraffin │ fast          │
                       └─────────┴───────────────┘
                       Other oils are refused.
                """;

        assertThat(read("wick.txt", TITLE + table))
                .extracting(
                        one -> one.source().line() + " " + one.claim().text().replace("WICK(1) / OPTIONS: ", ""))
                .endsWith("10 rape — slowly, without any soot", "14 paraffin — fast", "16 Other oils are refused.");
    }

    @Test
    void withRulesAroundHeadAndSumOnlyEachLineOfATableIsARow() {
        String table = """
                +------+-------+------+
                | room | lamps | oil  |
                +------+-------+------+
                | hall | 4     | rape |
                | shed | 1     | none |
                +------+-------+------+
                | all  | 5     | some |
                +------+-------+------+
                """;

        assertThat(read("a.txt", table))
                .extracting(one -> one.claim().text())
                .containsExactly(
                        "room: hall; lamps: 4; oil: rape",
                        "room: shed; lamps: 1; oil: none",
                        "room: all; lamps: 5; oil: some");
    }

    @Test
    void aSentenceBeforeAColonIsKeptWhereItSaysSomething() {
        assertThat(page("""
                       All settings belong into the [Lamp] section:

                       Each line has this form:

                       <room> <lamps>

                       Lanterns are trimmed in three steps, of which the last takes most of the time:

                       •   The glass is taken off first.

                       •   The wick is cut with scissors.

                       Those who trim a lantern for the first time should mind the following points:

                       •   The glass may be hot for a while.
                """))
                .containsExactly(
                        " | All settings belong into the [Lamp] section: …",
                        " | WICK(1) / OPTIONS: Each line has this form: <room> <lamps>",
                        " | Lanterns are trimmed in three steps, of which the last takes most of the time: …",
                        " | The glass is taken off first.",
                        " | The wick is cut with scissors.",
                        " | The glass may be hot for a while.");
    }

    @Test
    void footnotesAndWhatIsIndentedWithinATagAreProse() {
        assertThat(read(
                        "a.rst",
                        ".. [#soot] Soot comes from a wick\n   that is too long.\n\n.. A comment says nothing.\n"))
                .extracting(one -> one.claim().text())
                .containsExactly("Soot comes from a wick that is too long.");
        assertThat(read("a.md", "  <p>\n    Soot comes from a long wick.\n</p>\n"))
                .extracting(one -> one.claim().text())
                .containsExactly("Soot comes from a long wick.");
    }

    @Test
    void otherCodeExplainsNothing() {
        for (String code : List.of(
                "diff\n-The wick is long\n The glass is clean\n-The oil is old\n The lamp is lit",
                "\n-rw-r--r--  1 ada users 9 wick\n-rw-r--r--  1 ada users 9 oil\ntotal\n8",
                "\n# Port that the lamp listens on\n# port = 9000\nuser = www\ngroup = www"))
            assertThat(read("a.md", "```" + code + "\n```\n")).isEmpty();
    }

    @Test
    void aManualPageMayBeWide() {
        assertThat(placed("a.txt", TITLE.replace("User Commands", " ".repeat(200))))
                .containsExactly("WICK(1)/OPTIONS | Options follow the name.");
    }

    @Test
    void theOptionsOfALongCommandAreNoHelpText() {
        assertThat(read(
                        "a.md",
                        "```\nwick \\\n  --room  the hall \\\n  --lamp  the left one \\\n  --oil  rape oil\n```\n"))
                .isEmpty();
    }

    @Provide
    Arbitrary<List<String>> lines() {
        Arbitrary<String> text = Arbitraries.of(
                "",
                "",
                "",
                "-a",
                "-b   be brief",
                "::",
                "Run:",
                "Run::",
                ":",
                "- item",
                "The wick is trimmed every day.",
                "==  ==",
                "+--+--+",
                "+==+==+",
                "| a| b|",
                "┌──┬──┐",
                "│a │b │",
                "│",
                "<a> <b>",
                ".. [1]",
                "|",
                "* - a",
                "- b",
                ".. list-table::",
                ".. option:: x",
                ".. code::",
                "NAME",
                "a,",
                "\u2003");
        return Arbitraries.of("", "", "  ", "    ", "       ", "\t", "\t      ")
                .flatMap(indent -> text.map(indent::concat))
                .list()
                .ofMaxSize(14);
    }

    @Property(tries = 3000)
    void anyLayoutIsReadAndLeavesWhatFollowsOnItsLine(@ForAll("lines") List<String> lines) {
        for (String name : List.of("a.rst", "a.txt")) {
            String text = (name.endsWith("txt") ? TITLE : "") + String.join("\n", lines)
                    + "\n\nEND\n\nOil costs 4 euros a litre.\n";

            assertThat(read(name, text).getLast().source().line())
                    .isEqualTo(text.lines().count());
        }
    }
}
