package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The reranker reads unless a claim answers in the very words of the question. */
class LiteralAnswerTest {

    private static final String NOTES = """
            The pump of Bordewick lifts 6507 litres an hour.

            Mill Pool is stocked with tench and crucian carp.

            Start the nasal spray two weeks before the season.

            Mice ate the bean seeds, so they are kept in tins now.
            """;

    @Test
    void onlyWhatTheWordsDoNotSettleIsRead() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("notes.txt", NOTES);

            assertThat(agent.ask("How many litres does the pump of Bordewick lift?")
                            .text())
                    .contains("6507");
            assertThat(agent.readings).isZero();

            assertThat(agent.ask("How deep is Mill Pool?").abstained()).isTrue();
            assertThat(agent.ask("How much does the nasal spray cost?").abstained())
                    .isTrue();
            agent.ask("Why does the pump of Bordewick lift 6507 litres?");
            assertThat(agent.readings).isEqualTo(3);
        }
    }

    @Test
    void aNameThatBeginsItsSentenceAnswersWhoAndWhatIsSaidOfANameIsShown() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn(
                    "notes.txt",
                    NOTES + "\nHalnetvos restores clocks in workshop 47.\n\nKites are built in workshop 12.\n");

            assertThat(agent.ask("Who restores clocks in workshop 47?").text()).contains("Halnetvos");
            assertThat(agent.readings).isZero();

            agent.ask("Who builds kites in workshop 12?");
            assertThat(agent.readings).isOne();
            assertThat(agent.ask("What about Halnetvos?").toString()).contains("restores clocks");
        }
    }

    @Test
    void aFigureOrACapitalSomewhereInTheSentenceSettlesNothing() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("notes.txt", NOTES + """

                    Quillfeather has two policies on travel that are open to all of its members.

                    Halnetvos took the kids to Mill Pool.
                    """);

            agent.ask("How many members does Quillfeather have?");
            agent.ask("What are the names of the kids of Halnetvos?");
            assertThat(agent.readings).isEqualTo(2);
        }
    }

    @Test
    void theBestTwoSettleAQuestionOnlyWhereOneSurelyAnswersAndNothingSaysOtherwise() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("notes.txt", NOTES);

            assertThat(agent.ask("Which fish is Mill Pool stocked with?").text())
                    .contains("tench");
            assertThat(agent.readings).isOne();
            assertThat(agent.readingsOfAll).isZero();

            assertThat(agent.ask("How deep is Mill Pool?").abstained()).isTrue();
            assertThat(agent.readingsOfAll).isOne();

            agent.learn("later.txt", "The pump of Bordewick lifts 7100 litres an hour.\n");
            assertThat(agent.ask("How many litres of water does the pump of Bordewick lift?")
                            .toString())
                    .contains("6507", "7100");
            assertThat(agent.readingsOfAll).isEqualTo(2);
        }
    }

    @Test
    void twoSentencesWithEveryWordAreReadAndWhatLeavesDoubtIsReadAgain() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("wick.md", """
                    # wick

                    ## Keys

                    | Key | Description |
                    |---|---|
                    | Esc | Close filter lanterns |
                    | F3 | Filter lanterns |

                    ## Pause

                    The pause is the time that wick waits between two trimmings. It is ten seconds unless another is given.
                    """);

            assertThat(agent.ask("Which key filters lanterns?").toString()).contains("F3");
            assertThat(agent.readings).isOne();

            List<String> vague = List.of(
                    "Is there a delay?",
                    "What is the default interval?",
                    "How often are wicks cut?",
                    "How do I search?");
            for (String question : vague) agent.ask(question);
            assertThat(agent.secondReadings).isBetween(1, vague.size());
        }
    }

    @Test
    void aLineThatOnlyDeclaresASettingDoesNotSettleWhatThatDoes() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("wick.md", """
                    # wick

                    `TrimOnDusk` - boolean (default: false)

                    Cuts all wicks when the sun sets.

                    `SpareOil` keeps a litre back for the night.
                    """);

            assertThat(agent.ask("What does SpareOil do?").text()).contains("keeps a litre");
            assertThat(agent.readings).isZero();

            agent.ask("What does TrimOnDusk do?");
            assertThat(agent.readings).isOne();
        }
    }

    @Test
    void aClaimWithEveryWordOfTheQuestionIsShownWhereNothingAnswers() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("notes.txt", NOTES);

            assertThat(agent.ask("Who ate the tins?").toString()).contains("Mice ate the bean seeds");
        }
    }

    @Test
    void aNameIsNotTakenForALongerOneNorForTheOtherSideOfWhatIsAsked() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("roads.txt", """
                    The road to Tarnwick Fell is 58 kilometres long and closes when the river rises.

                    The road to Tarnwick is 34 kilometres long and closes when the river rises.

                    The road to Upper Tarnwick is 6 kilometres long and closes when the river rises.

                    The sundial of Oswick was made by Ida Tarnwick in 1860.

                    The sundial of Tarnwick was made by Piet Amsel in 1904.
                    """);

            assertThat(agent.ask("How long is the road to Tarnwick?").text()).contains("34 kilometres");
            assertThat(agent.ask("How long is the road to Tarnwick Fell?").text())
                    .contains("58 kilometres");
            assertThat(agent.ask("Who made the sundial of Tarnwick?").text()).contains("Piet Amsel");
        }
        assertThat(new WholeNames("Where\u2019s the key of Oswick?").standIn("The key of Oswick is in the shed."))
                .isTrue();
        assertThat(new WholeNames("Who reports to Ada?").standIn("Bruno reports to Ada."))
                .isTrue();
        assertThat(new WholeNames("Who reports to Ada?").standIn("Ada reports to Bruno."))
                .isFalse();
        assertThat(new WholeNames("Who does Ada report to?").standIn("Ada reports to Bruno."))
                .isTrue();
        assertThat(new WholeNames("Who does Ada report to?").standIn("Bruno reports to Ada."))
                .isFalse();
    }

    @Test
    void aRowDoesNotAnswerForItsEmptyCell() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("firmware.csv", """
                    version,codename,created,release
                    1,Alder,2018-02-01,2020-03-09
                    2,Birch,2020-03-09,2022-08-15
                    3,Cedar,2022-08-15,
                    """);

            assertThat(agent.ask("When was Cedar released?").abstained()).isTrue();
            assertThat(agent.ask("When was version 3 released?").abstained()).isTrue();
            assertThat(agent.ask("When was Cedar created?").text()).contains("Cedar");
            assertThat(agent.ask("When was Birch released?").text()).contains("Birch");
        }
    }

    @Test
    void theNumberOfAThingIsNotFoundInADay() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn("releases.csv", """
                    Release,Codename,Date
                    Lantern 9,Blue Wick,"July 14, 2022"
                    Lantern 10,Red Wick,"June 11, 2025"
                    """);
            agent.learn("notes.txt", NOTES + "\nIn week 12 March sales were 400 units.\n");

            assertThat(agent.ask("What is the codename of Lantern 11?").abstained())
                    .isTrue();
            assertThat(agent.ask("Which release came out on June 11?").text()).contains("Red Wick");
            assertThat(agent.ask("What were sales in week 12?").text()).contains("400");
        }
    }

    @Test
    void whatIsSaidOfSomebodysSisterIsNotSaidOfThem() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("notes.txt", NOTES + "\nAda's sister lives in Leeds.\n");

            assertThat(agent.ask("Where does Ada live?").abstained()).isTrue();
            assertThat(agent.ask("Where does Ada's sister live?").text()).contains("Leeds");
        }
    }

    @Test
    void theCacheGivesNoClaimThatOnlySaysTheQuestionOver() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("a.md", "If the courier is not available in your country.\n\nThe depot closes at noon.");

            assertThat(agent.ask("What if the courier is not available in your country?")
                            .abstained())
                    .isTrue();
        }
    }
}
