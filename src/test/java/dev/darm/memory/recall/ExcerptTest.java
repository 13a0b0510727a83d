package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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

    @Test
    void aShortClaimIsReadAsItIs() {
        assertThat(Excerpt.shortened("Model: Storm; Weight: 700 g", Question.of("What is a lamp?")))
                .isEqualTo("Model: Storm; Weight: 700 g");
    }
}
