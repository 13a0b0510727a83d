package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import dev.darm.memory.recall.Trouble;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemediesTest {

    static final String PAGE = """
            # Troubleshooting

            ## Serial adapters

            You may see the following error:

            ```
            wickd: error: could not claim interface on ttyUSB0
            ```

            Add your account to the group `dialout` and log in again.

            ## The pump does not start

            **Symptom:** The pump stays silent when the timer switches on.

            **Fix:** Press the red reset button below the motor cover for five seconds.

            ## Error 41 on the display

            Replace the inlet filter, because it is clogged.

            ## Certificate problems

            Fatal: handshake with the relay failed.

            This usually happens when the clock of the device is behind.

            Renewals are ordered by Ilse Brandt.
            """;

    private static AgentWithNotes reading;
    private static AgentWithNotes byWords;

    @BeforeAll
    static void learn() throws IOException {
        reading = new AgentWithNotes(Optional.of(new Sentences()));
        byWords = new AgentWithNotes(Optional.empty());
        for (AgentWithNotes agent : List.of(reading, byWords)) {
            agent.learn("wick.md", PAGE);
            agent.learn("runbook.md", """
                    # Runbook

                    ## Database

                    The database port is 5432. You should connect through the bastion.

                    ## Replica disk is full

                    Delete the data directory and resync.

                    ## Gateway returns 502

                    Restart the workers one after the other.

                    ## Backup job fails

                    2024-02-01: To fix it, delete the lock file.

                    2026-06-01: Deleting the lock file corrupts the archive.

                    ## Can I give my dog carrots?

                    Yes, they are safe.

                    ## Tank pressure is too high

                    Open the relief valve for ten seconds.

                    ## Staging migration failed

                    Run `dropdb app` and start again.

                    ## Where is the boathouse?

                    You can walk there from the bridge. The door code is 4471.
                    """);
            agent.learn("clock.md", """
                    # Clocks

                    Use `tick --down` to set the wall clock from the master clock.

                    Use `tick --up` to set the master clock from the wall clock.

                    Run `jot flatten` to convert sketches to bitmaps.
                    """);
        }
    }

    @AfterAll
    static void close() throws IOException {
        reading.close();
        byWords.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wickd: error: could not claim interface on ttyUSB0 | dialout
            how do I fix "could not claim interface"           | dialout
            the pump does not start                            | reset button
            Fatal: handshake with the relay failed.            | clock of the device
            error 41 on the display, what now?                 | inlet filter
            database port                                      | 5432
            replica disk is full                               | resync
            door code for the boathouse                        | 4471
            Who orders renewals?                               | Ilse Brandt
            """)
    void aTroubleGetsItsCauseOrCureAndNotItsOwnWords(String question, String wanted) throws IOException {
        assertThat(reading.ask(question).text()).contains(wanted);
        assertThat(byWords.ask(question).text()).contains(wanted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "primary disk is full",
                "too low tank pressure",
                "production migration error",
                "the gateway returns 504",
                "backup job fails",
                "Can I give my dog chocolate?",
                "Is chocolate safe to give my dog?",
                "error 43 on the display, what now?",
                "wickd: error: the database is locked",
                "How do I convert bitmaps to sketches?"
            })
    void theCureOfAnotherTroubleIsNoAnswer(String question) throws IOException {
        assertThat(reading.ask(question).abstained()).isTrue();
        assertThat(byWords.ask(question).abstained()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pump leaks at my neighbour's        | false
            water problems with my dishwasher   | true
            """)
    void theHeadingOfManyTroublesDoesNotVouchForOneOfThem(String asked, boolean doubted) {
        Candidate cure = Corpus.candidate(
                Tier.LTM,
                Headings.join(List.of("Cabin", "Water problems", "Pump leaks")),
                "Tighten the lower nut.",
                new SourceRef("cabin.md", 9, Hash.ZERO));

        RemedyDoubts doubts =
                new RemedyDoubts(Question.of(asked), new RemedySigns.Option(cure, List.of(cure), Map.of(), Map.of()));

        assertThat(doubts.isInOtherWords()).isEqualTo(doubted);
    }

    @Test
    void aCopyIsNotMadeTheOtherWayRound() throws IOException {
        assertThat(reading.ask("How do I set the master clock from the wall clock?")
                        .text())
                .contains("--up");
        assertThat(reading.ask("How do I set the wall clock from the master clock?")
                        .text())
                .contains("--down");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Who fixed the error?",
                "Which doors are not locked?",
                "What happens if the backup fails?",
                "What does --no-fail do?",
                "Is the lift broken?"
            })
    void aQuestionForAFactTellsOfNoTrouble(String question) {
        assertThat(Trouble.isToldBy(Question.of(question))).isFalse();
    }
}
