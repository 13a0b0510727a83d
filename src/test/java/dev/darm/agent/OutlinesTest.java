package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.encoding.DocumentReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Notes that say the same of several things, or on several days. */
class OutlinesTest {

    private static final String LAB = """
            # Home lab

            - Kettle server
              - Has 16 GB of memory.
              - Disks
                - Size: 4 TB
                - The backup runs at 3 am.
            - Teapot server
              - Has 16 GB of memory.
              - Disks
                - Size: 2 TB
                - The backup runs at 3 am.

            ## Orrby router

            ### Access

            Login: keeper

            ## Vexley switch

            ### Access

            Login: admin

            Uses 12 watts. Updates for the switch are rare.
            """;

    private static Sayings read(String text) {
        Document document = ((DocumentReader.Readable)
                        DocumentReader.read("lab.md", text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH))
                .parts()
                .getFirst();
        return new Sayings(document);
    }

    private static List<Mention> mentions(List<ExtractedClaim> places) {
        return places.stream()
                .map(one -> new Mention(one.source(), one.heading()))
                .toList();
    }

    @Test
    void whatHasNoSubjectGetsTheItemsAndHeadingsAboveIt() {
        assertThat(read(LAB).first().values())
                .map(one -> one.claim().text())
                .contains(
                        "Home lab / Kettle server: Has 16 GB of memory.",
                        "Home lab / Teapot server: Has 16 GB of memory.",
                        "Home lab / Teapot server / Disks: Size: 2 TB",
                        "Home lab / Orrby router / Access: Login: keeper",
                        "Home lab / Vexley switch / Access: Uses 12 watts.",
                        "The backup runs at 3 am.",
                        "Updates for the switch are rare.");
    }

    @Test
    void onlyAnItemThatBeginsWithADateTellsWhenSomethingWasSaid() {
        String plan =
                "# Plan\n\n- Due 2027-01-15\n  - Anna owns the report.\n- 2026-03-04\n  - Bert owns the slides.\n";

        assertThat(read(plan).first().values())
                .filteredOn(one -> one.claim().text().contains("owns"))
                .map(ExtractedClaim::heading)
                .containsExactly("Plan", "Plan \u203A 2026-03-04");
    }

    @Test
    void anOutlineLongerThanAPassageKeepsItsItemsTogether() {
        String hosts = IntStream.range(0, 300)
                .mapToObj(host ->
                        "- Host number %d\n  - Has one disk.\n  - Has one fan.\n  - Has one port.\n".formatted(host))
                .collect(Collectors.joining());

        assertThat(read("# Racks\n\n" + hosts).first().values())
                .filteredOn(one -> one.claim().text().contains("Has one"))
                .hasSize(900)
                .allMatch(one -> one.claim().text().startsWith("Racks / Host number "));
    }

