package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Notes in Org, pages of MediaWiki, and the lines that head text without being headings. */
class WikisTest {

    private static final String OPEN = "TO" + "DO";

    @Test
    void orgHasHeadlinesCodeAndLinks() {
        assertThat(placed("shed.org", """
                #+TITLE: Shed
                * Pump                                  :garden:
                  :PROPERTIES:
                  :ID: 41
                  :END:
                     The pump reads ~/etc/pump/~ and is /quite/ +new+ old, says [[https://example.org][the maker]].
                  Start the pump with:
                  #+begin_src sh
                  pumpctl on
                  #+end_src
                # The pump is broken.
                * The roof was mended in May.
                """))
                .containsExactly(
                        "6 [Shed › Pump] The pump reads `/etc/pump/` and is quite old, says the maker.",
                        "7 [Shed › Pump] Start the pump with: pumpctl on",
                        "12 [Shed] The roof was mended in May.");
    }

    @Test
    void anOpenTaskIsToDoAndOneThatWasCancelledIsNothing() {
        assertThat(texts("tasks.org", """
                * %s Buy a new pump
                  DEADLINE: <2026-05-01 Fri>
                  :LOGBOOK:
                  CLOCK: [2026-04-01 Wed 10:00]
                  :END:
                * CANCELLED Paint the shed
                The shed gets a red door.
                ** The roof gets new tiles.
                * COMMENT
                The fence is new.
                * DONE Mended the gate in 2025
                """.formatted(OPEN)))
                .containsExactly("To do: Buy a new pump (deadline 2026-05-01 Fri)", "Done: Mended the gate in 2025");
    }

    @Test
    void aNoteOnADomainIsNoOrg() {
        assertThat(DocumentReader.Format.of("example.org", List.of("The domain ends in May.")))
                .isEqualTo(DocumentReader.Format.TEXT);
    }

    @Test
    void aWikiPageHasAnInfoboxListsAndLinks() {
        assertThat(placed("Lantern.wiki", """
                {{Infobox lamp
                | burning_time = 20 hours
                | image =
                }}
                == Use ==
                The '''lantern''' burns [[Lamp oil|oil]]<ref>A book.</ref> of [https://example.org the shop].[[File:A.png|thumb|A [[lamp]] at night]]
                # Trim the wick before each use.
                <syntaxhighlight lang="bash">
                lampctl trim
                </syntaxhighlight>
                [[Category:Lamps]]
                """))
                .containsExactly(
                        "2 [Lantern] Lantern: burning time: 20 hours",
                        "6 [Lantern › Use] The lantern burns oil of the shop.",
                        "7 [Lantern › Use] Trim the wick before each use.",
                        "8 [Lantern › Use] Lantern / Use: lampctl trim");
    }

    @Provide
    Arbitrary<List<String>> lines() {
        return Arbitraries.of(
                        "",
                        "* a",
                        "** CANCELLED b",
                        ":X:",
                        ":END:",
                        "#+begin_src",
                        "#+end_src",
                        "| a | b |",
                        "|-",
                        "{|",
                        "|}",
                        "! a",
                        "{{a",
                        "}}",
                        "<pre>",
                        "</pre>",
                        "== a ==",
                        ": a",
                        "|===",
                        "2+|a",
                        "SCHEDULED: <2026-01-01>")
                .list()
                .ofMaxSize(20);
    }

    @Property(tries = 500)
    void linesKeepTheirNumbers(@ForAll("lines") List<String> lines) {
        assertThat(List.of(OrgMode.asMarkdown(lines), WikiText.asMarkdown(lines), AsciiDoc.asMarkdown(lines)))
                .allMatch(plain -> plain.size() == lines.size());
    }

    @Test
    void eachQuestionOfAFaqHeadsItsAnswer() {
        String faq =
                "**Will there be food?**\n\nWe serve soup at noon.\n\n**Is there a car park?** Cars stand behind the hall.\n\nQ: May I bring a dog?\n\nDogs stay outside.\n\n## Map\n\nThe hall is by the river.";

        assertThat(placed("a.md", faq))
                .containsExactly(
                        "3 [Will there be food?] We serve soup at noon.",
                        "5 [Is there a car park?] Cars stand behind the hall.",
                        "9 [May I bring a dog?] Dogs stay outside.",
                        "13 [Map] The hall is by the river.");
    }

    @Test
    void oneQuestionHeadsNothing() {
        assertThat(placed("a.md", "And why should it?\n\nThe hall is by the river."))
                .containsExactly("3 [] The hall is by the river.");
    }

    @Test
    void inATranscriptEachSentenceKeepsItsSpeaker() {
        String talk =
                "**Ada Brandt:** We began in May.\n\n**Ivo:** That was early.\n\n".repeat(3) + "I keep bees myself.";

        assertThat(placed("a.md", talk)).contains("13 [Ivo] I keep bees myself.");
    }

