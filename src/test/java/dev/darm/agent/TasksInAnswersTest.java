package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An open task does not pass for done, neither from the cache nor from a search. */
class TasksInAnswersTest {

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @BeforeAll
    static void learn() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("house.md", """
                # House

                - [ ] Repair the gutter of the barn
                - [x] Paint the fence of the yard
                - [ ] Renew the passport by 3 May 2026
                - [ ] Order the gravel for the drive
                - [ ] The water bill is paid

                Todo: migrate the billing database to Postgres
                """);
        agent.learn("diary.md", """
                We ordered the gravel for the drive on 4 March 2026.

                The gutter of the barn is made of zinc.

                The club had nothing to do with the fire of 2019.
                """);
        agent.learn("minutes.md", """
                # Minutes of 8 September 2026

                ACTION: Ruben to send the budget to the auditor.

                Action item: Mila to book the hall for the concert.

                Action item: Ada to insure the trailer (done).

                ## Action items

                - Nora to publish the yearly report by 1 October
                - Emil will cancel the lease of the van
                - The keys were returned to the landlord on 2 September.
                """);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource({
        "Did we repair the gutter of the barn?, Repair the gutter",
        "Is the gutter of the barn repaired yet?, Repair the gutter",
        "Is the water bill paid?, The water bill",
        "When was the passport renewed?, Renew the passport",
        "Has the billing database been migrated to Postgres?, migrate",
        "Did Ruben send the budget to the auditor?, Ruben to send",
        "Who booked the hall for the concert?, Mila to book",
        "When was the yearly report published?, Nora to publish",
        "Has Emil cancelled the lease of the van?, Emil will cancel"
    })
    void aTaskIsShownAsOneAndIsNoAnswer(String question, String task) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.abstained()).as(answer.text()).isTrue();
        assertThat(answer.reason()).isEqualTo(Extraction.ONLY_A_TASK);
        assertThat(answer.nearest().getFirst().text()).contains(task);
    }

    @ParameterizedTest
    @CsvSource({
        "Did we order the gravel for the drive?, 4 March",
        "Did we paint the fence of the yard?, Paint the fence",
        "Do I still have to paint the fence of the yard?, Done: Paint the fence",
        "When were the keys returned?, 2 September",
        "Did Ada insure the trailer?, (done)",
        "Was the fire of the club in 2019?, nothing to do",
        "When do I have to renew the passport?, 3 May",
        "Who will book the hall for the concert?, Mila"
    })
    void whatWasDoneAndQuestionsOnATaskAreAnswered(String question, String answer) throws IOException {
        assertThat(agent.ask(question).text()).contains(answer);
    }
}
