package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Headings;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    docs/wick-trimming.rst       | Trimming/By hand | wick Trimming/By hand
                    wick.1.md                    | OPTIONS          | wick OPTIONS
                    wick.txt                     | WICK(1)/NAME     | WICK(1)/NAME
                    /srv/wick/README.md#part-2   | Install          | wick Install
                    C:\\notes\\040_oil.md        | ''               | oil
                    books/wick.pdf#volume-2#part-3 | Oil            | wick Oil
                    2026-03-04.md                | ''               | ''
                    /                            | Oil              | Oil
                    agent:ada/farm/-/2026-03-04-ab | mill           | mill
                    """)
    void theNameOfADocumentSaysWhatItsTitleDoesNot(String uri, String headings, String expected) {
        assertThat(String.join("/", Subject.headings(uri, Headings.join(List.of(headings.split("/"))))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /srv/ferry-handbook/leave.md | Sick leave | ferry handbook/Sick leave
                    wick/README.md               | Install    | wick Install
                    docs/oil.md                  | ''         | oil
                    agent:ada/farm/-/2026-03-04-ab | mill     | mill
                    """)
    void theFolderTellsWhatNeitherDoes(String uri, String heading, String expected) {
        assertThat(String.join("/", Subject.place(uri, heading))).isEqualTo(expected);
    }
}
