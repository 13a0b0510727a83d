package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceRefTest {

    @ParameterizedTest
    @CsvSource({
        "a/page.HTML, true",
        "book.epub#2, true",
        "notes.md, false",
        "a.pdf/notes.txt, false",
        "page.html.md, false"
    })
    void theLineOfAFileThatWasConvertedIsNotPassedOffAsOneOfTheFile(String uri, boolean converted) {
        assertThat(SourceRef.words(uri, 7, 0)).isEqualTo(uri + ", line 7" + (converted ? " of its text" : ""));
    }

    @Test
    void aPageCountsThroughAllPartsOfItsFile() {
        assertThat(SourceRef.words("book.pdf#volume-2#part-3", 7, 412)).isEqualTo("book.pdf, page 412");
    }
}
