package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.darm.memory.claim.Passage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plain text that has a form of its own: exported chats, manual pages, wiki text. */
class PlainTextTest {

    private static List<Passage> passages(String text) {
        return DocumentReader.read("a.txt", text, Instant.EPOCH).passages();
    }

    private static List<String> claims(String text) {
        return passages(text).stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(found -> found.claim().text())
                .toList();
    }

    @Test
    void aChatIsAPassageAMessage() {
        assertThat(passages("""
                30/12/2025, 18:02 - Messages are end-to-end encrypted.
                31/12/2025, 21:04 - Nora: who has the key of the hut?
                31/12/2025, 21:05 - Emil: The key of the hut is under the third step
                of the stairs
                01/01/2026, 09:12 - Nora: <Media omitted>
                01/01/2026, 09:15 - Emil: I bring it tomorrow
                """))
                .extracting(Passage::firstLine, Passage::heading, Passage::text)
                .containsExactly(
                        tuple(2, "Nora \u203A 2025-12-31 21:04", "Nora: who has the key of the hut?"),
                        tuple(
                                3,
                                "Emil \u203A who has the key of the hut? \u203A 2025-12-31 21:05",
                                "Emil: The key of the hut is under the third step\nof the stairs"),
                        tuple(6, "Emil \u203A 2026-01-01 09:15", "Emil: I bring it tomorrow (2026-01-02)"));
    }

    @Test
    void aLogOfAChannelIsAChatWithoutWhoCameAndWent() {
        List<Passage> messages = DocumentReader.read("harbour.2031-05-04.log", """
                        2031-05-04T09:01:10  *** tilda <t@example.org> has joined #harbour
                        2031-05-04T09:02:33  <tilda> which crane is free on monday?
                        2031-05-04T09:02:50  <arne> morning all
                        2031-05-04T09:03:12  <arne> tilda: the small one is free
                        2031-05-04T09:04:00  *** arne has quit IRC (Ping timeout)
                        2031-05-04T09:05:00  <tilda> thanks
                        """, Instant.EPOCH)
                .passages();

        assertThat(messages)
                .extracting(Passage::text)
                .containsExactly(
                        "tilda: which crane is free on monday?",
                        "arne: morning all",
                        "arne: tilda: the small one is free",
                        "tilda: thanks");
        assertThat(messages.get(2).heading())
                .isEqualTo("arne \u203a which crane is free on monday? \u203a 2031-05-04 09:03");
    }

    @Test
    void aLogWithoutDaysHasThatOfItsNameAndOfTheLinesThatSayAnotherBegins() {
        List<Passage> messages =
                DocumentReader.read("2031-05-04.txt", """
                        [23:58] <tilda> the crane is closed
                        [23:59] <@arne> good to know
                        --- Day changed Mon May 05 2031
                        [00:03] <tilda> the crane is open again
                        """, Instant.EPOCH).passages();

        assertThat(messages.getFirst().heading()).endsWith("2031-05-04 23:58");
        assertThat(messages.getLast().heading()).endsWith("2031-05-05 00:03");
    }

    @Test
    void monthsComeFirstWhereTheNumbersOrTheClockSaySo() {
        assertThat(passages("""
                1/2/26, 9:04 PM - Nora: The hut opens at noon.
                1/3/26, 12:05 AM - Emil: The hut closes at six.
                1/13/26, 7:00 AM - Emil: The hut is full.
                """))
                .extracting(Passage::heading)
                .containsExactly(
                        "Nora \u203A 2026-01-02 21:04", "Emil \u203A 2026-01-03 00:05", "Emil \u203A 2026-01-13 07:00");
        assertThat(passages("""
                [03.04.26, 09:04:11] Nora: The hut opens at noon.
                [03.04.26, 09:05:00] Emil: The hut closes at six.
                [2026-04-05 09:05] Emil: The hut is full.
                """))
                .extracting(Passage::heading)
                .containsExactly(
                        "Nora \u203A 2026-04-03 09:04", "Emil \u203A 2026-04-03 09:05", "Emil \u203A 2026-04-05 09:05");
    }

    @Test
    void textWithAFewTimesIsNoChat() {
        assertThat(
                        passages(
                                "Opening times\n\n31/12/2025, 21:04 - Nora: closed\n\nAll else is plain text.\nAnd more of it.\n"))
                .extracting(Passage::heading)
                .containsOnly("Opening times");
    }

    @Test
    void aManualPageHasHeadingsAndOptions() {
        String page = """
                WICK(1)                  User Commands                  WICK(1)

                NAME
                       wick - trim the wicks of lanterns

                DESCRIPTION
                       Trims each lantern that is named on the com\u2010
                       mand line.

                       -l, --length=MM
                              leave MM millimetres of wick; the default is 6

                       -q     say nothing at all
                """;

        assertThat(passages(page))
                .extracting(Passage::heading)
                .containsExactly(
                        "WICK(1) \u203A NAME",
                        "WICK(1) \u203A DESCRIPTION",
                        "WICK(1) \u203A DESCRIPTION \u203A -l, --length=MM",
                        "WICK(1) \u203A DESCRIPTION \u203A -q");
        assertThat(claims(page))
                .contains(
                        "Trims each lantern that is named on the command line.",
                        "-l, --length=MM: leave MM millimetres of wick; the default is 6.",
                        "-q: say nothing at all.");
    }

    @Test
    void headingsOfPlainTextAreNoClaims() {
        assertThat(passages("""
                Orrby is a town on the river Ald.

                == Economy ==
                The mill grinds 4 tonnes of rye a day.

                Roads
                -----

                One road leads to Orrby.
                """))
                .extracting(Passage::firstLine, Passage::heading, Passage::text)
                .containsExactly(
                        tuple(1, "", "Orrby is a town on the river Ald."),
                        tuple(4, "Economy", "The mill grinds 4 tonnes of rye a day."),
                        tuple(9, "Roads", "One road leads to Orrby."));
    }
}
