package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Notes in four languages, asked about in other words and in other languages, with the sentence encoder. */
class GlossedAnswersTest {

    private static final String[] NOTES = {
        "Der Jahresbeitrag von 48 Euro wird im Februar abgebucht.",
        "Der Austritt ist mit einer Frist von sechs Wochen möglich.",
        "Das Sommerfest findet am 12. Juli auf der Obstwiese statt.",
        "Der Ersatzschlüssel für die Werkstatt liegt bei Frau Ottinger.",
        "Les vélos se rangent dans la cave, derrière la chaufferie.",
        "La bibliothèque ferme à 18 heures le samedi.",
        "Le ramassage des ordures a lieu le jeudi matin.",
        "El alquiler del piso es de 650 euros al mes.",
        "Los perros no pueden entrar en la piscina.",
        "El fontanero viene el martes para arreglar la ducha.",
        "The backup of the photos runs every night at two.",
        "The ladder hangs behind the door of the garage."
    };

    @SuppressWarnings("NullAway.Init")
    private static AgentWithNotes agent;

    @SuppressWarnings("NullAway.Init")
    private static Sentences sentences;

    @BeforeAll
    static void learn() throws IOException {
        sentences = new Sentences();
        agent = new AgentWithNotes(Optional.of(sentences));
        for (int i = 0; i < NOTES.length; i++) agent.learn("note-" + (char) ('a' + i) + ".txt", NOTES[i]);
    }

    @AfterAll
    static void close() throws IOException {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Wie hoch ist der Beitrag pro Jahr?            | 48 Euro
            Wer verwahrt den Schlüssel der Werkstatt?     | Ottinger
            Ersatzschlüssel Werkstatt                     | Ottinger
            Où mettre ma bicyclette ?                     | cave
            Quel jour passe la collecte des déchets ?     | jeudi
            ¿Cuánto pagamos por el piso?                  | 650
            ¿Cuándo reparan la ducha?                     | martes
            """)
    void otherWordsAreUnderstood(String question, String words) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).as("%s", answer).contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            When is the summer party?                     | 12. Juli
            When does the library close on Saturday?      | 18 heures
            How much is the Jahresbeitrag?                | 48 Euro
            How much is the rent?                         | 650
            Wann läuft die Sicherung der Fotos?           | every night
            Où est l'échelle ?                            | behind the door
            Wann kommt der Klempner?                      | martes
            """)
    void anAnswerMayBeInAnotherLanguage(String question, String words) throws IOException {
        Answer answer = agent.ask(question);

        assertThat(answer.text()).as("%s", answer).contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Wie hoch ist die Miete?      | Die Miete beträgt 840 Euro im Monat. | Die Miete wurde auf 895 Euro erhöht.
            ¿Cuánto es el alquiler?      | El alquiler es de 720 euros al mes.  | El alquiler ha subido a 765 euros al mes.
            Qui est le trésorier ?       | Le trésorier est Olivier Petit.      | Le trésorier est désormais Yann Morel.
            """)
    void anOlderValueIsNoAnswer(String question, String older, String later) throws IOException {
        try (AgentWithNotes dated = new AgentWithNotes(Optional.of(sentences))) {
            dated.learn("other.md", "The ladder hangs behind the door.");
            dated.learn("notes/2026-01-12.md", older);
            dated.learn("notes/2026-04-02.md", later);

            assertThat(dated.ask(question).text()).isEqualTo(later);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Wann ist die Weihnachtsfeier?
            Wie hoch ist die Aufnahmegebühr?
            À quelle heure ferme la piscine le dimanche ?
            ¿Cuánto cobra el fontanero?
            When does the library open on Monday?
            Wie lang ist die Leiter?
            """)
    void whatIsNotSaidIsNotAnswered(String question) throws IOException {
        assertThat(agent.ask(question).abstained()).isTrue();
    }
}
