package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolTextTest {

    @Test
    void whatOthersSayOtherwiseIsToldWithItsSourceAndAge() throws JsonProcessingException {
        String told = ToolText.answer(new ObjectMapper().readTree("""
                {"text": "The pool opens at 6.", "support": "agreed by 3 of 4", "confidence": 0.9, "nearest": [],
                 "sources": [{"uri": "town.md", "line": 3}],
                 "otherwise": [{"text": "The pool opens at 8.", "sources": [{"uri": "pool.md", "line": 1}], "age": "NEWER"}]}\
                """));

        assertThat(told.lines())
                .containsExactly(
                        "\u201CThe pool opens at 6.\u201D (agreed by 3 of 4; town.md, line 3; confidence 0.90)",
                        "But another source says otherwise, and later: \u201CThe pool opens at 8.\u201D (pool.md, line 1). Tell both.");
    }

    @Test
    void aFindNamesWhatHasOutdatedIt() throws JsonProcessingException {
        String told = ToolText.finds(new ObjectMapper().readTree("""
                {"found": [{"text": "The pool opens at 6.", "support": "agreed by 3 of 4", "sources": [],
                            "outdatedBy": {"text": "The pool opens at 8."}}]}\
                """));

        assertThat(told.lines()).last().isEqualTo("  outdated by: \u201CThe pool opens at 8.\u201D");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"trouble": "it did not answer in time"} | true
            {"sentences": 1, "away": []}             | false
            null                                     | false
            """)
    void whoForgetsIsToldWhereTheSwarmMayNotHave(String swarm, boolean told) throws JsonProcessingException {
        ObjectMapper json = new ObjectMapper();

        String text = ToolText.forgotten(
                json.readTree("{\"text\": \"The hut has a dog.\"}"),
                json.readTree("{\"height\": 7, \"swarm\": " + swarm + "}"));

        assertThat(text.contains(ToolText.LEFT_IN_SWARM)).as(text).isEqualTo(told);
    }
}
