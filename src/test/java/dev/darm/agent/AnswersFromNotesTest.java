package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions as people type them, on notes as people keep them: from the text of a file to the answer. */
class AnswersFromNotesTest {

    private static final double CAUTION = 0.7;

    /** What people keep of others: each says in its title when it was written. */
    private static final Map<String, String> LETTERS = Map.of(
            "car.md", "# Car insurance, letter of 4 November 2025\n\nThe no-claims class is SF 12.\n",
            "car-2.md", "# Car insurance, letter of 3 November 2026\n\nThe no-claims class is SF 13.\n",
            "mail.md",
                    "---\ntitle: Chimney sweep\ndate: 2026-11-02\n---\nThe chimney sweep comes on Monday 23 November 2026 between 8 and 10 am.\n",
            "mail-2.md",
                    "---\ntitle: Chimney sweep\ndate: 2026-11-19\n---\nHe comes on Wednesday 2 December 2026 instead, at 9 am.\n",
            "club.md",
                    "# Bicycle club: minutes of 8 September 2026\n\n4. Decided: the club buys a cargo trailer for 640 euros.\n",
            "club-2.md",
                    "# Bicycle club: minutes of 13 October 2026\n\n4. The purchase of the cargo trailer was cancelled, because the dealer has closed.\n");

    private static final Map<String, String> NOTES = Map.of(
            "North pump.md", "Owner: Ruben\nService day: Monday\n",
            "South pump.md", "Owner: Mila\nService day: Friday\n",
            "lantern.md", "# Lantern\n\n## Start again\n\n```sh\nsystemctl restart lantern\n```\n",
            "hut.txt", """
                    31/12/2025, 21:04 - Nora: what is the code of the hut?
                    31/12/2025, 21:05 - Emil: The code of the hut is 5518
                    02/01/2026, 09:15 - Emil: They changed it, the code of the hut is 7730
                    """,
            "werkstatt.md", "# Werkstatt\n\n- Der Schlüssel liegt im Schuppen\n- Die Leiter hängt hinter der Tür\n",
            "plans.md",
                    "The summer party is on Friday 12 June.\n\nWe need two tents.\n\nThe summer party moved to Saturday 20 June.\n\nThe garden tools are in the cellar.\n",
            "plans-2.md",
                    "The garden tools are now in the shed.\n\nThe boat trip is on Monday 3 August.\n\nThe boat trip is cancelled.\n",
            "codes.md", "# Codes of countries\n\nNO stands for Norway.\n\nAT stands for Austria.\n",
            "Pelliness.txt", "The pump of Pelliness lifts 6507 litres an hour.\n",
            "facts.jsonl", """
                    {"subject":"Wick Nine","relation":"has version","object":"4.0","time":"2026-05-02"}
                    {"subject":"Wick Nine","relation":"has version","object":"3.1","time":"2023-01-10"}
                    """);

    /** Two sources a value, and nothing that tells which is right; but for the last, where both are. */
    private static final Map<String, String> SAYINGS = Map.ofEntries(
            Map.entry("town.md", "# Town newsletter\n\nThe pool opens at 6.\n"),
            Map.entry("pool.md", "# Pool\n\nThe pool opens at 8 am.\n"),
            Map.entry("trip.md", "The ferry ticket costs 90 euros.\n"),
            Map.entry("budget.md", "Price of the ferry ticket: 120 euros.\n"),
            Map.entry("plumber.txt", "The plumber charges \u00A360 an hour.\n"),
            Map.entry("plumber-2.txt", "The plumber's rate is \u00A365 an hour.\n"),
            Map.entry("club.md", "The treasurer of the club is Jonas Peel.\n"),
            Map.entry("club-2.md", "Tom Adeyemi is the treasurer of the club.\n"),
            Map.entry("verein.md", "Das Sommerfest findet am 12. Juni statt.\n"),
            Map.entry("verein-2.md", "Das Sommerfest findet am 19. Juni statt.\n"),
            Map.entry("garden.md", "Dogs are allowed in the rose garden.\n"),
            Map.entry("garden-2.md", "Dogs are not allowed in the rose garden.\n"),
            Map.entry("seeblick.md", "# Hotel Seeblick\n\nThe sauna closes at 9 pm.\n"),
            Map.entry("alpenblick.md", "# Hotel Alpenblick\n\nThe sauna closes at 11 pm.\n"),
            Map.entry("otter.md", "Server Otter has a 4 TB disk.\n"),
            Map.entry("otter-2.md", "Server Otter has a 2 TB disk.\n"));

