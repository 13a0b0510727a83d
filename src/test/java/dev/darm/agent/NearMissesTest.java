package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sentences with nearly all words of a question that are on another person, program, direction or time. */
class NearMissesTest {

    private static boolean isMixedUp(String question, String sentence) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("note.md", sentence);
            var found = (Found.Context) agent.memory.look(sentence);
            return new MixUps(question, found.candidates())
                    .has(found.candidates().getFirst());
        }
    }

    @Test
    void aRowWithoutAPriceDoesNotTellWhatAThingCosts() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "/prices/current/parts.csv",
                    "Quantity,Part,Shop\n1,Kestrel control board,Voltia\n4,Rubber foot,Gummix\n");
            agent.learn("bought.csv", "Quantity,Part,Price\n1,Heron fan,14\n2,Steel rod,3\n");

            assertThat(agent.ask("How much does the Kestrel control board cost?")
                            .text())
                    .isEmpty();
            assertThat(agent.ask("What is the price of the Heron fan?").text()).contains("Price: 14");
        }
    }

    @Test
    void aPlaceThatIsStillToBeFilledInIsNoAnswerButToAQuestionOnTemplates() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("Templates/Rehearsal.md", "The choir is conducted by {{name}}.\n");
            agent.learn("pages/trip.md", "- template:: trip\n\t- The hotel is in <% current page %>.\n");
            agent.learn("docs/templates/help.md", "The placeholder for the sender is {{author}}.\n");

            agent.learn(
                    "docs/templates/mail.md", "The welcome mail says \"Hello {{name}}\" and is sent every Monday.\n");
            agent.learn("pages/work.md", "- Redesign the mail template: header\n  - TODO Ask Ines for the logo\n");

            assertThat(agent.ask("When is the welcome mail sent?").text()).contains("Monday");
            assertThat(agent.ask("What are my open tasks?").text()).contains("Ask Ines");
            assertThat(agent.ask("Who conducts the choir?").text()).isEmpty();
            assertThat(agent.ask("Where is the hotel?").text()).isEmpty();
            assertThat(agent.ask("What is the placeholder for the sender?").text())
                    .contains("{{author}}");
        }
    }

    @Test
    void whoSaysTheQuestionOverAgainDoesNotAnswerIt() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("class.log", """
                [14:19] <tjark> good evening to all of you
                [14:20] <wiebke> there are two types of knot
                [14:21] <tjark> the rope is wet
                [14:22] <wiebke> we go on after the break
                """);

            assertThat(agent.ask("What are the two types of knot?").text()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        How long is the train from Farley to Elstow? | The train from Elstow to Farley takes 25 minutes. | true
        How long is the train from Elstow to Farley? | The train from Elstow to Farley takes 25 minutes. | false
        How far is it from Farley to Elstow?   | The road from Elstow to Farley is long.             | false
        Who keeps the key of the hall?         | A member asked who keeps the key of the hall now.   | true
        Who keeps the key of the hall?         | Ivo asked who keeps the key of the hall; Ada does.  | false
        Who asked about the key of the hall?   | Ivo asked who keeps the key of the hall.            | false
        Who keeps the key of the hall?         | Ivo asked who would keep the key, and Ada offered.  | false
        How long is the bus from Farley to Elstow? | The bus from Elstow to Farley takes an hour each way. | false
        What do I owe Ivo?                     | Ivo owes me 40 euros.                               | true
        Who owes me money?                     | I owe Ivo 40 euros.                                 | true
        What do I owe Ivo?                     | I owe Ivo 9 euros, and he owes me a beer.           | false
        Who owes me money?                     | Ivo owes me 40 euros.                               | false
        Who manages photos.larkfield.org?      | Otto manages www.larkfield.org.                     | true
        Who manages photos.larkfield.org?      | Otto manages all hosts of larkfield.org.            | false
        How much am I owed?                    | I am owed 400 euros by the council.                 | false
        Who has the drill?                     | Ivo has had the drill since the party last summer.  | false
        Where does Petra work?                 | Met Petra, a nurse at the hospital of Celle.        | false
        Which version of Linux do we run?      | Our Linux servers run on Ubuntu 22.04.              | false
        Where does Mila live?                  | Mila: My cousin lives in Porto.                     | true
        Where does Mila live?                  | Mila: My cousin lives in Porto, and so do I.        | false
        Where does Mila's cousin live?         | Mila: My cousin lives in Porto.                     | false
        Which version of Nextcloud do we run?  | Nextcloud runs on quartz and needs PHP 8.2.         | true
        Which version of Nextcloud do we run?  | Nextcloud 28 runs on quartz and needs PHP 8.2.      | false
        Which version of PHP do we run?        | Nextcloud runs on quartz and needs PHP 8.2.         | false
        Where does Petra work?                 | I had lunch with Petra at the harbour.              | true
        Where does Petra work?                 | I met Petra, who works at the harbour.              | false
        Who has the drill?                     | Mila had the drill last year.                       | true
        Who has the drill?                     | Mila had the drill last year, and still has it.     | false
        """)
    void theyAreToldFromAnswers(String question, String sentence, boolean mixedUp) throws IOException {
        assertThat(isMixedUp(question, sentence)).isEqualTo(mixedUp);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Car      | When does the pet insurance renew? | true
        Car      | When does the car insurance renew? | false
        Car      | When does the insurance renew?     | false
        Finances | When does the car insurance renew? | false
        """)
    void theThingOfANoteIsThatOfItsTitle(String title, String question, boolean mixedUp) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "note.md",
                    "# %s\n\nThe car is insured with Larkfield. The insurance renews on 2 March.".formatted(title));
            var found = ((Found.Context) agent.memory.look(question)).candidates();

            assertThat(found)
                    .filteredOn(one -> one.claim().text().contains("renews"))
                    .singleElement()
                    .matches(one -> new MixUps(question, found).has(one) == mixedUp);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        How many members do we have?   | We now have 40 members.               | Membership has grown to 65 members.       | true
        How many members do we have?   | We now have 40 members.               | Youth membership has grown to 12 members. | false
        How much is the rent?          | The rent is 840 euros a month, in advance. | The rent was raised to 895 euros.    | true
        How much is the rent?          | The rent is 840 euros a month, in advance. | The garage rent was raised to 95 euros. | false
        When are the meetings?         | The meetings take place on Mondays.   | Meetings move to Thursdays.               | true
        When are the meetings?         | The meetings take place on Mondays.   | If meetings move to Thursdays, Bo leaves. | false
        Who is the treasurer?          | The treasurer is currently Ada Brandt. | Bo Jansen was elected treasurer.         | true
        """)
    void laterMinutesThatTellOfAChangeGoBeforeTheWordsOfOlderOnes(
            String question, String older, String later, boolean changed) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("other.md", "The ladder hangs behind the door.\n\nBeans are sown in May.");
            agent.learn("minutes/2025-01-10.md", older);
            agent.learn("minutes/2025-06-12.md", later);

            Answer answer = agent.ask(question);

            assertThat(answer.text().equals(later) && answer.before().isPresent())
                    .isEqualTo(changed);
        }
    }
}
