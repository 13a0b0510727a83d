package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that are statements of their own, and lines that only look so. */
class UnclosedLinesTest {

    private static List<String> read(String text) {
        return DocumentReader.read("note.md", text, Instant.EPOCH).passages().stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(one -> one.source().line() + " " + one.claim().text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "<br>\n", "<br />\n", "  \n", "\\\n"})
    void statementsBeforeAQuestionAreKeptEachByItself(String between) {
        assertThat(read(String.join(
                        between,
                        "The kiln key hangs behind the fuse box",
                        "The glaze order is due on Friday",
                        "Can somebody open the yard?")))
                .containsExactly("1 The kiln key hangs behind the fuse box.", "2 The glaze order is due on Friday.");
    }

    @Test
    void linesThatBeginWithNamesAreSentencesWhereNoneHasAFullStop() {
        assertThat(read("Orla has the keys\nBram is away until June"))
                .containsExactly("1 Orla has the keys.", "2 Bram is away until June");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The ferry is named after the old harbour master\nOrla Finch and has two decks.",
                "The court has sat in Delft and later in\nThe Hague since it was founded.",
                "The kiln is fired on Mondays, and its key hangs behind the box\nthat is next to the door"
            })
    void wrappedProseStaysOneSentence(String text) {
        assertThat(read(text)).containsExactly("1 " + text.replace('\n', ' '));
    }

    @Test
    void codeIsLeftAlone() {
        assertThat(read("Run this:\n\n```\nThe pump is on\nThe valve is shut\n```"))
                .containsExactly("1 Run this: The pump is on; The valve is shut");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[%s]]", "[%s](people.md)", "%s"})
    void namesWithWhatTheyAreBecomeAClaimEach(String form) {
        assertThat(read(form.formatted("Orla Finch") + " - Harbour master, who has the keys\n"
                        + form.formatted("Bram Holt") + " - a baker who lives alone"))
                .containsExactly(
                        "1 Orla Finch - Harbour master, who has the keys", "2 Bram Holt - a baker who lives alone");
    }

    @Test
    void aLogInTagsIsAChat() {
        String line = "<span>[9:0%d]</span> <span>&lt;%s&gt; %s</span><br />\n";

        assertThat(read("<span>[9:00]</span> <span>* orla has joined #pots</span><br />\n"
                        + line.formatted(1, "orla", "the kiln key is behind the fuse box")
                        + line.formatted(2, "tess", "can somebody open the yard?")
                        + line.formatted(3, "bram", "the wheel needs a new belt")))
                .hasSize(2)
                .anyMatch(claim -> claim.endsWith("orla: the kiln key is behind the fuse box"));
    }
}
