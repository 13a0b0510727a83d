package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelsCommandsTest {

    private static final String ROUTE = "/darm/models/route";

    @Test
    void aQuestionIsRoutedAsThatOfATeamOnlyWhereTheOptionSaysSo() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says(ROUTE, 200, """
                    {"models": [{"name": "owl", "asked": true, "why": "it answers first"},
                                {"name": "wren", "asked": true, "why": "it gives a second opinion"}]}""");

            assertThat(node.darm("models", "route", "Add up 7", "--team").out())
                    .containsSubsequence("1. owl", "it answers first", "2. wren", "it gives a second opinion");
            assertThat(node.latest(ROUTE).path("team").asBoolean()).isTrue();

            node.darm("models", "route", "Add up 7");
            assertThat(node.latest(ROUTE).path("team").asBoolean()).isFalse();
        }
    }

    @Test
    void aTeachingPrintsBothKindsOfMisrouting(@TempDir Path folder) throws IOException {
        Path tasks = Files.writeString(folder.resolve("tasks.jsonl"), "{\"task\": \"Add up 7\", \"answer\": \"7\"}");
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/teams/teach", 200, """
                    {"id": "j", "done": true, "result": {"misrouted": {"tooLow": 0.05, "tooHigh": 0.125}}}""");

            assertThat(node.darm("models", "teach", tasks.toString()).out())
                    .contains("5.0 % too low", "12.5 % too high");
        }
    }

    @Test
    void theWarningOfAModelIsPrintedBelowIt() throws IOException {
        try (CannedNode node = new CannedNode()) {
            node.says("/darm/models", 200, """
                    {"models": [{"name": "owl", "warning": "too large"}]}""");

            assertThat(node.darm("models", "list").out()).containsSubsequence("owl", "warning: too large");
        }
    }
}