    @Test
    void aSentenceUnderTwoItemsIsShownAtTheOneThatIsAskedFor() throws IOException {
        Sayings said = read(LAB);
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            for (ExtractedClaim claim : said.first().values())
                agent.memory.learn(Corpus.entry(claim, Standing.HELD)
                        .saidAt(mentions(said.places(claim.claim().id()))));

            // the second time from the cache
            for (String server : List.of("Teapot", "Kettle", "Teapot", "Kettle")) {
                Answer answer = agent.ask("When does the backup of the " + server + " server run?");
                assertThat(answer.text()).isEqualTo("The backup runs at 3 am.");
                assertThat(answer.heading()).contains(server);
            }
            assertThat(agent.ask("What is the login of the Vexley switch?").text())
                    .endsWith("admin");
        }
    }

    @Test
    void ofADiaryTheFirstDayAndTheLatestAreToldAndOnlyOnce() {
        String diary = IntStream.rangeClosed(1, 9)
                .mapToObj(day -> "## 2026-03-0" + day + "\n\nThe key hangs in the shed.\n\n")
                .collect(Collectors.joining());
        Sayings before = read(diary);
        ExtractedClaim key = before.first().values().iterator().next();
        List<Mention> known = mentions(before.places(key.claim().id()));
        assertThat(known)
                .map(one -> one.said().orElseThrow().time())
                .containsExactly("2026-03-01", "2026-03-07", "2026-03-08", "2026-03-09");

        assertThat(read("Hello there, diary.\n\n" + diary).isKnown(key.claim(), known))
                .isTrue();
        Sayings grown = read(diary + "## 2026-03-20\n\nThe key hangs in the shed.\n");
        assertThat(grown.isKnown(key.claim(), known)).isFalse();
        assertThat(grown.places(key.claim().id()).getLast().heading()).contains("03-20");
    }

    private static List<String> placed(String text) {
        return read(text).first().values().stream()
                .map(one -> one.heading().replace(" \u203A ", "/") + " | "
                        + one.claim().text())
                .toList();
    }

    @Test
    void anItemThatIsAHeadingEndsTheOneBeforeAndDatesWhatIsBelowIt() {
        String log = """
      ## Pump 3.0 [[Dec 1st, 2025]]
      id:: 692d8283-0000-44cf-81b0-bb25c469a64e
      Download it at the pump site.
      \t- [[Fixed issues]]
      \t\t- The pump door closes again.
      """
                + "- ## Pump 2.0 [[May 21st, 2025]]\n  Download it at the old site.\n\t- [[Fixed issues]]\n\t\t- The pump seal no longer leaks.\n"
                + "- ## Pump 1.0\n\t- The lid no longer jams in winter.\n".repeat(60);

        assertThat(placed(log))
                .contains(
                        "Pump 3.0 Dec 1st, 2025/2025-12-01/Fixed issues | The pump door closes again.",
                        "Pump 2.0 May 21st, 2025/2025-05-21/Fixed issues | The pump seal no longer leaks.")
                .anyMatch(one -> one.startsWith("Pump 1.0") && one.endsWith("winter."));
    }

    @Test
    void oneItemWithMoreBelowItThanAPassageTakesStaysAboveAll() {
        String parts = IntStream.range(0, 600)
                .mapToObj(part -> "\t- Shelf %d holds the spare belts.\n".formatted(part))
                .collect(Collectors.joining());

        assertThat(placed("- The workshop in the cellar of the old school\n" + parts))
                .filteredOn(one -> one.contains("belts"))
                .hasSize(600)
                .allMatch(one -> one.startsWith("The workshop in the cellar of the old school | Shelf"));
    }

    @Test
    void fieldsBeforeTheTitleAndListsBelowABoldLineHaveTheirPlace() {
        assertThat(placed("---\nip_primary: 10.1.1.5\n---\n# otter\n")).containsExactly("otter | ip_primary: 10.1.1.5");
        assertThat(
                        placed(
                                "### Gäste\nAda, Bo\n\n---\n**TOP3 - Kauf eines Ofens:**\n- Es soll z.B. Helfer und Warte geben.\n\nDer Abend endet um 9 Uhr.\n"))
                .containsExactly(
                        "Gäste/TOP3 - Kauf eines Ofens | Gäste / TOP3 - Kauf eines Ofens: Es soll z.B. Helfer und Warte geben.",
                        "Gäste | Der Abend endet um 9 Uhr.");
    }

    @Test
    void theClockOfATaskAndTheIdsOfBlocksAreNoText() {
        String page = """
      - # TO%sO Paint the shed
        :LOGBOOK:
        CLOCK: [2026-03-04 Wed 09:00:00]
        :END:
      -
      - The paint is in the cellar. ((681b5cd1-444a-46a8-8b6f-2dd5e6ece3fd)) {{renderer :wordcount_}}
      """.formatted("D");

        assertThat(placed(page)).containsExactly(" | To do: Paint the shed", " | The paint is in the cellar.");
    }

    @Test
    void aBlockThatIsNamedWithinASentenceLeavesAMark() {
        assertThat(placed("- The shed is painted by ((681b5cd1-444a-46a8-8b6f-2dd5e6ece3fd)) every May.\n"))
                .containsExactly(" | The shed is painted by (another block) every May.");
    }

    @Test
    void theDayOfALogTellsWhenAndAQuestionThatNamesADayIsShownThatOne() throws IOException {
        Sayings said = read(
                "# Garden\n\n## 2024-03-05\n\n- The club discussed the compost heap.\n\n## 2024-03-12\n\n- Accepted the hedge plan\n\n## 2024-03-19\n\n- The club discussed the compost heap.\n");
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            for (ExtractedClaim claim : said.first().values())
                agent.memory.learn(Corpus.entry(claim, Standing.HELD)
                        .saidAt(mentions(said.places(claim.claim().id()))));

            assertThat(agent.ask("When was the hedge plan accepted?").heading()).contains("2024-03-12");
            assertThat(agent.ask("What did the club discuss on 2024-03-05?").heading())
                    .contains("2024-03-05");
        }
    }

    @Test
    void headingsWithinHeadingsKeepTheOuterOnes() {
        assertThat(
                        placed(
                                "- # Kettle server\n\t- ## Login\n\t\t- The port is 22.\n- Teapot server\n\t- ## Login\n\t\t- The port is 23.\n"))
                .contains("Kettle server/Login | The port is 22.", "Teapot server/Login | The port is 23.");
    }

    @Test
    void whatOnlyLooksLikeTheMarksOfAnOutlineStays() {
        String page =
                "**Old setup**\n\n* * *\n\n## New\n\nPut `{{query}}` into the prompt.\n\n- # of retries is 5.\n- Kettle\n- {{embed [[Pump]]}}\n\t- The pump needs oil.\n";

        assertThat(placed(page))
                .contains(
                        "New | Put `{{query}}` into the prompt.",
                        "New | # of retries is 5.",
                        "New | The pump needs oil.");
    }

    @Test
    void aRenamedHeadingIsNoNewEvidenceAndALaterDayIs() {
        String diary = "## 2026-03-01\n\nThe key hangs in the shed.\n\n## 2026-03-02\n\nThe key hangs in the shed.\n\n";
        Sayings before = read(diary);
        ExtractedClaim key = before.first().values().iterator().next();
        List<Mention> known = mentions(before.places(key.claim().id()));

        assertThat(read("# Diary\n\n" + diary).isSaidLater(key.claim(), known)).isFalse();
        assertThat(read(diary + "## 2026-03-20\n\nThe key hangs in the shed.\n").isSaidLater(key.claim(), known))
                .isTrue();
    }
}
