package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions for the open tasks, and for what is on a day, get a list. */
class AgendaTest {

    private static final LocalDate SATURDAY = LocalDate.of(2027, 1, 2);

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("house.md", """
                # House

                - [ ] Repair the gutter of the barn
                - [x] Paint the fence of the yard
                - [ ] Renew the passport by 5 January 2027

                The cleaner comes on Wednesdays. The pool is open each day but not on Tuesdays. Black Friday is a big sale.

                Ivo's birthday is on 7 January. The choir meets on the first Tuesday of a month.
                """);
        agent.learn("2026-12-31.md", """
                The roofer comes on Tuesday at 8:15. I was at the tip on Monday.

                Mila is in Celle from 6 January to 8 January.
                """);
        agent.learn("2025-12-30.md", "The sweep comes on Tuesday. The fair opens on 5 January.\n");
        agent.learn("templates/day.md", "# {{date}}\n\n- [ ] Drink two litres of water\n");
        agent.learn("pages/journey.md", "- Journey\n  template:: journey\n  - TODO Cancel the newspaper\n");
        agent.learn("calendar.md", """
                | Event | Date | Time | Repeats |
                |---|---|---|---|
                | Dentist | Tuesday, 5 January 2027 | 14:00 to 14:30 | |
                | Dentist | Tuesday, 9 June 2026 | 10:00 to 10:30 | |
                | Yoga | first on Tuesday, 1 September 2026 | 18:00 | every week on Tuesday, but not on 5 January 2027 |
                | Bins | first on Tuesday, 22 December 2026 | 06:00 | every 2 weeks on Tuesday |
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    private static List<String> items(Answer answer) {
        return Stream.concat(Stream.of(answer.text()), answer.nearest().stream().map(Answer.Near::text))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    @Test
    void theOpenTasksAreAllListedEachTime() throws IOException {
        for (int time = 0; time < 2; time++) {
            Answer answer = agent.ask("What do I still have to do?");

            assertThat(items(answer))
                    .containsExactly(
                            "House: To do: Repair the gutter of the barn",
                            "House: To do: Renew the passport by 5 January 2027");
            assertThat(answer.reason()).isEqualTo("memory has 2 open tasks");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5 January 2027  | Bins/roofer/Dentist/passport
        6 January 2027  | Celle/cleaner
        7 January 2027  | Celle/birthday
        12 January 2027 | Yoga
        """)
    void aDayHasWhatNamesItAndWhatRepeatsOnItInTheOrderOfTheirTimes(String day, String expected) throws IOException {
        List<String> items = items(agent.ask("What is on " + day + "?"));

        List<String> words = List.of(expected.split("/"));
        assertThat(items).hasSameSizeAs(words);
        IntStream.range(0, words.size()).forEach(at -> assertThat(items.get(at)).contains(words.get(at)));
    }

    @Test
    void whatALaterNoteTicksMovesOrCallsOffIsLeftOut() throws IOException {
        try (AgentWithNotes diary = new AgentWithNotes(Optional.empty())) {
            diary.learn("2026-12-01.md", """
                    The inspection is on 5 January 2027. The party is on 6 January 2027.

                    - [ ] Renew the car insurance
                    - [ ] Water the lemon tree

                    ## To do

                    - [x] Book the flight to Rome. Pay the airline by card.
                    """);
            diary.learn("2026-11-30.md", "- [x] Water the lemon tree\n");
            diary.learn("2026-12-20.md", """
                    The inspection was moved to 12 January 2027. The party is cancelled.

                    - [x] Renew the car insurance
                    """);

            assertThat(items(diary.ask("What is left to do?")))
                    .singleElement()
                    .asString()
                    .contains("lemon");
            assertThat(items(diary.ask("What is on 5 January 2027?"))).isEmpty();
            assertThat(items(diary.ask("What is on 6 January 2027?"))).isEmpty();
            assertThat(items(diary.ask("What is on 12 January 2027?"))).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "When is the dentist?, 2098",
        "When is my next dentist appointment?, 2098",
        "When is the dentist in Celle?, 2099",
        "When was the dentist in Orrby?, 2001"
    })
    void ofEventsOfOneNameTheNextIsMeant(String question, String year) throws IOException {
        try (AgentWithNotes diary = new AgentWithNotes(Optional.empty())) {
            diary.learn("calendar.md", """
                    | Event | Date | Location |
                    |---|---|---|
                    | Dentist | Tuesday, 9 January 2001 | Orrby |
                    | Dentist | Monday, 5 January 2099 | Celle |
                    | Dentist | Monday, 6 January 2098 | Gotha |
                    | Haircut | Friday, 10 January 2098 | Gotha |
                    """);

            assertThat(diary.ask(question).text()).contains(year);
        }
    }

    @Test
    void theCacheKeepsNoEventForTomorrowAnotherMayBeTheNext() throws IOException {
        try (AgentWithNotes diary = new AgentWithNotes(Optional.empty())) {
            diary.learn("calendar.md", """
                    | Event | Date | Location |
                    |---|---|---|
                    | Dentist | Monday, 5 January 2099 | Celle |
                    | Dentist | Monday, 6 January 2098 | Gotha |
                    """);
            Answer first = diary.ask("When is the dentist?");

            assertThat(first.text()).contains("2098");
            assertThat(diary.ask("When is the dentist?").tier()).isEqualTo(first.tier());
        }
    }

