package dev.darm.cli.team;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.agent.team.RecalledClaims;
import dev.darm.agent.team.TeamResult;
import dev.darm.agent.team.TeamTool;
import dev.darm.agent.team.TeamVerdict;
import dev.darm.codec.Hash;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.model.Cost;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TeamRunCommandTest {

    private static String printed(TeamResult result) {
        StringWriter out = new StringWriter();
        new TeamRunCommand().print(new ObjectMapper().valueToTree(result), new PrintWriter(out));
        return out.toString();
    }

    private static TeamResult result(String answer, @Nullable String withheld, Skepticism.Stance stance, String doubt) {
        return new TeamResult(
                answer,
                withheld,
                new TeamVerdict(stance, new Skepticism.Belief(0.5, 0.5), doubt),
                List.of(),
                new RecalledClaims(List.of(Hash.of("seen")), List.of(), List.of()),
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
    }

    @Test
    void aDoubtIsToldWithItsReason() {
        assertThat(printed(result("red", null, Skepticism.Stance.FLAG, "it is contested")))
                .contains("doubtful it is contested")
                .doesNotContain("withheld");
        assertThat(printed(result("", "red", Skepticism.Stance.ABSTAIN, "only 1 said so")))
                .contains("No answer.", "withheld “red”: only 1 said so")
                .doesNotContain("doubtful");
    }

    @Test
    void aRunTellsItsMessagesAndWidthsUnlessTheCacheAnswered() {
        TeamResult result = result("red", null, Skepticism.Stance.COMMIT, "");

        assertThat(printed(result))
                .contains(
                        "8 sent; each to each: 6 within layers, 3 between them, 13 by",
                        "40 characters",
                        "one agent 12,288",
                        "beyond 500 agents");
        assertThat(printed(TeamResult.cached("Which?", new TeamTool.Excerpt("a.md:1", "Red."), 0.9)))
                .doesNotContain("messages", "width");
    }
}
