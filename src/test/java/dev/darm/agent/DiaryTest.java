package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.AgendaQuery;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A question on what was done on a day gets all that the notes have of it. */
class DiaryTest {

    private static final LocalDate TUESDAY = LocalDate.of(2027, 1, 5);

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("daily/2025-11-03.md", """
                I sharpened the scythe. Then I oiled the hinges of the gate.

                The roofer comes on Friday. Yesterday I sowed the beans.

                - [x] Return the books to the library
                - [ ] Repair the gutter of the barn
                """);
        agent.learn(
                "daily/2025-11-03 Workshop.md",
                "I replaced the brake pads of the cargo bike.\n\nBooked the ferry for 5 November 2025.\n\nTomorrow I will paint the fence.\n");
        agent.learn("daily/2025-11-04-Garden work.md", "I repotted the fig tree.\n");
        agent.learn(
                "log.md",
                "# Log\n\n## 5 November 2025\n\nThe boiler was descaled.\n\n## 6 November 2025\n\nWe stacked the firewood.\n");
        agent.learn(
                "car.md", "# Car\n\nI changed the tyres on 4 November 2025. The permit expires on 5 November 2025.\n");
        agent.learn("talk.txt", """
                [04.11.25, 09:15:02] Ivo: I mended the trailer.
                [04.11.25, 09:16:40] Mila: Good, I need it for the hay.
                [04.11.25, 09:17:11] Ivo: It stands behind the barn.
                [24.11.25, 18:02:55] Mila: The hay is in the loft.
                """);
        agent.learn(
                "boat.md",
                "# Boat log\n\n## Fri 7 Nov 25\n\nPainted the canoe green.\n\n## Mon 7 Nov 25\n\nSanded the hull of the canoe.\n");
        agent.learn("history.md", "# Lindow\n\nThe flood of May 1987 destroyed the old mill.\n");
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 November 2025 | beans
        3 November 2025 | brake pads/ferry/scythe/hinges/books
        4 November 2025 | tyres/fig tree
        5 November 2025 | boiler
        7 November 2025 | Painted
        """)
    void aDayHasItsNotesAndWhatOthersTellOfItButNoPlansTasksOrChats(String day, String expected) throws IOException {
        Answer answer = agent.ask("What did I do on " + day + "?");

        List<String> items = Stream.concat(
                        Stream.of(answer.text()), answer.nearest().stream().map(Answer.Near::text))
                .toList();
        List<String> words = List.of(expected.split("/"));
        assertThat(items).hasSameSizeAs(words);
        IntStream.range(0, words.size()).forEach(at -> assertThat(items.get(at)).contains(words.get(at)));
        assertThat(answer.reason()).contains(day);
    }

    @Test
    void aDayWithoutNotesIsSearchedForAsAnyQuestionIs() throws IOException {
        Answer answer = agent.ask("What happened on 9 December 2025?");

        assertThat(answer.abstained()).isTrue();
        assertThat(agent.narrow).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        What did I do yesterday?                | 2027-01-04
        what did we work on on Friday           | 2027-01-01
        What did I do on Tuesday?               | 2026-12-29
        What have I done today?                 | 2027-01-05
        What happened three days ago?           | 2027-01-02
        What did I do on March 4?               | 2026-03-04
        What did I do on the 5th of January?    | 2027-01-05
        Show me my notes from 2026-11-03        | 2026-11-03
        What did I get done last week?          | 2026-12-28 to 2027-01-03
        What have we done this week?            | 2027-01-04 to 2027-01-05
        What did we do last weekend?            | 2027-01-02 to 2027-01-03
        """)
    void theDaysLieBehind(String question, String days) {
        assertThat(AgendaQuery.of(question, TUESDAY).map(AgendaQuery::question))
                .contains("What happened on " + days + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What did Mila do yesterday?",
                "What did I do with the key yesterday?",
                "What did we do on the roof?",
                "What happened in May 1987?"
            })
    void otherQuestionsAreForNoList(String question) {
        assertThat(AgendaQuery.of(question, TUESDAY)).isEmpty();
    }
}
