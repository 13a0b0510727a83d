package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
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

    @Test
    void aColumnMayBeCalledTotal() throws IOException {
        try (AgentWithNotes club = new AgentWithNotes(Optional.empty())) {
            club.learn("choirs.csv", "choir,men,women,total\nOrrby,9,30,39\nLindow,12,14,26\nGotha,20,21,41\n");

            assertThat(club.ask("Which choir has the lowest total?").text()).contains("Lindow");
        }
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Which is heavier, the drill or the hand saw?            | Drill    | Hand saw
        Which of the two is cheaper, the lathe or the band saw? | Lathe    | Band saw
        Which tool costs more: the drill or the lathe?          | Lathe    | Drill
        Which village had fewer floods, Gotha or Lindow?        | Lindow   | Gotha
        Is the drill heavier than the lathe?                    | Lathe    | Drill
        Does Lindow have a larger population than Orrby?        | Lindow   | Orrby
        Does the vice weigh less than the drill?                | Drill    | Vice
        """)
    void ofTwoRowsTheWinnerAnswersWithTheOtherBesideIt(String question, String winner, String loser)
            throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.reason()).startsWith("of the two rows, this has");
        assertThat(answer.text()).contains(winner);
        assertThat(answer.nearest()).singleElement().asString().contains(loser);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Item,Price/Laptop sleeve,20/Monitor,200       | Is the laptop cheaper than the monitor?
        Item,Price/Vitamin D,9/Zinc,7                 | Which is cheaper, vitamin A or zinc?
        Item,Price/Kite 8,-/Kite 8 Pro,999/Gull,799   | Which is cheaper, the Kite 8 or the Gull?
        """)
    void noRowStandsInForOneWithAShorterName(String rows, String question) throws IOException {
        try (AgentWithNotes shop = new AgentWithNotes(Optional.empty())) {
            shop.learn("items.csv", rows.replace('/', '\n'));

            assertThat(shop.ask(question).reason()).doesNotContain("of the two rows");
        }
    }

    @Test
    void twoRowsMayHaveTheSame() throws IOException {
        assertThat(agent.ask("Did Orrby have more floods than Celle?").reason()).contains("both have the same");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Which is heavier, the saw or the drill?",
                "Which is cheaper, the vice or the drill?",
                "Which is heavier, the drill or the anvil?",
                "Is the drill heavier than 2 kg?",
                "Which is older, the drill or the lathe?",
                "Which has the higher yield, wind or diesel?",
                "Which is heavier, the drill or the lathe or the band saw?",
                "Is the drill not heavier than the lathe?"
            })
    void twoThingsThatAreNotOneRowEachWithTheNumberAreNotCompared(String question) throws IOException {
        assertThat(agent.ask(question).reason()).doesNotContain("of the two rows", COMPARED);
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

    /** The first column has the rows of a table in CSV, with a stroke between them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Service,Price per month/Films,13.99/Backup,7.50/Music,9.99 | Which service is the cheapest?       | Backup
        Dish,Price,Vegan/Sausage,4,No/Soup,6,Yes/Curry,9,Yes       | What is the cheapest vegan dish?     | Soup
        Name,Tool ID,Weight/Awl,90,50 g/Anvil,12,40 kg             | What is the heaviest tool?           | Anvil
        Lake,Depth/Orm,263.1±1.7/Vik,85                            | Which lake is the deepest?           | Orm
        Room,Area/310,12/101,45                                    | What is the largest room?            | 101
        Title,Pages/Dune: Messiah,900/Emma,474/Ulysses,730         | Which title has the most pages?      | Dune
        Plan,Price,Features/Basic,5,Some/Gold,20,All               | Which plan is the most expensive?    | Gold
        Post,Cost/Rent,700/Food,300/Monthly total,1000             | What costs the most?                 | Rent
        Server,Response time/basalt,15 ms/quartz,2 s               | Which server has the fastest response time? |
        Name,Birth year/Ada,1950/Bo,1990                           | Who is the oldest by birth year?     |
        Customer,Order/Ada,1001/Bo,1002                            | Which customer has the most orders?  |
        Town,Area code/Celle,5141/Gotha,3621                       | What is the largest town?            |
        Part,Unit price,Total price/Gear,36,72/Rod,5,/Nut,2,       | Which part is the most expensive?    |
        Trip,Price,Currency/Kyoto,9000,JPY/Rome,900,EUR            | Which trip is the most expensive?    |
        Player,Goals/Ada,3/Bo,2/Bo,1/Bo,1                          | Which player has the most goals?     |
        Post,Amount/Rent,-900/Tea,-4.50                            | Which post has the largest amount?   |
        Car,Colour,Price/Polo,dark red,4/Fiat,red,5/Saab,red,9     | What is the cheapest red car?        |
        """)
    void aColumnOrRowThatOnlyLooksRightDoesNotDecide(String table, String question, @Nullable String winner)
            throws IOException {
        try (AgentWithNotes shop = new AgentWithNotes(Optional.empty())) {
            shop.learn("list.csv", table.replace('/', '\n') + "\n");

            Answer answer = shop.ask(question);

            assertThat(answer.reason().startsWith(COMPARED)).isEqualTo(winner != null);
            if (winner != null) assertThat(answer.text()).contains(winner);
        }
    }

    @Test
    void aSecondTableOfTheDocumentLeavesNoWinnerAndNoRowAtRandom() throws IOException {
        try (AgentWithNotes shop = new AgentWithNotes(Optional.empty())) {
            shop.learn("shop.md", """
                    # Laptops

                    | Model | Price |
                    |---|---|
                    | Heron | 900 |
                    | Wren | 600 |

                    ## Chargers

                    | Model | Price |
                    |---|---|
                    | Spark | 30 |
                    """);

            assertThat(shop.ask("Which laptop has the lowest price?").abstained())
                    .isTrue();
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
        Answer named = agent.ask("What backup does /scratch have?");
        assertThat(named.text() + named.nearest()).contains("/scratch");
    }
}
