package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions that pick a row of a table by one of its columns. */
class SuperlativeTest {

    private static final String COMPARED = "of the rows that memory has";

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("villages.csv", """
                village,id,population,floods
                Orrby,41,409,0
                Lindow,22,4681,9
                Gotha,12,20612,11
                Celle,48,27862,0
                Total,0,53564,20
                """);
        agent.learn("tools.md", """
                # Tools

                | Name | Price | Weight | Type |
                |---|---|---|---|
                | Band saw | €1,200 | 45 kg | saw |
                | Hand saw | €25 | 600 g | saw |
                | Drill | €89.50 | 1.8 kg | drill |
                | Lathe | €950 | 120 kg | machine |
                | Vice | - | 9 kg | clamp |
                """);
        agent.learn("power.csv", """
                year,source,net_yield
                2011-01-01,Wind,1179
                2012-01-01,Wind,1494
                2011-01-01,Solar panels,521
                2012-01-01,Solar panels,434
                2012-01-01,Diesel,3737
                """);
        agent.learn("storage.md", """
                # Storage

                | File system | Quota | Backup | Purge |
                |---|---|---|---|
                | /home | 50 GB | Yes | No |
                | /scratch | 10 TB | No | Yes |
                | /project | 900 GB | Yes | No |
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Which village had the most floods?                   | Gotha
        Which village has the largest population?            | Celle
        What is the smallest village by population?          | Orrby
        What is the cheapest tool?                           | Hand saw
        Which tool is the most expensive?                    | Band saw
        Which tool weighs the most?                          | Lathe
        What is the lightest tool?                           | Hand saw
        What is the heaviest saw?                            | Band saw
        Which source had the highest net yield in 2011?      | Wind
        In which year did solar panels have the lowest yield? | 2012
        Which file system has the biggest quota?             | /scratch
        """)
    void theRowWithTheHighestOrLowestNumberAnswers(String question, String row) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).contains(row);
        assertThat(answer.reason()).startsWith(COMPARED);
    }

    @Test
    void rowsThatAreEqualAreAllShown() throws IOException {
        Answer answer = agent.ask("Which village had the fewest floods?");

        assertThat(answer.text()).contains("Orrby");
        assertThat(answer.nearest()).singleElement().asString().contains("Celle");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Which village had the second most floods?",
                "Which village had the most floods per head?",
                "Which village in Saxony had the most floods?",
                "Which village had at least 9 floods?",
                "What is the cheapest bicycle?",
                "What is the oldest tool?"
            })
    void whatTheTableDoesNotTellIsNotCompared(String question) throws IOException {
        assertThat(agent.ask(question).reason()).doesNotContain(COMPARED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        12 euros    | free
        12 euros    | 15 dollars
        12 euros    | 10 to 20 euros
        1.200 euros | 950 euros
        1,250 euros | 9,50 euros
        """)
    void cellsThatCannotBeComparedGiveNoWinner(String one, String other) throws IOException {
        try (AgentWithNotes shop = new AgentWithNotes(Optional.empty())) {
            shop.learn("tickets.md", """
                    | Ticket | Price |
                    |---|---|
                    | Adult | %s |
                    | Child | %s |
                    | Family | 30 euros |
                    """.formatted(one, other));

            assertThat(shop.ask("What is the cheapest ticket?").reason()).doesNotContain(COMPARED);
        }
    }

    @Test
    void allRowsOfALongTableCountButNotThoseOfTwoDocuments() throws IOException {
        try (AgentWithNotes yard = new AgentWithNotes(Optional.empty())) {
            yard.learn(
                    "crates.csv",
                    IntStream.range(0, 700)
                            .mapToObj(at -> "C%d,%d\n".formatted(at, (at * 37 + 5) % 700))
                            .collect(Collectors.joining("", "crate,apples\n", "")));

            assertThat(yard.ask("Which crate has the most apples?").text()).endsWith("apples: 699");
            assertThat(yard.ask("Which crate has the fewest apples?").text()).endsWith("apples: 0");

            yard.learn("crates-of-last-year.csv", "crate,apples\nD1,3\nD2,4\n");
            assertThat(yard.ask("Which crate has the most apples?").reason()).doesNotContain(COMPARED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Which file system gets purged?", "Which file system has no backup?"})
    void aRowThatSaysTheOppositeIsNeitherGivenNorShown(String question) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text() + answer.nearest()).contains("/scratch").doesNotContain("/home", "/project");
    }

    @Test
    void aQuestionOnOneRowGetsItsNo() throws IOException {
        assertThat(agent.ask("Is /home purged?").text()).contains("/home");
    }
}
