package dev.darm.cli.team;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.agent.team.TeamResult;
import dev.darm.agent.team.TeamTool;
import dev.darm.model.Cost;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TeamRunCommandTest {

    private static String printed(TeamResult result) {
        StringWriter out = new StringWriter();
        new TeamRunCommand().print(new ObjectMapper().valueToTree(result), new PrintWriter(out));
        return out.toString();
    }

    @Test
    void aRunTellsItsMessagesAndWidthsUnlessTheCacheAnswered() {
        TeamResult result = new TeamResult(
                "red",
                false,
                List.of(),
                TeamResult.Stop.DONE,
                "",
                Cost.NONE,
                1,
                List.of(new TeamResult.Stage("draft", 3, List.of(), null)),
                new TeamResult.Messages(6, 3, 13, 8, 500L),
                40,
                12_288,
                0,
                null);

        assertThat(printed(result))
                .contains(
                        "8 sent; each to each: 6 within layers, 3 between them, 13 by",
                        "40 characters",
                        "one agent 12,288",
                        "beyond 500 agents");
        assertThat(printed(TeamResult.cached("Which?", new TeamTool.Excerpt("a.md:1", "Red."))))
                .doesNotContain("messages", "width");
    }
}
