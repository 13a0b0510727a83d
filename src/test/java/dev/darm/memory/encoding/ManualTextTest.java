package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Manuals as their authors write them: in AsciiDoc, in reStructuredText, and with options as the items of a list. */
class ManualTextTest {

    private static List<ExtractedClaim> claims(String name, String text) {
        Document document = DocumentReader.read(name, text, Instant.EPOCH);
        return document.passages().stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    private static List<String> texts(String name, String text) {
        return claims(name, text).stream().map(one -> one.claim().text()).toList();
    }

    @Test
    void whatAnItemNamesStandsUnderItsName() {
        List<ExtractedClaim> claims = claims("lantern.1.md", """
                # OPTIONS

                0.  `--dim`, `-d`

                    The lamp burns at half its power. It is often used at night.

                    - The timer goes on counting.

                0.  `--colour=NAME`

                    The lamp takes this colour.

                        --colour=amber

                # FILES

                The settings lie in `lantern.ini`.
                """);

        assertThat(claims)
                .extracting(
                        one -> one.source().line(),
                        ExtractedClaim::heading,
                        one -> one.claim().text())
                .contains(
                        tuple(5, "OPTIONS \u203A --dim, -d", "The lamp burns at half its power."),
                        tuple(7, "OPTIONS \u203A --dim, -d", "The timer goes on counting."),
                        tuple(11, "OPTIONS \u203A --colour=NAME", "The lamp takes this colour."),
                        tuple(17, "FILES", "The settings lie in `lantern.ini`."));
        assertThat(claims).anyMatch(one -> one.claim().text().endsWith("--dim, -d: It is often used at night."));
    }

    @Test
    void stepsThatSayWhatToDoStayItems() {
        assertThat(claims("steps.md", """
                # Tent

                1. The poles go in first.

                   They are red.

                2. The pegs come last.
                """)).extracting(ExtractedClaim::heading).containsOnly("Tent");
    }

    @Test
    void asciiDocHasHeadingsListsTablesAndHints() {
        List<ExtractedClaim> claims = claims("boat.adoc", """
                = Boat Book
                :harbour: Husum
                // nobody reads this
                [[start]]
                == Mooring
                include::other.adoc[]
                The boat lies in {harbour}, see <<start,the plan>> or https://example.org/plan[the map^].

                . Tie the *bow line* first.
                +
                NOTE: The bow line is blue.
                .. The knot is a bowline.

                .The crew
                image::crew.png[Crew,80%]

                -q, --quiet::
                  The engine says nothing.

                [cols="1,2",options="header"]
                |===
                |Place |Price
                |Berth 4
                |30 euros
                |Berth 5 |35 euros
                |===

                [source,bash]
                ----
                anchor --drop
                ----

                Old Heading
                -----------
                The keel is made of lead.
                """);

        assertThat(claims)
                .extracting(one -> one.source().line(), one -> one.claim().text())
                .contains(
                        tuple(7, "The boat lies in Husum, see the plan or the map."),
                        tuple(11, "The bow line is blue."),
                        tuple(23, "Boat Book / Mooring: Place: Berth 4; Price: 30 euros"),
                        tuple(35, "The keel is made of lead."));
        assertThat(claims)
                .extracting(one -> one.claim().text())
                .anyMatch(text -> text.contains("--quiet") && text.contains("The engine says nothing."))
                .noneMatch(text -> text.contains("nobody") || text.contains("crew.png") || text.contains("include"));
        assertThat(claims)
                .filteredOn(one -> one.claim().text().startsWith("The keel"))
                .extracting(ExtractedClaim::heading)
                .containsExactly("Boat Book \u203A Old Heading");
    }

    @Test
    void restructuredTextIsReadWithoutItsMarks() {
        assertThat(texts("server.rst", """
                .. _server:

                The server
                ==========

                .. image:: server.png
                    :alt: A picture of the server

                Click the :guilabel:`Start
                server` button, or read :ref:`the other page <other>`.

                .. note:: The server keeps
                    the last ten books.

                The port is set in ``server.ini`` (see `the list <https://example.org>`_).

                .. toctree::

                    one
                    two
                """))
                .containsExactly(
                        "Click the Start server button, or read the other page.",
                        "The server keeps the last ten books.",
                        "The port is set in `server.ini` (see the list).");
    }

    /** Lines as such documents have them, in any order. */
    private static final List<String> LINES = List.of(
            "= Title",
            "== Part",
            "Text that says something.",
            "",
            "+",
            "* item",
            "** inner",
            ". step",
            "1. one",
            "term:: it is so",
            "|===",
            "|a |b",
            "a|b",
            "----",
            "====",
            "[source,sh]",
            "[cols=3*]",
            "////",
            ":name: value",
            "{name} is it",
            "=====",
            "    indented",
            "- name",
            "  below it",
            ".. note::",
            ".. image:: x",
            "   :alt: y",
            ":ref:`x <y>`",
            "````",
            "``x``_",
            "-----");

    @Property(tries = 300)
    void anyOrderOfLinesIsReadAndKeepsItsNumbers(@ForAll @Size(max = 40) List<Integer> chosen) {
        List<String> lines = new ArrayList<>();
        for (int one : chosen) lines.add(LINES.get(Math.floorMod(one, LINES.size())));
        lines.add("The end is here.");

        assertThat(AsciiDoc.asMarkdown(lines)).hasSameSizeAs(lines);
        assertThat(RestructuredText.plain(lines)).hasSameSizeAs(lines);
        for (String name : List.of("a.adoc", "a.rst", "a.md"))
            assertThat(claims(name, String.join("\n", lines)))
                    .allSatisfy(claim -> assertThat(claim.source().line()).isBetween(1, lines.size()));
    }

    @Test
    void termsThatFillTheirColumnAndCodesRightBelowTheirLeadInAreEntries() {
        List<String> texts = texts("wick.txt", """
                WICK(1)                 User Commands                 WICK(1)

                MODES
                       amber  from white to yellow

                       steady keep the flame from flickering

                       Always trim the wick before use.

                EXIT CODE
                       The exit code is one of these:
                            0    - The lamp burns
                            2    - The lamp burns, and its tank should
                                   be filled
                            128  - The glass is cracked
                """);

        assertThat(String.join("\n", texts))
                .contains(
                        "amber: from white to yellow.",
                        "steady: keep the flame",
                        "Always trim",
                        "2: The lamp burns, and its tank should be filled.",
                        "128: The glass is cracked.");
    }
}
