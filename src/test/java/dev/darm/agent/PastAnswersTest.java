package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.PointInTime;
import dev.darm.memory.recall.RecallMessage;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions for a time of the past. Everything here was learned on 2026-01-01. */
class PastAnswersTest {

    private static final String CODE = "What is the code of the hut?";

    @SuppressWarnings("NullAway.Init")
    private AgentWithNotes agent;

    @BeforeEach
    void start() throws IOException {
        agent = new AgentWithNotes(Optional.empty());
        agent.learn("other.md", "The ladder hangs behind the door.\n\nBeans are sown in May.");
    }

    @AfterEach
    void stop() throws IOException {
        agent.close();
    }

    private static Instant noon(String day) {
        return Instant.parse(day + "T12:00:00Z");
    }

    private String answer(PointInTime.Kind kind, String day) throws IOException {
        PointInTime then = new PointInTime(kind, noon(day), ZoneOffset.UTC);
        return agent.ask(
                        CODE,
                        new MemoryFilter(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(then),
                                Optional.empty()))
                .text();
    }

    private String asOf(String day) throws IOException {
        return answer(PointInTime.Kind.AS_OF, day);
    }

    @Test
    void datedNotesCountFromTheirDayOnWheneverTheyWereFed() throws IOException {
        agent.learn("2024-03-01.md", "The code of the hut is 5518.");
        agent.learn("2025-03-01.md", "The code of the hut is 7730.");

        assertThat(asOf("2024-02-29")).isEmpty();
        assertThat(asOf("2024-03-01")).contains("5518");
        assertThat(asOf("2025-02-28")).contains("5518");
        assertThat(asOf("2025-03-01")).contains("7730");
        assertThat(answer(PointInTime.Kind.KNOWN_AT, "2025-06-01")).isEmpty();
        assertThat(answer(PointInTime.Kind.KNOWN_AT, "2026-01-01")).contains("7730");
    }

    @Test
    void aNoteFromTheFutureOutdatesNothingAndIsShownBesideTheAnswer() throws IOException {
        agent.learn("2024-03-01.md", "The code of the hut is 5518.");
        agent.learn("2025-03-01.md", "The code of the hut is 7730.");
        agent.learn("2095-03-01.md", "The code of the hut is 1144.");

        Answer answer = agent.ask(CODE);

        assertThat(answer.text()).contains("7730");
        assertThat(answer.otherwise().toString()).contains("1144");
    }

    @Test
    void whatWasWithdrawnAnswersForItsTimeAndNeverForNow() throws IOException {
        LongTermEntry old =
                agent.learn("hut.md", "The code of the hut is 5518.").getFirst();
        agent.memory.learn(old.withStanding(Standing.WITHDRAWN).turnedAt(noon("2026-05-01")));

        assertThat(asOf("2025-12-31")).isEmpty();
        assertThat(asOf("2026-04-30")).contains("5518");
        assertThat(asOf("2026-05-01")).isEmpty();
        assertThat(agent.ask(CODE).text()).isEmpty();
        assertThat(((Found.Context) agent.memory.look("5518")).candidates()).isEmpty();
    }

    @Test
    void aValueThatLostToALaterOneWasRightBeforeIt() throws IOException {
        LongTermEntry old =
                agent.learn("2024-03-01.md", "The code of the hut is 5518.").getFirst();
        LongTermEntry next =
                agent.learn("2025-03-01.md", "The code of the hut is 7730.").getFirst();
        agent.memory.learn(old.superseded(next.commitment()).turnedAt(noon("2026-01-08")));

        assertThat(asOf("2024-06-01")).contains("5518");
        assertThat(asOf("2026-06-01")).contains("7730");
    }

    @Test
    void whatWasForgottenIsGoneFromThePastToo() throws IOException {
        LongTermEntry old =
                agent.learn("hut.md", "The code of the hut is 5518.").getFirst();
        agent.memory.learn(old.withStanding(Standing.WITHDRAWN).turnedAt(noon("2026-05-01")));
        agent.memory.tell(new RecallMessage.Heard(
                new MemoryNews.Erased(old.commitment(), old.claim().id())));

        assertThat(asOf("2026-04-30")).isEmpty();
    }

