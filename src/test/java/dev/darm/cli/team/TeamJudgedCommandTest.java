package dev.darm.cli.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Made-up results in the layout of HumanEval's program. */
class TeamJudgedCommandTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private static String line(int task, boolean passed, String more) {
        return "{\"task_id\": \"HumanEval/%d\", \"passed\": %s%s}".formatted(task, passed, more);
    }

    private static List<String> results(int passing, int tokens) {
        return IntStream.range(0, 164)
                .mapToObj(task -> line(task, task < passing, ", \"cost\": {\"tokens\": " + tokens + "}"))
                .toList();
    }

    private String judged(List<String> team, List<String> alone) throws IOException {
        StringWriter out = new StringWriter();
        TeamJudgedCommand command = new TeamJudgedCommand();
        new CommandLine(command)
                .setOut(new PrintWriter(out))
                .parseArgs(
                        Files.write(folder.resolve("team"), team).toString(),
                        Files.write(folder.resolve("alone"), alone).toString());
        command.call();
        return out.toString().strip();
    }

    @Test
    void theDifferenceIsTakenTaskByTaskInWhateverOrderTheLinesStand() throws IOException {
        // 12 differences of 1 among 164 have a standard error of 0.0204; unpaired it would be 0.055
        assertThat(judged(results(94, 100), results(82, 100).reversed()))
                .isEqualTo(
                        "Beside one agent, on 164 tasks: the team 0.57 with 16,400 tokens, one agent 0.50 with 16,400; the difference is +0.07 ± 0.04 (95 %): the team is better.");
    }

    @Test
    void aTeamThatWinsWithMoreTokensGetsNoVerdict() throws IOException {
        assertThat(judged(results(94, 100), results(82, 50))).contains("no verdict");
    }

    @Test
    void samplesOfATaskCountAsOneAndWhatNoNodeCouldDoIsLeftOut() throws IOException {
        assertThat(judged(
                        List.of(line(0, true, ""), line(0, false, ""), line(1, true, "")),
                        List.of(line(0, true, ""), line(1, false, ", \"failure\": \"no node\""))))
                .contains("on 1 task: the team 0.50", "only one of the two did them: 1", "does not say its tokens");
    }

    @Test
    void aFileThatWasNotJudgedIsRefusedWithItsLine() {
        assertThatThrownBy(() ->
                        judged(results(1, 1), List.of("", "{\"task_id\": \"HumanEval/0\", \"completion\": \"\"}")))
                .hasMessageContaining("alone, line 2: expected task_id and passed");
    }
}
