package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What `darm ask` makes of a node's answer. */
class AskCommandTest {

    private static final String LATE = """
        {"error": {"code": "timeout", "message": "memory did not answer in time", "expected": "an answer in time"}}\
        """;

    private CannedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new CannedNode();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aContestedAnswerShowsBothSidesWithTheirSources() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "text": "The mast is 12 m high.", "abstained": false, "unsupported": [],
             "sources": [{"uri": "harbour.md", "line": 3}],
             "contested": {"text": "The mast is 15 m high.", "sources": [{"uri": "survey.md", "line": 8}]},
             "confidence": 0.9, "tier": "LTM", "inference": "extractive", "latencyMs": 2.5, "node": "node-1"}\
            """);

        CannedNode.Ran ran = node.darm("ask", "How high is the mast?");

        assertThat(ran.exit()).isZero();
        assertThat(ran.out().lines())
                .startsWith(
                        "The mast is 12 m high.",
                        "  source      harbour.md, line 3",
                        "Contested: this contradicts it, was agreed on as well, and evidence has not decided between"
                                + " them:",
                        "  The mast is 15 m high.",
                        "    source      survey.md, line 8");
    }

    @Test
    void aSessionKeepsTheQuestionThatNamedItsSubjectThroughAnyNumberThatFollowUp(@TempDir Path state)
            throws IOException {
        String refusal = "\"id\": \"a-1\", \"abstained\": true, \"reason\": \"Nothing.\"";
        System.setProperty("darm.state", state.toString());
        try {
            node.says("/darm/ask", 200, "{" + refusal + "}").darm("ask", "--session", "s", "Who built the Ald bridge?");
            node.says("/darm/ask", 200, "{" + refusal + ", \"understood\": \"How old is the Ald bridge?\"}");
            for (int i = 0; i < 14; i++) node.darm("ask", "--session", "s", "How old is it?");
        } finally {
            System.clearProperty("darm.state");
        }

        assertThat(node.latest("/darm/ask").path("after"))
                .hasSize(10)
                .first()
                .hasToString("\"Who built the Ald bridge?\"");
    }

    @Test
    void aSourceThatNamesNoDocumentIsToldInsteadOfWhatMemoryLacks() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "abstained": true, "reason": "Memory holds nothing on “mast”."}""");
        node.says("/darm/documents", 200, "{\"documents\": []}");

        assertThat(node.darm("ask", "--source", "harbour/", "How high is the mast?")
                        .out())
                .startsWith("No answer: No document's name begins with 'harbour/'")
                .doesNotContain("holds nothing");
    }

    @Test
    void anotherValueOfTheSameIsShownWithItsSource() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "text": "The pool opens at 6.", "abstained": false, "unsupported": [], "nearest": [],
             "sources": [{"uri": "town.md", "line": 3}],
             "otherwise": [{"text": "The pool opens at 8.", "sources": [{"uri": "pool.md", "line": 1}], "age": "UNKNOWN"}],
             "confidence": 0.9, "tier": "LTM", "inference": "extractive", "latencyMs": 2.5, "node": "node-1"}\
            """);

        assertThat(node.darm("ask", "When does the pool open?").out().lines())
                .startsWith(
                        "The pool opens at 6.",
                        "  source      town.md, line 3",
                        "But another source says otherwise, and nothing tells which is newer:",
                        "  The pool opens at 8.",
                        "    source      pool.md, line 1");
    }

    @Test
    void anAnswerThatDidNotComeInTimeIsAnErrorOfItsOwn() {
        CannedNode.Ran ran = node.says("/darm/ask", 504, LATE).darm("ask", "How high is the mast?");

        assertThat(ran.exit()).isEqualTo(124);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err())
                .startsWith("darm: no answer in time; try again.")
                .contains("answered 504: memory did not answer in time")
                .doesNotContain("{");
    }

    @Test
    void asJsonTheErrorIsJsonToo() throws IOException {
        CannedNode.Ran ran = node.says("/darm/ask", 504, LATE).darm("ask", "--json", "How high is the mast?");

        JsonNode said = NodeApi.JSON.readTree(ran.out());
        assertThat(ran.exit()).isEqualTo(124);
        assertThat(said.path("error").path("code").asText()).isEqualTo("timeout");
    }

    @Test
    void anAnswerHasItsDateAndWhatItWas() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "text": "Wick has version 4.", "abstained": false, "sources": [], "said": "2026-05-02",
             "before": {"text": "Wick has version 3.", "sources": []}}""");

        assertThat(node.darm("ask", "Which version has Wick?").out().lines())
                .startsWith(
                        "Wick has version 4.",
                        "Earlier it was:",
                        "  Wick has version 3.",
                        "  date        2026-05-02, by its source");
    }

    @Test
    void whatComesNearestIsShownAsThat() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "abstained": true, "reason": "Not sure: no memory answers this plainly.", "nearest": [{"text": "Wick is old.", "sources": []}]}""");

        assertThat(node.darm("ask", "Which version has Wick?").out().lines())
                .startsWith("Not sure. These come nearest:", "  Wick is old.");
    }

    @Test
    void ignoranceWithinAProjectIsNotThatOfAllMemory() {
        node.says("/darm/ask", 200, """
            {"id": "a-1", "abstained": true, "reason": "Memory holds nothing on Wick.", "nearest": []}""");

        assertThat(node.darm("ask", "--project", "shop", "Which version has Wick?")
                        .out()
                        .lines())
                .startsWith("No answer: Memory holds nothing on Wick.")
                .endsWith("Only what was told for the project shop was searched.");
    }
}
