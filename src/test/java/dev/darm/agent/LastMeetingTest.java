package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.LastMeeting;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastMeetingTest {

    private static final String MINUTES =
            "# %s meeting %s\n\nChair: Ivo%d Renshaw\n\nThe %1$s meeting was held in room %3$d.\n";

    @ParameterizedTest
    @ValueSource(ints = {3, 150})
    void aQuestionOnTheLastMeetingIsAnsweredByNoEarlierOneNoneToComeAndNoneOfAnotherSeries(int meetings)
            throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            for (int week = 1; week <= meetings; week++)
                learn(agent, "Board", LocalDate.of(2021, 1, 4).plusWeeks(week), 100 + week);
            learn(agent, "Garden", LocalDate.of(2024, 12, 2), 700);
            learn(agent, "Board", LocalDate.of(2099, 1, 5), 800);
            agent.learn(
                    "minutes/Board-2020-03-02.md", "# Board meeting 2020-03-02\n\nThe roofer was paid 900 euros.\n");

            assertThat(agent.ask("Who was the chair of the latest board meeting?")
                            .text())
                    .contains("Ivo" + (100 + meetings));
            assertThat(agent.ask("In which room was the last board meeting held?")
                            .text())
                    .contains("room " + (100 + meetings));
            assertThat(agent.ask("In which room was our last meeting held?").text())
                    .contains("room 700");
            assertThat(agent.ask("What was the roofer paid at the last board meeting?")
                            .abstained())
                    .isTrue();
        }
    }

    @Test
    void sectionsMakeNoMeetingAndLaterNotesThatSpeakOfOneAreNotPassedOver() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "a.md",
                    MINUTES.formatted("Board", "2024-01-08", 101)
                            + "\n## Next meeting 2024-09-02\n\nChair: Nora Quill\n");
            agent.learn(
                    "b.md", "# Garden meeting 2024-05-06\n\n## Report from the board\n\nThe chair was Mira Holt.\n");
            assertThat(agent.ask("Who was the chair of the last board meeting?").text())
                    .doesNotContain("Mira");
            assertThat(agent.ask("In which room was the last board meeting held?")
                            .text())
                    .contains("room 101");

            agent.learn("c.md", "# Board 2024-10-07\n\nThe board meeting was held in room 202.\n");
            assertThat(agent.ask("In which room was the last board meeting held?")
                            .text())
                    .doesNotContain("room 101");
        }
    }

    private static void learn(AgentWithNotes agent, String series, LocalDate day, int number) throws IOException {
        agent.learn("minutes/%s-%s.md".formatted(series, day), MINUTES.formatted(series, day, number));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Why did the last sync fail?",
                "What has changed since the last meeting?",
                "Who chaired the last meeting of 2024?",
                "When was the last meeting with Ivo?",
                "Where was the last board meeting held in January?",
                "Who chaired the meeting prior to the last meeting?",
                "Where is the latest meeting template stored?",
                "What did the last owner of the meeting-house pay?"
            })
    void otherQuestionsWithTheseWordsAreNone(String question) {
        assertThat(LastMeeting.askedBy(question)).isEmpty();
    }
}
