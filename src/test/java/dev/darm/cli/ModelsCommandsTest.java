package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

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
}