    /** A note a day, and minutes that have their dates in words. */
    private static final Map<String, String> DIARY = Map.of(
            "2026-03-04.md", "Repaired the boiler.\n\nI bought a tandem.\n",
            "2026-03-12.md", "Repaired the gate.\n\nThe children sold lemonade at the fair.\n",
            "2026-05-12.md", "Repaired the roof.\n\nRuben wrote the invitation.\n",
            "board.md", "# Board meeting, June 9th, 2025\n\nMila chaired the meeting.\n",
            "board-2.md", "# Board meeting, July 9th, 2025\n\nEmil chaired the meeting.\n",
            "2026-04-02.md", "Wir haben den Zaun gestrichen.\n",
            "2026-04-20.md", "Wir haben die Bank gestrichen.\n");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What did I repair on March 4?                  | boiler
            What did I repair on the 12th of March 2026?   | gate
            What did I repair on 12 May 2026?              | roof
            What did I repair in May?                      | roof
            Who chaired the board meeting on 2025-07-09?   | Emil
            Who chaired the board meeting in June 2025?    | Mila
            Was haben wir am 20. April gestrichen?         | Bank
            When did I buy the tandem?                     | tandem
            Who writes the invitation?                     | Ruben
            What did the child sell?                       | lemonade
            """)
    void aDateOrAVerbIsKnownInAnotherForm(String question, String word) throws IOException {
        assertThat(ask(question, DIARY).text()).contains(word);
    }

    @Test
    void aMonthIsNoPersonAndAnotherMonthIsAnotherInvoice() throws IOException {
        Map<String, String> notes = Map.of(
                "2026-04-02.md",
                "Tom's phone number is 5512.\n\nJan's phone number is 7730.\n",
                "bills.md",
                "Invoice 2024-08 totals 500 euros.\n",
                "keys.md",
                "HID is a class of devices.\n");

        assertThat(ask("What is the phone number of Jan?", notes).text()).contains("7730");
        assertThat(ask("What is April's phone number?", notes).abstained()).isTrue();
        assertThat(ask("What is the total of invoice 2024-07?", notes).abstained())
                .isTrue();
        assertThat(ask("hi whats HID", notes).text()).contains("class of devices");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hi", "Hello there!", "Good morning.", "hola"})
    void aGreetingAloneIsNotSearchedFor(String greeting) throws IOException {
        Map<String, String> notes = Map.of(
                "shed.md", "The hinge needs oil.\n\nThe hello sign hangs above the door.\n\nMorning is a good time.\n");

        assertThat(ask(greeting, notes).reason()).isEqualTo(Extraction.ONLY_A_GREETING);
        assertThat(ask("Where does the hello sign hang?", notes).text()).contains("above the door");
    }

    @Test
    void theSameLineInTwoNotesWithHyphensInTheirNamesIsTwoFacts() throws IOException {
        Map<String, String> notes = Map.of("kettle-server.md", "Login: keeper\n", "wick-server.md", "Login: keeper\n");

        assertThat(ask("What is the login of the wick server?", notes).text()).isEqualTo("wick server: Login: keeper");
    }

    @Test
    void whatIsAskedOfADayIsNeitherOutdatedNorJoinedByALaterNote() throws IOException {
        Map<String, String> notes = Map.of(
                "2026-03-04.md",
                "The code of the hut is 5518.\n\nRepaired the boiler.\n",
                "2026-05-12.md",
                "The code of the hut is 7730.\n\nRepaired the gate.\n");

        assertThat(ask("What was the code of the hut on March 4?", notes).text())
                .contains("5518");
        assertThat(ask("What did I repair on March 4?", notes).nearest()).isEmpty();
    }

    @Test
    void theNoteOfAnotherDayIsNoAnswerThoughItHasTheNumbers() throws IOException {
        assertThat(ask("Who wrote the invitation on 12 June 2026?", DIARY).abstained())
                .isTrue();
    }

    private static Answer ask(String question) throws IOException {
        return ask(question, NOTES);
    }

    private static Answer ask(String question, Map<String, String> notes) throws IOException {
        return ask(question, notes, CAUTION);
    }

    private static Answer ask(String question, Map<String, String> notes, double caution) throws IOException {
        try (Bench memory = new Bench()) {
            for (Map.Entry<String, String> note : notes.entrySet()) {
                DocumentReader.Reading reading = DocumentReader.read(
                        note.getKey(), note.getValue().getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
                for (Document part : ((DocumentReader.Readable) reading).parts())
                    for (Passage passage : part.passages())
                        for (ExtractedClaim claim : ClaimExtractor.extract(passage))
                            memory.learn(Corpus.entry(claim, Standing.HELD));
            }
            Found.Context found = (Found.Context) memory.ask(question);
            return Answer.extracted("a-1", question, Extraction.of(question, found, caution), "", 0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Who is the owner of the south pump?      | South pump: Owner: Mila
            whats the service day of the north pump  | North pump: Service day: Monday
            How do I start the lantern again?        | Start again: systemctl restart lantern
            Wo liegt der Schlüssel?                  | Der Schlüssel liegt im Schuppen
            What does NO stand for?                  | NO stands for Norway.
            hi, what does AT stand for?              | AT stands for Austria.
            """)
    void aPlainQuestionGetsItsSentence(String question, String answer) throws IOException {
        assertThat(ask(question).text()).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What is the code of the hut now?      | They changed it, the code of the hut is 7730 | Emil: The code of the hut is 5518
            Which version has Wick Nine?          | Wick Nine has version 4.0                    | Wick Nine has version 3.1
            When is the summer party?             | The summer party moved to Saturday 20 June.  | The summer party is on Friday 12 June.
            When is the boat trip?                | The boat trip is cancelled.                  | The boat trip is on Monday 3 August.
            Where are the garden tools?           | The garden tools are now in the shed.        | The garden tools are in the cellar.
            """)
    void theNewerValueIsTheAnswerAndTheOlderOneWhatItWas(String question, String now, String before)
            throws IOException {
        Answer answer = ask(question);

        assertThat(answer.text()).endsWith(now);
        assertThat(answer.before()).map(Answer.Near::text).hasValue(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What is the no-claims class?      | SF 13.                                               | The no-claims class is SF 12.
            When does the chimney sweep come? | He comes on Wednesday 2 December 2026 instead, at 9 am. | The chimney sweep comes on Monday 23 November 2026 between 8 and 10 am.
            """)
    void theLaterLetterOutdatesTheEarlier(String question, String now, String before) throws IOException {
        Answer answer = ask(question, LETTERS);

        assertThat(answer.text()).endsWith(now);
        assertThat(answer.before()).map(Answer.Near::text).hasValue(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            When does the pool open?                 | opens at 6.   | opens at 8 am.
            How much does the ferry ticket cost?     | 90 euros      | 120 euros
            What does the plumber charge?            | \u00A360           | \u00A365
            Who is the treasurer of the club?        | Jonas Peel    | Tom Adeyemi
            Wann findet das Sommerfest statt?        | 12. Juni      | 19. Juni
            Are dogs allowed in the rose garden?     | are allowed   | not allowed
            """)
    void whereSourcesDisagreeBothAreTold(String question, String one, String other) throws IOException {
        Answer answer = ask(question, SAYINGS);

        assertThat(answer.otherwise()).hasSize(1);
        Answer.Otherwise otherwise = answer.otherwise().getFirst();
        assertThat(otherwise.age()).isEqualTo(Dissent.Age.UNKNOWN);
        assertThat(List.of(answer.text(), otherwise.said().text()))
                .anyMatch(text -> text.contains(one))
                .anyMatch(text -> text.contains(other));
        assertThat(otherwise.said().sources()).isNotEqualTo(answer.sources());
        assertThat(answer.nearest())
                .extracting(Answer.Near::text)
                .doesNotContain(otherwise.said().text());
    }

    @Test
    void whereNoAnswerIsSureBothValuesAreShown() throws IOException {
        Answer answer = ask("When does the pool open?", SAYINGS, 1);

        assertThat(answer.abstained()).isTrue();
        assertThat(answer.nearest())
                .extracting(Answer.Near::text)
                .contains("The pool opens at 6.", "The pool opens at 8 am.");
    }

    @ParameterizedTest
    @CsvSource({"When does the sauna close?", "What disk does server Otter have?"})
    void whatMayBothBeTrueIsNoDisagreement(String question) throws IOException {
        Answer answer = ask(question, SAYINGS);

        assertThat(answer.otherwise()).isEmpty();
        assertThat(answer.nearest()).hasSize(answer.abstained() ? 2 : 1);
    }

    @Test
    void whatWasCalledOffLaterIsSaidBesideTheDecision() throws IOException {
        Answer answer = ask("Did the club buy a cargo trailer?", LETTERS);

        assertThat(answer.nearest())
                .extracting(Answer.Near::text)
                .anyMatch(text -> text.contains("The purchase of the cargo trailer was cancelled"));
    }

    @Test
    void theFoldersAboveADocumentSayNothingOfIt() throws IOException {
        Map<String, String> notes =
                Map.of("/attic/ada/papers/recipes/cake.md", "Aunt Rosalind gave us this recipe. The cake has plums.\n");

        assertThat(ask("Who brought the cake to the attic?", notes).unsupported())
                .contains("attic");
        assertThat(ask("What do the recipes say of coal?", notes).unsupported()).containsExactly("coal");
    }

    @Test
    void aNameThatIsSpeltNearlySoIsAnotherThing() throws IOException {
        Answer other = ask("How much does the pump of Pelwiness lift?");

        assertThat(other.abstained()).isTrue();
        assertThat(other.reason()).contains("No memory knows “Pelwiness”");
        assertThat(other.nearest())
                .extracting(Answer.Near::text)
                .first()
                .asString()
                .contains("Pelliness");
        assertThat(ask("How much does the pump of Bordewick lift?").abstained())
                .as("nothing is spelt nearly so")
                .isTrue();
        assertThat(ask("how much does the pump of peliness lift").text()).contains("6507");
    }

    @Test
    void aNameIsKnownWhereverItsCapitalsStand() throws IOException {
        Map<String, String> notes = Map.of("radio.md", "The Meshlamp gateway listens on port 4403.\n");

        assertThat(ask("Which port does the MeshLamp gateway listen on?", notes).text())
                .contains("4403");
    }

    @Test
    void aProgramWithAHyphenInItsNameHasADefinitionToo() throws IOException {
        Map<String, String> notes = Map.of(
                "README.md",
                "# wick-trim\n\nRewritten from the ground in 2024.\n\n`wick-trim` is a program that trims wicks.\n");

        assertThat(ask("What is wick-trim?", notes).text()).contains("trims wicks");
    }

    @Test
    void aRecordWithAnAddressIsFoundByItsEnglishWords() throws IOException {
        Map<String, String> notes = Map.of(
                "fairs.csv",
                "name,url,city\nLampCon Germany,https://lampcon.de/en,Husum\nWick Days,https://example.org,Leeds\n");

        assertThat(ask("Which city is LampCon Germany in?", notes).text()).contains("Husum");
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 90})
    void aNameThatManyOtherClaimsHaveIsNotCalledUnknown(int claims) throws IOException {
        Map<String, String> notes = Map.of(
                "keys.md",
                        IntStream.range(0, 60)
                                .mapToObj(i -> "The decimal code of tab key %d is %d.".formatted(i, i + 100))
                                .collect(Collectors.joining("\n\n")),
                "boards.md",
                        IntStream.range(0, claims)
                                .mapToObj(i -> "Ardent sells board %d.".formatted(i))
                                .collect(Collectors.joining("\n\n")));

        assertThat(ask("What is the decimal code of the tab key of an Ardent?", notes)
                        .reason())
                .doesNotContain("No memory knows");
    }

    @Test
    void whatHasNothingToDoWithAnUnknownNameIsNotShown() throws IOException {
        Answer none = ask("How many countries did Bordewick cross by boat?");

        assertThat(none.reason()).isEqualTo("No memory knows “Bordewick”.");
        assertThat(none.nearest()).isEmpty();
    }

    @Test
    void aSlipOfThePenIsReadAsTheWordThatMemoryHas() throws IOException {
        assertThat(ask("How do I start the lantren again?").text()).endsWith("systemctl restart lantern");
        assertThat(ask("Who won the football match?").abstained()).isTrue();
    }

    @Test
    void whatWasMovedOnTheDayOfItsNoteIsTheAnswer() throws IOException {
        Answer moved = ask(
                "When is the summer party?",
                Map.of(
                        "plans.md",
                        "---\ndate: 2026-05-02\n---\nThe summer party is on Friday 12 June.\n\nWe need two tents.\n\nThe summer party moved to Saturday 20 June.\n"));

        assertThat(moved.text()).contains("20 June");
        assertThat(moved.before()).map(Answer.Near::text).contains("The summer party is on Friday 12 June.");
    }

    private static final Map<String, String> IN_OTHER_LANGUAGES = Map.of(
            "ruderclub.md", """
                    # Ruderclub

                    ## Mitgliedschaft

                    Die Kündigungsfrist beträgt sechs Wochen zum Quartalsende. Der Jahresbeitrag beträgt 84 Euro.
                    Jugendliche rudern bis zum vollendeten 16. Lebensjahr nur in Begleitung.

                    ## Bootshaus

                    Die Übernachtung im Bootshaus ist untersagt. Eine Änderung der Hausordnung beschließt der Vorstand.
                    """,
            "jardin.md", """
                    # Jardin partagé

                    La cotisation annuelle est de 25 euros. Les outils sont rangés dans la cabane verte. La convocation est envoyée par le secrétaire.
                    """,
            "huerto.md", """
                    # Huerto vecinal

                    La cuota de socio es de 12 euros al año. El riego se enciende con la llave azul. Las semillas se guardan en el armario.
                    """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Wie lange ist die Frist für eine Kündigung?   | sechs Wochen
            Wie hoch ist der Beitrag im Ruderclub?        | 84 Euro
            Darf ich im Bootshaus übernachten?            | untersagt
            Bis wann rudern Jugendliche nur in Begleitung? | Lebensjahr nur
            Combien coûte la cotisation ?                 | 25 euros
            Où faut-il ranger les outils ?                | cabane verte
            ¿Cuánto cuesta la cuota?                      | 12 euros
            ¿Cómo puedo encender el riego?                | llave azul
            """)
    void germanFrenchAndSpanishAreAnsweredInOtherFormsOfTheirWords(String question, String words) throws IOException {
        assertThat(ask(question, IN_OTHER_LANGUAGES).text()).contains(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Wie hoch ist die Miete für das Bootshaus?",
                "Wer ist im Vorstand für die Kasse zuständig?",
                "Darf ich im Bootshaus grillen?",
                "Combien coûte la cabane ?",
                "¿Cuánto cuestan las semillas?"
            })
    void whatTheyOnlySpeakOfIsNoAnswer(String question) throws IOException {
        assertThat(ask(question, IN_OTHER_LANGUAGES).abstained()).isTrue();
    }

    @Test
    void aSentenceThatOnlyRepeatsAGermanQuestionIsNoAnswer() throws IOException {
        assertThat(ask("Wie funktioniert die Anmeldung?", Map.of("a.md", "So funktioniert die Anmeldung hier.\n"))
                        .abstained())
                .isTrue();
    }

    @Test
    void theRulesOfOneClubAreNoAnswerOnAnotherThatIsNamed() throws IOException {
        Map<String, String> clubs = Map.of(
                "a.md",
                        "# Satzung Ruderclub Plön\n\n## Beiträge\n\nDer Jahresbeitrag für jugendliche Mitglieder beträgt 60 Euro. Das Stimmrecht ist nicht übertragbar.\n",
                "b.md", "# Satzung Schachverein Eutin\n\n## Beiträge\n\nJugendliche zahlen 25 Euro im Jahr.\n");

        assertThat(ask("Wie hoch ist der Jahresbeitrag für jugendliche Mitglieder im Schachverein?", clubs)
                        .text())
                .doesNotContain("60");
        assertThat(ask("Ist das Stimmrecht im Schachverein übertragbar?", clubs).abstained())
                .isTrue();
        assertThat(ask("Wie hoch ist der Jahresbeitrag für jugendliche Mitglieder im Ruderclub?", clubs)
                        .text())
                .contains("60");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        changes.md         | # Changes~~## v1.2.0~~- Added dark themes.~~## v1.1.0~~- Fixed the clock. | Which version added dark themes?              | dark themes
        drives.md          | Avoid slow drives for busy pools.                                        | What should slow drives not be used for?      | busy pools
        homepilot/setup.md | The nightly backup starts at 3:15.                                       | When does the nightly backup of Home Pilot start? | 3:15
        radio.md           | The Jawbreaker has a clock of 25 MHz.                                    | What clock does the Jawbraker have?           | 25 MHz
        """)
    void anAnswerIsNotRefusedForItsForm(String file, String text, String question, String words) throws IOException {
        assertThat(ask(question, Map.of(file, text.replace('~', '\n') + "\n")).text())
                .contains(words);
    }

    @Test
    void theRowOfAnotherKeyIsNoAnswerThoughItsTableHasThatKey() throws IOException {
        Map<String, String> keys =
                Map.of("keys.md", "# Key codes\n\n| Key | Code |\n|---|---|\n| KEY_F16 | 243 |\n| KEY_F13 | 240 |\n");

        assertThat(ask("What is the code of the key F13?", keys, 0.1).text()).doesNotContain("243");
    }

    @Test
    void aNameWithADigitIsFoundInTheNameOfItsFileAndInALongerName() throws IOException {
        assertThat(ask("How long is a ban in guard2go?", Map.of("guard2go.md", "A ban lasts for ten minutes.\n"), 0.5)
                        .text())
                .contains("ten minutes");
        assertThat(ask(
                                "How do I lift a ban in guard2go?",
                                Map.of("a.md", "To lift a ban, run `guard2go-client free`.\n"),
                                0.5)
                        .text())
                .contains("free");
    }
}
