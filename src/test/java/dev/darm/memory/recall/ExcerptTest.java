package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The part of a long claim that the reranker reads. */
class ExcerptTest {

    private static final String ROW =
            "Model: Storm; " + "Finish: brass, polished by hand; ".repeat(20) + "Weight: 700 g";

    @Test
    void itHasTheNameOfARowAndTheCellThatIsAskedFor() {
        assertThat(Excerpt.shortened(ROW, Question.of("What is the weight of the Storm?")))
                .startsWith("Model: Storm; Finish")
                .endsWith("; Weight: 700 g")
                .hasSizeLessThan(300);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How do I trim a lantern with wick?    | wick.txt           | How do I trim a lantern?
            Where does Wick keep its log?         | wick/README.md     | Where does it keep its log?
            Does oil-can oil the hinges?          | oil-can-README.md  | Does it oil the hinges?
            What does --wick do?                  | wick.txt           | What does --wick do?
            Where is wick.conf, or wicker?        | wick.txt           | Where is wick.conf, or wicker?
            Does lamp++ start? (and $1)           | lamp++.md          | Does it start? (and $1)
            How do I mount a disk with mount?     | mount.8.md         | How do I mount a disk?
            How do I restore?                     | how-to-backup.md   | How do I restore?
            Who keeps the notes?                  | notes.txt          | Who keeps the notes?
            """)
    void aSecondReadingIsNotToldOfTheDocument(String question, String uri, String within) {
        assertThat(Excerpt.withinDocument(question, uri)).isEqualTo(within);
    }

    @Test
    void aShortClaimIsReadAsItIs() {
        assertThat(Excerpt.shortened("Model: Storm; Weight: 700 g", Question.of("What is a lamp?")))
                .isEqualTo("Model: Storm; Weight: 700 g");
    }
}
