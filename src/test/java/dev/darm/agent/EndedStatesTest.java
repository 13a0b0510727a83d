package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers on what somebody no longer does, also where the cache has the old one. */
class EndedStatesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Where does Mila live?    | Mila lives in Celle.              | Mila moved from Celle to Gotha.
            What does Mila drink?    | Mila drinks coffee every morning. | Mila stopped drinking coffee.
            What does Mila love?     | Mila loves green olives.          | Mila hates green olives.
            Which proxy do we use?   | The proxy is Lark.                | We replaced Lark with Wren as the proxy.
            Who owns the cold store? | Mila owns the cold store.         | Tom took over the cold store from Mila.
            Where does Mila live?    | Mila lives in a flat in Oslo.     | Mila lives in Bergen.
            Which Python does Egret support? | Egret only supports Python 3.11. | Egret only supports Python 3.12.
            What is the timeout?     | The timeout is 10 seconds.        | The timeout is 30 seconds, which also applies to retries.
            Who owns the cold store? | Mila owns the cold store.         | Tom owns the cold store.
            When does choir take place? | Choir takes place on Tuesdays. | Choir takes place on Fridays.
            """)
    void whatEndedAStateIsTheAnswer(String question, String before, String now) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("march.md", "# 2025-03-02\n\n" + before + "\n\nJonas repairs accordions.");
            assertThat(agent.ask(question).text()).endsWith(before);

            agent.learn("june.md", "# 2025-06-09\n\n" + now);
            Answer answer = agent.ask(question);

            assertThat(answer.text()).endsWith(now);
            assertThat(answer.before()).map(Answer.Near::text).hasValue(before);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much does Pia owe Rolf?        | Pia owes Rolf 20 euros.            | Rolf owes Pia 35 euros.
            When does Lotte take her pills?    | Lotte takes her pills at 8:00.     | Lotte takes her pills at 20:00 too.
            Which port is open on the router?  | Port 25 is open on the router.     | Port 993 is also open on the router.
            Which Python does Egret support?   | Egret supports Python 3.11.        | Egret supports Python 3.12.
            Where does Runa work?              | Runa works at Kolm.                | Runa works at night.
            Where does Ivar live?              | Ivar lives in Bergen.              | Ivar lives in a small flat.
            What is ticket 12 blocked by?      | Ticket 12 is blocked by ticket 30. | Ticket 12 is blocked by ticket 31.
            """)
    void whatIsTrueBesideAStateDoesNotEndIt(String question, String before, String now) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("march.md", "# 2025-03-02\n\n" + before + "\n\nJonas repairs accordions.");
            agent.learn("june.md", "# 2025-06-09\n\n" + now);

            Answer answer = agent.ask(question);

            assertThat(answer.before()).isEmpty();
            assertThat(answer.toString()).contains(before);
        }
    }
}
