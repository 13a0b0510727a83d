package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions whose answer is the row that a cell of another table names. */
class ForeignKeyTest {

    private static final String PARTS = """
        partID,partName,supplierID,unitPrice,shelf_code
        1,Brass hinge,2,4.20,B7
        2,Oak dowel,1,0.15,A1
        3,Felt pad,3,0.40,B7
        4,Wing nut,NULL,0.10,A1
        5,Wood glue,1,6.80,A1
        6,Wood glue,2,5.90,B7
        7,Cam lock,9,1.10,A1
        """;

    private static final String SUPPLIERS = """
        supplierID,companyName,contactName,town,phone
        1,Holzkontor Nord,Imke Paulsen,Husum,04841 5501
        2,Ferreteria Sol,Nuria Vidal,Girona,972 550 102
        3,Tovaru Works,Aino Kivi,Turku,02 550 103
        """;

    private static final String SHELVES = """
        code,room,height
        A1,cellar,2 m
        B7,attic,1 m
        """;

    private static final String CLUB = """
        # Sailing club

        ## Boats

        | Boat | Length | Skipper | Berth |
        |---|---|---|---|
        | Tern | 7 m | Okke Feddersen | 12 |
        | Puffin | 9 m | Maren Thaysen | 14 |

        ## Skippers

        | Name | Phone | Licence |
        |---|---|---|
        | Okke Feddersen | 0461 7701 | coastal |
        | Maren Thaysen | 0461 7702 | offshore |

        ## Berths

        | No | Pier | Depth |
        |---|---|---|
        | 12 | north pier | 2.1 m |
        | 14 | south pier | 3.4 m |
        """;

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn("shop/parts.csv", PARTS);
        agent.learn("shop/suppliers.csv", SUPPLIERS);
        agent.learn("shop/shelves.csv", SHELVES);
        agent.learn("shop/payments.csv", "supplierID,paid,amount\n3,2026-03-02,80.00\n1,2026-03-09,12.50\n");
        agent.learn("bakery/suppliers.csv", "supplierID,companyName,town\n2,Mill Lane,Leeds\n9,Yeast Bros,York\n");
        agent.learn("club.md", CLUB);
        agent.learn("shop/notes.md", "The oak dowel was sent back to its supplier on 3 March.\n");
        agent.learn("desk/tickets.csv", "ticket_id,customer_id,subject\n7,2,late parcel\n8,1,torn box\n");
        agent.learn("desk/customer_orders.csv", "id,customer_id,city\n1,2,Leeds\n2,1,Lyon\n");
    }

    @AfterAll
    static void close() throws Exception {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        In which town is the supplier of the brass hinge? | Girona
        Which company supplies the oak dowel? | Holzkontor Nord
        Who supplies the brass hinge? | Ferreteria Sol
        Who is the supplier of the felt pad? | Tovaru Works
        Who is our contact at the supplier of part 1? | Nuria Vidal
        In which room is the shelf of the felt pad? | attic
        What is the phone of the skipper of Puffin? | 0461 7702
        Which parts does Tovaru Works supply? | Felt pad
        What does the part from Tovaru Works cost? | 0.40
        Which supplier sells the felt pad? | Tovaru Works
        What is the depth of the berth of Tern? | 2.1 m
        """)
    void theRowThatACellNamesAnswers(String question, String right) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).contains(right);
        assertThat(answer.path()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "In which town is the supplier of the wing nut?",
                "In which town is the supplier of the wood glue?",
                "In which town is the supplier of the cam lock?",
                "In which town was the former supplier of the brass hinge?",
                "Which company does not supply the oak dowel?",
                "What is the supplier ID of the brass hinge?",
                "What is the unit price of the brass hinge from its supplier?",
                "How many parts does Holzkontor Nord supply?",
                "Which is the cheapest part from Holzkontor Nord?",
                "Which parts does Mill Lane supply?",
                "In which city is the customer of ticket 7?",
                "When did the supplier of the felt pad supply it?",
                "Who is the skipper of Tern?"
            })
    void noKeyIsFollowedThatIsMissingOrInDoubtOrNotAskedAbout(String question) throws IOException {
        assertThat(agent.ask(question).path()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        When was the oak dowel sent back to the supplier? | 3 March
        Which skipper sails Tern? | Boat: Tern
        """)
    void aSentenceOrANameInTheRowItselfStaysTheAnswer(String question, String right) throws IOException {
        assertThat(agent.ask(question).text()).contains(right);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Which part lies on the same shelf as the felt pad? | Felt pad
        Which boat has a berth besides Tern? | Tern
        Which skipper has the same licence as Okke Feddersen? | Okke Feddersen
        """)
    void theRowThatIsNamedToAskForAnotherIsNoAnswer(String question, String named) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.abstained() ? "" : answer.text()).doesNotContain(named);
    }

    @Test
    void theWayBackGivesAllRowsThatHaveTheKey() throws IOException {
        Answer answer = agent.ask("Which parts does Holzkontor Nord supply?");

        assertThat(answer.nearest()).hasSize(1);
        assertThat(answer.text() + answer.nearest().getFirst().text()).contains("Oak dowel", "6.80");
    }

    @Test
    void aRowWithoutTheColumnThatIsAskedForOnlyComesNear() throws IOException {
        Answer answer = agent.ask("What is the email of the supplier of the brass hinge?");

        assertThat(answer.abstained()).isTrue();
        assertThat(answer.nearest()).anyMatch(near -> near.text().contains("Ferreteria Sol"));
    }
}