    @Test
    void whatBeginsLaterDoesNotSayWhenSomethingIsNow() throws IOException {
        agent.learn("gym.md", "The Lindow gym opens at 6.");
        agent.learn("news.md", "From 1 June 2097 the Lindow gym opens at 8.");

        assertThat(agent.ask("When does the Lindow gym open now?").text()).isEqualTo("The Lindow gym opens at 6.");
        assertThat(agent.ask("When does the Lindow gym open?").text()).isEqualTo("The Lindow gym opens at 6.");
    }

    @ParameterizedTest
    @CsvSource({
        "28-11-2026, 15-12-2026",
        "03.11.2026, 02.12.2026",
        "11-28-2026, 12-15-2026",
        "2026-11-03-Barrel check, 2026-12-20-Barrel check"
    })
    void theNameOfANoteTellsItsDayInOtherFormsToo(String earlier, String later) throws IOException {
        agent.learn(earlier + ".md", "The rain barrel holds 120 litres.");
        agent.learn(later + ".md", "The rain barrel holds 300 litres.");

        Answer answer = agent.ask("How many litres does the rain barrel hold?");
        assertThat(answer.text()).contains("300");
        assertThat(answer.before()).isPresent();
    }

    @Test
    void aDayThatMayBeAMonthDatesNothing() throws IOException {
        agent.learn("03-11-2026.md", "The rain barrel holds 120 litres.");
        agent.learn("02-12-2026.md", "The rain barrel holds 300 litres.");

        assertThat(agent.ask("How many litres does the rain barrel hold?").before())
                .isEmpty();
    }

    @Test
    void aYearThatIsAUnitDoesNotOutweighNow() throws IOException {
        agent.learn("old.md", "From 2019 to 2021 the fee is 40 euros per year.");
        agent.learn("new.md", "Since 2022 the fee of the club is 60 euros per year.");

        assertThat(agent.ask("What is the fee per year now?").text()).contains("60 euros");
    }

    @Test
    void aSentenceThatNamesItsDaysAnswersForThoseAndNoOthers() throws IOException {
        agent.learn("club.md", """
                Ada Brandt was the treasurer from 2019 to 2021.

                Bo Jansen has been the treasurer since 2022.

                The code of the hut is 5518 until 30 June 2020.

                From 1 July 2020 the code of the hut is 7730.
                """);

        for (int asked = 0; asked < 2; asked++) {
            assertThat(agent.ask("Who is the treasurer?").text()).contains("Bo Jansen");
            assertThat(agent.ask("Who was the treasurer in 2020?").text()).contains("Ada Brandt");
            assertThat(agent.ask("Who was the treasurer in March 2023?").text()).contains("Bo Jansen");
            assertThat(agent.ask("Who was the treasurer in 2015?").text()).isEmpty();
            assertThat(agent.ask(CODE).text()).contains("7730");
        }
        assertThat(asOf("2010-01-01")).as("nobody said since when").isEmpty();
        assertThat(asOf("2026-06-01")).contains("7730");
        assertThat(asOf("2020-06-30")).contains("5518");
        assertThat(asOf("2020-07-01")).contains("7730");
    }

    @Test
    void aMonthInTheQuestionGetsTheValueThatTheNotesHadThen() throws IOException {
        agent.learn(
                "2025-03-10.md",
                "The solar battery has a capacity of 100 Ah.\n\nGrafana runs on Basalt.\n\nA pump was bought.");
        agent.learn(
                "2025-09-15.md",
                "The solar battery has a capacity of 200 Ah.\n\nGrafana runs on Quartz.\n\nA fuse was bought.");

        assertThat(agent.ask("What was the capacity of the solar battery in June 2025?")
                        .text())
                .contains("100 Ah");
        assertThat(agent.ask("What was the capacity of the solar battery in October 2025?")
                        .text())
                .doesNotContain("100 Ah");
        assertThat(agent.ask("What was the capacity of the solar battery on 15 September 2025?")
                        .text())
                .doesNotContain("100 Ah");
        assertThat(agent.ask("Where did Grafana run in June 2025?").text()).contains("Basalt");
        agent.learn("2025-07-03.md", "The solar battery had a capacity of 150 Ah in June.");
        assertThat(agent.ask("What was the capacity of the solar battery in June 2025?")
                        .text())
                .doesNotContain("100 Ah");
        assertThat(agent.ask("What was bought in June 2025?").text()).isEmpty();
    }
}
