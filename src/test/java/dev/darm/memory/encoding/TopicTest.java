package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Who built the Ald bridge?            | How long is it?               | How long is the Ald bridge?
            Where does Nora Falk live?           | What does she repair?         | What does Nora Falk repair?
            Where does Nora Falk live?           | When was her boat built?      | When was Nora Falk's boat built?
            Which port has the old attic router? | Where does the router stand?  | Where does the old attic router stand?
            What is the output of the boiler?    | And how heavy is it?          | And how heavy is the boiler?
            Where does the spare key hang?       | Since when?                   | Since when? (the spare key)
            Who built the Ald bridge?            | When did Nora sell her boat?  | When did Nora sell her boat?
            Who has the spare key?               | Where is the key kept?        | Where is the spare key kept?
            Who has the spare key?               | How much is the key deposit?  | How much is the key deposit?
            Who has the spare key?               | Who has the key?              | Who has the key?
            Who is the vice chair?               | Where does the chair live?    | Where does the chair live?
            Who built the Ald bridge?            | What does it cost to park?    | What does it cost to park?
            Where does the spare key hang?       | Who has the boat?             | Who has the boat?
            Where does the spare key hang?       | What happens this morning?    | What happens this morning?
            Who built the Ald bridge?            | Where does she live?          | Where does the person who built the Ald bridge live?
            Who is Nora Falk?                    | Where does she live?          | Where does Nora Falk live?
            Where does Nora Falk live?           | And Ivo Marsh?                | Where does Ivo Marsh live?
            Which port does quillbase use?       | what about inkwell            | Which port does inkwell use?
            Where does Nora Falk live?           | And the boat?                 | And the boat?
            When does the Ald bridge open?       | And Sunday?                   | And Sunday?
            when are pool sessions?              | where are they?               | where are pool sessions?
            Wer hat die Aldbrücke gebaut?        | Wie lang ist sie?             | Wie lang ist sie? (Aldbrücke)
            Wer hat die Aldbrücke gebaut?        | Wo gibt es das Boot?          | Wo gibt es das Boot?
            Qui a construit le pont Ald ?        | Quelle est sa longueur ?      | Quelle est sa longueur ? (le pont Ald)
            Qui a construit le pont Ald ?        | Où est-il, le bateau ?        | Où est-il, le bateau ?
            ¿Dónde vive Nora Falk?               | ¿Cuál es su profesión?        | ¿Cuál es su profesión? (Nora Falk)
            ¿Dónde vive Nora Falk?               | ¿Dónde está la llave?         | ¿Dónde está la llave?
            """)
    void aQuestionTakesWhatItLeavesOutFromTheOneBefore(String before, String question, String resolved) {
        assertThat(Topic.resolve(question, List.of(before))).isEqualTo(resolved);
    }

    @Test
    void aNameInSmallLettersIsATopicToo() {
        for (String before : List.of("which port does quillbase use?", "what is quillbase", "who wrote quillbase?"))
            assertThat(Topic.resolve(
                            "who is its admin?",
                            List.of("What is Orrby?", before, "how many users?", "Who is responsible?")))
                    .isEqualTo("who is quillbase's admin?");
    }

    @Test
    void theLatestQuestionThatNamesSomethingCounts() {
        assertThat(Topic.resolve("How old is it?", List.of("Who built the Ald bridge?", "What is Orrby?", "And why?")))
                .isEqualTo("How old is Orrby?");
        assertThat(Topic.resolve("How old is it?", List.of())).isEqualTo("How old is it?");
    }

    @Test
    void aPersonStaysTheTopicBesideAThingOfHers() {
        List<String> before = List.of("Where does Nora Falk live?", "When did she buy the tandem?");

        assertThat(Topic.resolve("What does she repair?", before)).isEqualTo("What does Nora Falk repair?");
        assertThat(Topic.resolve("How old is it?", before)).isEqualTo("How old is the tandem?");
        assertThat(Topic.resolve(
                        "What does she repair?",
                        List.of("Who built the Ald bridge?", "Where does Nora Falk keep her tandem?")))
                .isEqualTo("What does Nora Falk repair?");
    }

    @Test
    void whatAThingHasIsNoTopicAndAnotherNameIs() {
        List<String> before = List.of("Where does Quillbase run?", "What is its IP?");

        assertThat(Topic.resolve("Who owns it?", before)).isEqualTo("Who owns Quillbase?");
        assertThat(Topic.resolve("and inkwell?", before)).isEqualTo("What is inkwell's IP?");
        assertThat(Topic.resolve(
                        "Who owns it?", List.of("Where does Quillbase run?", "What is its IP?", "and inkwell?")))
                .isEqualTo("Who owns inkwell?");
    }
}