    @Test
    void aTaskOfOrgWithNotesIsOneAndItsDeadlineItsOwn() throws IOException {
        try (AgentWithNotes org = new AgentWithNotes(Optional.empty())) {
            org.learn("flat.org", """
                    * TODO Renew the lease
                    DEADLINE: <2027-02-09 Tue>
                    Is the form in the drawer?
                    * TODO Plan the move
                    ** TODO Hire a van
                    """);

            assertThat(items(org.ask("What is left to do?"))).hasSize(3);
            assertThat(items(org.ask("What is on 9 February 2027?")))
                    .singleElement()
                    .asString()
                    .contains("lease");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"#+TODO: PLAN | DROPPED", "#+seq_todo: PLAN(p!) DROPPED(d@/!)"})
    void aFileOfOrgSaysWhichOfItsTasksAreOpenAndAnArchivedOneIsNot(String declared) throws IOException {
        try (AgentWithNotes org = new AgentWithNotes(Optional.empty())) {
            org.learn("porch.org", declared + """

                    * PLAN [#A] Glaze the porch
                    SCHEDULED: <2027-02-09 Tue>
                    * DROPPED Hire the crane
                    SCHEDULED: <2027-02-09 Tue>
                    * WAITING Paint the gate
                    * Old plans :house:ARCHIVE:
                    ** TODO Dig a pond
                    """);

            assertThat(items(org.ask("What is left to do?")))
                    .hasSize(2)
                    .anyMatch(item -> item.contains("Glaze the porch"))
                    .anyMatch(item -> item.contains("Paint the gate"));
            assertThat(items(org.ask("What is on 9 February 2027?")))
                    .singleElement()
                    .asString()
                    .contains("porch");
        }
    }

    @Test
    void aTickOrAChangeUnderAnotherHeadingIsOfAnotherThingAndAnArchiveHasNone() throws IOException {
        try (AgentWithNotes diary = new AgentWithNotes(Optional.empty())) {
            diary.learn("2027-02-01.md", "## Car\n\n- [ ] Pay the invoice\n\n## Archive\n\n- [ ] Mend the gate\n");
            diary.learn("2027-02-03.md", "## Roof\n\n- [x] Pay the invoice\n");

            diary.learn("2027-02-04.md", "# Club\n\nThe meeting is on 9 February 2027.\n");
            diary.learn("2027-02-05.md", "# Choir\n\nThe meeting was cancelled.\n");

            assertThat(items(diary.ask("What is left to do?")))
                    .singleElement()
                    .asString()
                    .contains("Car");
            assertThat(items(diary.ask("What is on 9 February 2027?"))).hasSize(1);
        }
    }

    @Test
    void aDayWithNothingSaysSo() throws IOException {
        Answer answer = agent.ask("What is on 4 January 2027?");

        assertThat(answer.abstained()).isTrue();
        assertThat(answer.reason()).startsWith("Memory has nothing for Monday, 4 January 2027.");
    }

    @Test
    void aLongListIsCutAndSaysSoAndASourceNarrowsIt() throws IOException {
        try (AgentWithNotes busy = new AgentWithNotes(Optional.empty())) {
            busy.learn(
                    "shed.md",
                    IntStream.range(0, 80)
                            .mapToObj("- [ ] Oil hinge %d of the shed\n"::formatted)
                            .collect(Collectors.joining()));
            busy.learn("yard.md", "- [ ] Sweep the whole yard\n");

            Answer all = busy.ask("What are my open tasks?");
            Answer few = busy.ask(
                    "What are my open tasks?",
                    MemoryFilter.of(Optional.of(new SourceScope("yard.md")), Optional.empty()));

            assertThat(items(all)).hasSize(Listing.MOST_SHOWN);
            assertThat(all.reason()).startsWith("memory has 81 open tasks; these are the first 50");
            assertThat(items(few)).singleElement().asString().contains("Sweep");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        what's left to do                    | What is left to do?
        What is on my to-do list?            | What is left to do?
        Show me all open tasks               | What is left to do?
        What's on Tuesday?                   | What is on 2027-01-05?
        What do I have on on Saturday?       | What is on 2027-01-02?
        What is planned for next Saturday?   | What is on 2027-01-09?
        What do I have to do today?          | What is on 2027-01-02?
        Hi, do we have any plans tomorrow?   | What is on 2027-01-03?
        What is on my calendar for March 4?  | What is on 2027-03-04?
        What is on the 1st of January?       | What is on 2028-01-01?
        What is on next week?                | What is on 2027-01-04 to 2027-01-10?
        What are we doing this weekend?      | What is on 2027-01-02 to 2027-01-03?
        """)
    void aListIsAskedForInManyWords(String question, String plain) {
        assertThat(AgendaQuery.of(question, SATURDAY).map(AgendaQuery::question))
                .contains(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What do I have to do to renew a passport?",
                "What is today?",
                "What is on the shelf?",
                "What is on the menu on Tuesday?",
                "What is a task?",
                "What are action items?",
                "What is open on Sunday?",
                "What happened to the roof on 5 January?",
                "What is on 31 February?"
            })
    void otherQuestionsAreForNone(String question) {
        assertThat(AgendaQuery.of(question, SATURDAY)).isEmpty();
    }

    @Test
    void aDayOfTheWeekWithoutADateComesBehindWhatHasTheDate() throws IOException {
        AgentWithNotes club = new AgentWithNotes(Optional.empty());
        try {
            club.learn("regatta.md", "On Saturday, the boats are weighed at 9:00. The supper is on 16 January 2027.");

            assertThat(items(club.ask("What is on 16 January 2027?")).getFirst())
                    .contains("supper");
        } finally {
            club.close();
        }
    }
}
