package dev.darm.cli.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.agent.team.TeamTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Made-up tasks in the layouts of the benchmarks. */
class TaskFilesTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private List<TeamTask> read(String name, String text) throws IOException {
        return TaskFiles.read(Files.writeString(folder.resolve(name), text), 100);
    }

    @Test
    void choicesAreLetteredFromRowsAndFromLines() throws IOException {
        TeamTask task =
                new TeamTask("Of these,\nwhich is \"red\"?\n(A) grass\n(B) a rose\nAnswer with the letter.", "B", true);

        assertThat(read("a.csv", "\"Of these,\nwhich is \"\"red\"\"?\",grass,a rose,B\r\n\r\n"))
                .containsExactly(task);
        assertThat(read(
                        "a.csv",
                        "question,choice0,choice1,answer\n\"Of these,\nwhich is \"\"red\"\"?\",grass,a rose,1"))
                .containsExactly(task);
        assertThat(read("a.jsonl", """
            {"question": "Of these,\\nwhich is \\"red\\"?", "choices": ["grass", "a rose"], "answer": 1}""")).containsExactly(task);
    }

    @Test
    void theResultIsTakenOutOfAWorkedSolution() throws IOException {
        assertThat(read("b.jsonl", """
            {"question": "Two and three?", "answer": "2+3=<<2+3=5>>5\\n#### 5"}
            {"problem": "Half?", "solution": "So $\\\\boxed{\\\\frac{1}{2}}$."}
            {"problem": "Nine?", "solution": "So $\\\\boxed 9$."}
            {"examples": [{"input": "Close ( [", "target": "] )"}]}
            """))
                .allMatch(TeamTask::exact)
                .extracting(TeamTask::answer)
                .containsExactly("5", "\\frac{1}{2}", "9", "] )");
        assertThat(read("c.jsonl", "{\"task\": \"Who?\", \"answer\": \"Ada\"}"))
                .containsExactly(new TeamTask("Who?", "Ada"));
    }

    @Test
    void ofAFolderWithTooManyTheSameAreDrawnFromAllItsFiles() throws IOException {
        for (String subject : List.of("a", "b"))
            Files.write(
                    folder.resolve(subject + ".csv"),
                    IntStream.range(0, 50).mapToObj(n -> subject + n + ",x,y,A").toList());

        assertThat(TaskFiles.read(folder, 20))
                .hasSize(20)
                .containsAll(TaskFiles.read(folder, 10))
                .map(task -> task.task().charAt(0))
                .contains('a', 'b');
    }

    @Test
    void whatIsNoTaskIsRefusedWithItsPlace() {
        assertThatThrownBy(() -> read("d.jsonl", "{\"task\": \"a\"}\n{\"tsak\": \"b\"}\n"))
                .hasMessageContaining("d.jsonl, line 2: expected");
        assertThatThrownBy(() -> read("e.jsonl", "{\"task\": \"a\"}\nwords\n"))
                .hasMessageContaining("e.jsonl, line 2: this is no JSON");
        assertThatThrownBy(() -> read("f.csv", "q,x,y,A\nq,x,y,C\n")).hasMessageContaining("f.csv, row 2");
        assertThatThrownBy(() -> read("g.jsonl", "{\"prompt\": \"def f():\", \"entry_point\": \"f\"}"))
                .hasMessageContaining("its tests");
    }
}