    @Test
    void whatLeadsInSentencesOrATableHeadsThem() {
        assertThat(placed("a.md", """
                These rules of the league do not hold here:

                - A game ends after nine innings.

                Fares in winter

                | Who | Single | Return |
                |---|---|---|
                | Child | 2 | 3 |

                The ferry is blue.
                """))
                .contains(
                        "3 [These rules of the league do not hold here] These rules of the league do not hold here: A game ends after nine innings.",
                        "9 [Fares in winter] Fares in winter: Who: Child; Single: 2; Return: 3",
                        "11 [] The ferry is blue.");
    }

    @Test
    void markdownLosesNoneOfThese() {
        assertThat(placed("a.md", """
                +++
                title = "Lamp"
                +++
                The lamp came in January. :snowflake:

                To start it at boot:

                    # systemctl enable lamp

                The changes are these.

                    * The wick is now trimmed by itself.

                <ul>
                  <li>Oil is sold in the shop.</li>
                  <li>Wicks are free for members.</li>
                </ul>

                ## 2026-03-01

                18:01 <marta> who has the key?
                18:02 <ivo> Rosa has it
                18:03 <marta> thanks
                """))
                .contains(
                        "4 [Lamp] The lamp came in January.",
                        "6 [Lamp] To start it at boot: systemctl enable lamp",
                        "12 [Lamp] The wick is now trimmed by itself.",
                        "16 [Lamp] Wicks are free for members.",
                        "22 [ivo › who has the key? › 2026-03-01 18:02] ivo: Rosa has it");
    }

    @Test
    void whereNoEditorBrokeLinesEachIsReadByItself() {
        String wide = "The drive takes tapes of every size that was ever made for it, ".repeat(4) + "and more.\n\n";

        assertThat(
                        texts(
                                "a.txt",
                                wide + wide
                                        + "Device on Linux: /dev/st0\nThe tape is rewound after use\n\nWe have found no proof that\nAnna broke the drive."))
                .contains("Device on Linux: /dev/st0", "We have found no proof that Anna broke the drive.");
    }

    @Test
    void asciiDocIsKnownInATextFileAndAnAnchorHidesNoHeading() {
        assertThat(placed(
                        "a.txt",
                        "== Name\n\n== Use\n\n== Rules\n\n[[q]]\nQuorum\n------\n\nFive members are a quorum."))
                .containsExactly("11 [Quorum] Five members are a quorum.");
    }

    @Test
    void theCommandsOfALongerExampleAreOneClaim() {
        assertThat(texts("a.md", """
                To see the wicks:

                ```
                $ lampctl list \\
                    --all
                storm   flat
                table   round
                ```

                Build it with:

                ```sh
                # first the sources
                git clone lamp
                cd lamp
                make
                make install
                ```

                A setting looks like:

                ```yaml
                lamp:
                  oil: olive
                can:
                  oil: none
                ```
                """))
                .containsExactly(
                        "To see the wicks: lampctl list --all",
                        "Build it with: git clone lamp; cd lamp; make; make install",
                        "A setting looks like: \u2026");
    }

    @Test
    void whatACommandPrintsIsNoCommand() {
        assertThat(texts(
                        "a.md",
                        "Remove it with:\n\n```\n# lampctl purge\n# lampctl forget\nReading the lists\nDone\n```"))
                .noneMatch(text -> text.startsWith("Remove it with: Reading"));
    }

    @Test
    void aDateInALeadInIsNotTheDayOfTheNote() {
        assertThat(placed("2026-03-04.md", "Orders due 2026-06-01:\n\n- The plumber comes tomorrow."))
                .containsExactly("3 [2026-03-04] The plumber comes tomorrow (2026-03-05).");
    }

    @Test
    void questionsThatAreHeadingsHeadNoOtherAnswer() {
        StringBuilder faq = new StringBuilder();
        for (int i = 1; i <= 6; i++)
            faq.append("Where is lamp %d?\n~~~~~~~~~~~~~~~~\n\nLamp %d is on the shelf.\n\n".formatted(i, i));

        assertThat(placed("a.rst", faq.toString())).contains("9 [Where is lamp 2?] Lamp 2 is on the shelf.");
    }

    @Test
    void aLogOfIrcWithinATagIsAChat() {
        var passages = DocumentReader.read("2026-03-04.md", """
                # Meeting

                <div class="log">
                20:00:01 &lt;marta&gt; the van is booked for the fair
                20:00:09 &lt;piet&gt; the stall has two tables
                20:01:30 &lt;marta&gt; the banner is still at the printer
                </div>
                """, Instant.EPOCH).passages();

        assertThat(passages)
                .filteredOn(one -> one.text().contains("two tables"))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.heading()).contains("piet");
                    assertThat(one.text()).doesNotContain("van");
                });
    }
}
