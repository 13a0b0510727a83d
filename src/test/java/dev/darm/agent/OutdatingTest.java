package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of its finds {@code recall} marks as outdated. */
class OutdatingTest {

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("hut.txt", """
                [2026-01-04 18:07] Emil: The code of the hut is 5518.
                [2026-02-04 18:07] Emil: The code of the hut is 6629.
                [2026-03-04 18:07] Emil: The code of the hut is 7730.
                [2026-05-12 12:30] Emil: I cooked a lentil soup for the neighbours.
                [2026-06-02 12:30] Emil: I cooked a mushroom stew for the choir.
                [2026-06-03 12:30] Nora: Ruben is allergic to nuts.
                [2026-06-04 12:30] Nora: Ruben is allergic to penicillin.
                [2026-06-05 12:30] Nora: The north pump lifts 500 litres.
                [2026-06-06 12:30] Nora: The south pump lifts 700 litres.
                [2026-06-07 12:30] Nora: The rent is 400 euros.
                [2062-06-08 12:30] Nora: The rent is 900 euros.
                """);
        agent.learn("people.txt", "Ada lives in Celle.\n\nAda likes tea.\n");
        agent.learn("news.txt", "Ada moved from Celle to Gotha.\n");
        agent.learn(
                "plans.txt", "The summer party is on Friday 12 June.\n\nThe summer party moved to Saturday 20 June.\n");
        agent.learn("acme.md", "---\ntitle: Invoice Acme\ndate: 2026-03-01\n---\nThe total is 120 euros.\n");
        agent.learn("bolt.md", "---\ntitle: Invoice Bolt\ndate: 2026-04-01\n---\nThe total is 340 euros.\n");
        agent.learn("q2.md", "---\ndate: 2026-02-01\n---\nThe well of station Q200 in the valley gives 300 litres.\n");
        agent.learn("q3.md", "---\ndate: 2026-01-01\n---\nThe well of station Q300 in the valley gives 400 litres.\n");
        for (String held : List.of("April 3, 2017|Ben Ott", "May 6, 2024|Eva Lund")) {
            String[] parts = held.split("\\|");
            agent.learn(
                    parts[1] + ".md",
                    "# Minutes of the meeting on %s\n\n| Name | Town | Position |\n|-|-|-|\n| %s | Emden | Treasurer |\n"
                            .formatted(parts[0], parts[1]));
        }
        agent.learn("town.txt", "The pool opens at 6.\n");
        agent.learn("pool.txt", "The pool opens at 8.\n");
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    /** Each as "old → new". */
    private static List<String> marks(String text) throws IOException {
        Found.Context found = (Found.Context) agent.memory.look(text);
        List<Find> finds = Outdating.marked(Find.of(text, found, 10), text, found, LocalDate.of(2026, 7, 1));
        assertThat(finds).hasSizeGreaterThan(1);
        return finds.stream()
                .flatMap(find -> find.outdatedBy().stream()
                        .map(newer -> find.claim().claim().text() + " → "
                                + newer.claim().text()))
                .toList();
    }

    @Test
    void laterMinutesTellWhoHasAnOfficeNow() throws IOException {
        assertThat(marks("Who is the treasurer?")).singleElement().asString().matches(".*Ben Ott.*→.*Eva Lund.*");
    }

    @Test
    void eachOlderValueNamesTheNewest() throws IOException {
        assertThat(marks("code of the hut")).hasSize(2).allMatch(mark -> mark.matches(".*(5518|6629).* → .*7730.*"));
    }

    @Test
    void aChangeOutdatesWithoutADateAndBehindTheBestFind() throws IOException {
        assertThat(marks("Ada tea")).containsExactly("Ada lives in Celle. → Ada moved from Celle to Gotha.");
        assertThat(marks("When is the summer party?"))
                .contains("The summer party is on Friday 12 June. → The summer party moved to Saturday 20 June.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cooked",
                "allergic",
                "pump",
                "total of invoice Acme",
                "total of invoice Bolt",
                "invoices",
                "pool",
                "well of station Q300"
            })
    void whatIsTrueSideBySideOrHasNoOrderIsNotMarked(String text) throws IOException {
        assertThat(marks(text)).allMatch(mark -> mark.contains("hut"));
    }

    @Test
    void aDateThatIsStillToComeOutdatesNothing() throws IOException {
        assertThat(marks("rent")).noneMatch(mark -> mark.matches(".*400.* → .*"));
    }

    @Test
    void aClaimIsFoundOutdatedByItsOwnWordsWithoutItsValue() throws IOException {
        agent.learn("2026-01-05.md", "Yarro runs on Windows 11.\n\nQuenda supports Debian 11.\n");
        agent.learn("2026-02-05.md", "Yarro runs on Debian 12.\n\nQuenda supports Fedora 40.\n");

        assertThat(marks(Outdating.withoutValue("Yarro runs on Windows 11.")))
                .contains("Yarro runs on Windows 11. → Yarro runs on Debian 12.");
        assertThat(marks(Outdating.withoutValue("Quenda supports Debian 11.")))
                .noneMatch(mark -> mark.startsWith("Quenda"));
    }
}
