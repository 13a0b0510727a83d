package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.RecallMessage;
import dev.darm.memory.recall.Tier;
import dev.darm.model.Completion;
import dev.darm.model.TextModel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions that describe what they ask about, and so take more than one claim. */
class StepsTest {

    private static final String BORN = "Where was the treasurer born?";

    private static final String NOTES = """
        The treasurer of the club is Ada Brandt.

        Ada Brandt was born in Husum.

        Carl Otten was born in Kiel.

        Carl Otten is the harbour master.

        Carl Otten founded Nordwind.

        The secretary is not Mila Roos.

        Mila Roos was born in Emden.

        Bruno hosts the wiki.

        Bruno has 64 GB of memory.

        Clara backs up Bruno.

        Clara has 8 GB of memory.

        The mail runs on Dora.

        Dora stands in the cellar.

        The calendar runs on basalt.

        The disk of basalt holds 4 TB.

        Eva Lind owns Petrel, and Jan Holm owns Tamarisk.

        The phone number of Jan Holm is 0461 5512.

        Carl Otten voted against the budget.

        The chair of the sailing school is Mila Roos.

        The bridge was designed by Ines Wolf.

        Ines Wolf painted portraits in 1950.

        The lighthouse is in Tating.

        Tating was flooded in 1962.

        Jan Holm is the coach.

        Eva Lind is the coach.

        Jan Holm was born in Plau.

        The brother of Ada Brandt is Ole Brandt.

        Ole Brandt lives in Flensburg.
        """;

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes club;

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes bakery;

    @BeforeAll
    static void learn() throws IOException {
        bakery = new AgentWithNotes(Optional.empty());
        bakery.learn("notes.md", BAKERY);
        club = new AgentWithNotes(Optional.empty());
        club.learn("notes.md", NOTES);
        club.learn("facts.jsonl", """
            {"subject":"lumen","relation":"depends_on","object":"wick"}
            {"subject":"wick","relation":"has version","object":"4.2"}
            """);
    }

    @AfterAll
    static void stop() throws IOException {
        club.close();
        bakery.close();
    }

    private static List<String> steps(Answer answer) {
        return answer.path().stream().map(step -> step.said().text()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Where was the treasurer born?                             | Ada Brandt was born in Husum. | The treasurer of the club is Ada Brandt.
        Where was the treasurer of the club born?                 | Ada Brandt was born in Husum. | The treasurer of the club is Ada Brandt.
        Where was the club's treasurer born?                      | Ada Brandt was born in Husum. | The treasurer of the club is Ada Brandt.
        Where was our harbour master born?                        | Carl Otten was born in Kiel.  | Carl Otten is the harbour master.
        Where was the founder of Nordwind born?                   | Carl Otten was born in Kiel.  | Carl Otten founded Nordwind.
        Where was Nordwind's founder born?                        | Carl Otten was born in Kiel.  | Carl Otten founded Nordwind.
        How much memory does the server that hosts the wiki have? | Bruno has 64 GB of memory.    | Bruno hosts the wiki.
        How much memory has the machine that backs up Bruno?      | Clara has 8 GB of memory.     | Clara backs up Bruno.
        Where does the computer the mail runs on stand?           | Dora stands in the cellar.    | The mail runs on Dora.
        How much holds the disk of the box that runs the calendar? | The disk of basalt holds 4 TB. | The calendar runs on basalt.
        Where was the owner of Tamarisk born?                     | Jan Holm was born in Plau.    | Eva Lind owns Petrel, and Jan Holm owns Tamarisk.
        Which version has the library that lumen depends on?      | wick has version 4.2          | lumen depends_on wick
        """)
    void aDescriptionIsFollowedToItsNameAndTheStepIsShown(String question, String answer, String step)
            throws IOException {
        Answer given = club.ask(question);

        assertThat(given.text()).isEqualTo(answer);
        assertThat(steps(given)).containsExactly(step);
    }

    private static final String BAKERY = """
        Family dentist: Imre Salko
        Noor Castellan manages Pim Aldous.
        Thea Winslade is married to Rafe Dunmore.
        Our best seller is the Harvest Plait.
        Kerensa Holt designs the boxes in June.
        We borrow our trays from Thornmere Bakers.
        Vice chair: Gil Fennimore
        Elke Rudd runs the oven on Mondays.
        Our driver is Jory Maddern.
        The mill's porter is Gil Fennimore.

        Imre was born in Pest.

        Noor Castellan was born in Ghent.

        Pim Aldous was born in Delft.

        Thea Winslade was born in York.

        The Harvest Plait costs 5 euros.

        Kerensa Holt was born in Truro.

        Thornmere Bakers were founded in 1950.

        Gil Fennimore was born in Bath.

        Elke Rudd was born in Aurich.

        Jory was born in Looe.

        Jory Beale sells the flour.
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Where was our dentist born?                             | Imre was born in Pest.
        Where was the person Pim reports to born?               | Noor Castellan was born in Ghent.
        Where was Pim Aldous's manager born?                    | Noor Castellan was born in Ghent.
        Where was Rafe's spouse born?                           | Thea Winslade was born in York.
        How much does our best seller cost?                     | The Harvest Plait costs 5 euros.
        Where was our designer born?                            | Kerensa Holt was born in Truro.
        When was the firm we borrow our trays from founded?     | Thornmere Bakers were founded in 1950.
        Where was the person who runs the oven born?            | Elke Rudd was born in Aurich.
        Where was Noor's manager born?                          |
        Where was the manager of Pim Oakes born?                |
        Where was our porter born?                              |
        Where was our chair born?                               |
        When was the firm that borrows trays from us founded?   |
        Where was the person who runs the oven on Fridays born? |
        Where was our driver born?                              |
        """)
    void aStepGoesByLawsFirstNamesAndOtherFormsOfAWordButNotAgainstWhatIsSaid(String question, @Nullable String answer)
            throws IOException {
        Answer given = bakery.ask(question);

        if (answer == null) assertThat(given.path()).isEmpty();
        else
            assertThat(given)
                    .returns(answer, Answer::text)
                    .returns(1, one -> one.path().size());
    }

    /** The reranker finds such sentences likely answers, whoever they are on. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        We get all our flour from Harnser Mill.        | true
        We may get our flour from Harnser Mill.        | false
        We get all our yeast from Harnser Mill.        | false
        We get all our flour from the Brandvik family. | false
        """)
    void whatIsSaidOfSomebodyWhomTheQuestionOnlyDescribesCountsWhereAClaimTiesThemToIt(String other, boolean tied)
            throws IOException {
        String question = "On which day does our flour supplier deliver?";
        try (Bench memory = new Bench("a", Bench.settings(""), Optional.empty())) {
            for (String text : List.of("Harnser Mill delivers on Saturdays.", other))
                for (var claim : ClaimExtractor.extract(new Passage("a.md", 1, "", text, Optional.empty())))
                    memory.learn(Corpus.entry(claim, Standing.HELD));
            var found = (Found.Context) memory.look(question);
            Candidate answer = found.candidates().stream()
                    .filter(one -> one.claim().text().endsWith("Saturdays."))
                    .findFirst()
                    .orElseThrow();

            Reached reached = Reached.directly(
                    question,
                    found,
                    new Extraction.Supported(answer, 0.9, 0.9, Optional.empty(), List.of(), List.of(), 0),
                    List.of());

            assertThat(reached.outcome() instanceof Extraction.Supported).isEqualTo(tied);
            assertThat(reached.steps())
                    .extracting(step -> step.claim().text())
                    .isEqualTo(tied ? List.of(other) : List.of());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        who sails and rows                | 1
        which everybody likes             | 1
        which is not true                 | 0
        which isn't so any more           | 0
        which turned out to be wrong      | 0
        who resigned in May               | 0
        so people say, perhaps in jest    | 0
        """)
    void anAsideThatTakesBackItsSentenceStopsTheStep(String aside, int names) {
        assertThat(Naming.in(Claim.of("The treasurer is Ada Brandt, " + aside + "."), List.of(), any -> true))
                .filteredOn(naming -> naming.form() == Naming.Form.PLAIN)
                .hasSize(names);
    }

    /** A model that repeats and cites each source which has one of {@code words}, and knows nothing else. */
    private static Optional<TextModel> repeating(String... words) {
        return Optional.of(prompt -> {
            String text = Pattern.compile("(?m)^(\\[\\d+]) \\(.*?\\) (.*)\\.$")
                    .matcher(prompt.text())
                    .results()
                    .filter(source -> Stream.of(words).anyMatch(source.group(2)::contains))
                    .map(source -> source.group(2) + " " + source.group(1) + ".")
                    .collect(Collectors.joining(" "));
            return CompletableFuture.completedStage(new Completion(text.isEmpty() ? "UNKNOWN" : text, "m", 0, 0));
        });
    }

    @Test
    void aModelIsGivenWhatTheStepsLeadToAndTheyAreItsReason() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), repeating("Husum"))) {
            // so many that the words of the question do not bring up the right one
            for (int i = 0; i < 60; i++) agent.learn("crew" + i + ".md", "Hand" + i + " was born.");
            agent.learn("notes.md", NOTES);

            Answer first = agent.ask(BORN);
            Answer again = agent.ask(BORN);

            assertThat(first)
                    .returns("Ada Brandt was born in Husum.", Answer::text)
                    .returns(Answer.Inference.MODEL, Answer::inference);
            assertThat(steps(first)).containsExactly("The treasurer of the club is Ada Brandt.");
            assertThat(again.tier()).contains(Tier.RRC);
            assertThat(again).returns(first.text(), Answer::text).returns(first.path(), Answer::path);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        treasurer,Husum | 1 | 1
        Husum,Kiel      | 1 | 2
        Kiel            | 0 | 1
        treasurer       | 0 | 1
        """)
    void theStepsAreAModelsReasonOnlyWhereItCitesWhatTheyLeadTo(String words, int steps, int cited) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), repeating(words.split(",")))) {
            agent.learn("notes.md", NOTES);

            Answer answer = agent.ask(BORN);

            assertThat(answer.path()).hasSize(steps);
            assertThat(answer.commitments()).hasSize(cited);
            assertThat(agent.ask(BORN).tier().equals(Optional.of(Tier.RRC))).isEqualTo(steps == 1 && cited == 1);
        }
    }

    @Test
    void aModelIsToldWhatIsOutdatedAndItsAnswerShowsWhatItWasWithTheDatesOfItsSources() throws IOException {
        List<String> prompts = new CopyOnWriteArrayList<>();
        TextModel citing = prompt -> {
            prompts.add(prompt.text());
            String cited = prompt.text()
                    .lines()
                    .filter(line -> line.contains("7730") || line.contains("Emil"))
                    .map(line -> line.substring(0, 3))
                    .collect(Collectors.joining());
            return CompletableFuture.completedStage(
                    new Completion("Emil set the code of the hut, and it is 7730 " + cited + ".", "m", 0, 0));
        };
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), Optional.of(citing))) {
            agent.learn("2020-03-01.md", "The code of the hut is 5518.");
            agent.learn("2021-03-01.md", "The code of the hut is 7730.");
            agent.learn("2021-02-01.md", "Emil set the code of the hut.");

            Answer answer = agent.ask("What is the code of the hut?");

            assertThat(prompts.getFirst()).contains("5518.\n    older than [").containsOnlyOnce("older than");
            assertThat(answer.before()).map(Answer.Near::text).hasValue("The code of the hut is 5518.");
            assertThat(answer.headings()).containsExactly("2021-02-01", "2021-03-01");
        }
    }

    @Test
    void aStepIsTakenByAnIrregularVerb() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "a.md",
                    "Ada Brandt wrote the handbook.\n\nAda Brandt lives in Celle.\n\nCarl Otten lives in Kiel.");

            assertThat(agent.ask("Where does the person who wrote the handbook live?")
                            .text())
                    .contains("Celle");
        }
    }

    @Test
    void aModelIsNotGivenWhatIsOverAndIsToldWhatIsStillToCome() throws IOException {
        List<String> prompts = new CopyOnWriteArrayList<>();
        TextModel listening = prompt -> {
            prompts.add(prompt.text());
            return CompletableFuture.completedStage(new Completion("UNKNOWN", "m", 0, 0));
        };
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty(), Optional.of(listening))) {
            agent.learn("old.md", "Carl Otten is the treasurer from 2015 to 2019.");
            agent.learn("2020-03-01.md", "The treasurer is Ada Brandt.");
            agent.learn("2096-03-01.md", "The treasurer is Mila Roos.");

            agent.ask("Who is the treasurer?");
            agent.ask("Who was the treasurer in 2017?");

            assertThat(prompts.getFirst())
                    .contains("Ada Brandt", "Mila Roos.\n    not in force")
                    .containsOnlyOnce("not in force")
                    .doesNotContain("Carl");
            assertThat(prompts.getLast()).contains("Carl").doesNotContain("Ada");
        }
    }

    @Test
    void whatHoldsTheOtherWayRoundIsNoAnswer() throws IOException {
        assertThat(bakery.ask("When was the firm that borrows trays from us founded?")
                        .abstained())
                .isTrue();
    }

    @Test
    void twoDescriptionsAreFollowedOneAfterTheOther() throws IOException {
        Answer given = club.ask("Where does the treasurer's brother live?");

        assertThat(given.text()).isEqualTo("Ole Brandt lives in Flensburg.");
        assertThat(steps(given))
                .containsExactly(
                        "The treasurer of the club is Ada Brandt.", "The brother of Ada Brandt is Ole Brandt.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Where was the secretary born?", // denied
                "Where was the coach born?", // two of them
                "Where was the treasurer of the choir born?", // of something else
                "Where was the former treasurer born?",
                "Where was the chair of the sailing club born?",
                "Where was the member who voted for the budget born?",
                "Where was the man who never founded Nordwind born?",
                "When was the bridge painted?", // made by a name, not that name
                "When was the lighthouse flooded?", // lies in it
                "How much memory has the machine that Bruno backs up?", // the other way round
                "Where does the harbour master live?", // known of another only
                "Who is the treasurer?", // needs none
            })
    void noStepIsTakenOnAGuess(String question) throws IOException {
        assertThat(club.ask(question).path()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-", "a'", "hi,", "a."})
    void aQuestionOfThousandsOfPartsIsAnsweredLikeAnyOther(String part) throws IOException {
        assertThat(club.ask(part.repeat(15_000) + " treasurer born?").path()).isEmpty();
    }

    @Test
    void stepsAreNotKeptWhenMemoryChangedWhileTheyWereTaken() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            List<LongTermEntry> notes = agent.learn("notes.md", NOTES);
            agent.memory.ask(BORN);
            agent.learn("new.md", "Carl Otten is our treasurer.");

            agent.memory.keep(
                    BORN, List.of(notes.get(0).commitment(), notes.get(1).commitment()), 0.9);

            assertThat(agent.memory.ask(BORN)).isInstanceOf(Found.Context.class);
        }
    }

    @Test
    void whatIsKnownOfAnotherPersonIsNoAnswer() throws IOException {
        assertThat(club.ask("What is the treasurer's phone number?").abstained())
                .isTrue();
    }

    @Test
    void theCacheKeepsTheStepsUntilOneFalls() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            LongTermEntry step = agent.learn("notes.md", NOTES).getFirst();
            Answer first = agent.ask(BORN);
            agent.learn("garden.md", "Beans are sown in May.");

            Answer again = agent.ask(BORN);

            assertThat(again.tier()).contains(Tier.RRC);
            assertThat(again.path()).isEqualTo(first.path()).hasSize(1);
            assertThat(again.confidence()).isEqualTo(first.confidence());

            agent.memory.learn(step.withStanding(Standing.WITHDRAWN));
            assertThat(agent.ask(BORN).path()).isEmpty();

            agent.learn("new.md", "The treasurer of the club is Carl Otten.");
            assertThat(agent.ask(BORN).text()).isEqualTo("Carl Otten was born in Kiel.");
        }
    }

    @Test
    void aStepThatWasForgottenLeavesTheCache() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            LongTermEntry step = agent.learn("notes.md", NOTES).getFirst();
            agent.ask(BORN);

            agent.memory.tell(new RecallMessage.Heard(
                    new MemoryNews.Erased(step.commitment(), step.claim().id())));

            assertThat(agent.ask(BORN).path()).isEmpty();
        }
    }

    @Test
    void ofTwoHoldersOfAnOfficeTheLaterIsMeant() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("people.md", "Ada Brandt was born in Husum.\n\nCarl Otten was born in Kiel.");
            agent.learn("2025-03-01.md", "The treasurer is Ada Brandt.");
            agent.learn("2026-03-01.md", "The treasurer is Carl Otten.");
            agent.learn("2096-03-01.md", "The treasurer is Mila Roos.");

            assertThat(agent.ask(BORN).text()).isEqualTo("Carl Otten was born in Kiel.");
        }
    }

    @Test
    void whatIsOverAnswersNoStep() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("club.md", "The treasurer is Carl Otten.");
            agent.learn("old.md", "Carl Otten lives in Kiel from 2015 to 2019.");
            agent.learn("new.md", "Since March 2020, Carl Otten lives in the old lighthouse of Plau.");

            assertThat(agent.ask("Where does the treasurer live?").text()).contains("Plau");
        }
    }

    @Test
    void theCourseOfAnAnswerAndOfAnAbstentionIsKept() throws IOException {
        Answer answer = club.ask("In which town was the treasurer born?");
        Answer none = club.ask("Who won the regatta?");

        assertThat(club.explain(answer.id()).orElseThrow().stages())
                .extracting(stage -> stage.kind().name())
                .startsWith("RRC", "STM", "LTM", "RANKER", "STEP", "STM", "LTM", "RANKER");
        assertThat(club.explain(answer.id()).orElseThrow().toString()).doesNotContain("Ada", "Husum");
        assertThat(club.explain(none.id()).orElseThrow().question()).isEqualTo("Who won the regatta?");
        assertThat(club.explain("a-9999")).isEmpty();
    }
}
