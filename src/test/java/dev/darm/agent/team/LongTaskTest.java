package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.model.ScriptedServers;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A task of 40,000 characters for the model of {@code darm.model.url}. */
class LongTaskTest {

    private static final String MODEL = "servers = [], url = \"http://own/v1\", name = own, context = ";

    private static TeamResult run(String team, int context) {
        try (TeamBench bench = new TeamBench(team, 10, Optional.empty(), MODEL + context)) {
            bench.world.serve("own", call -> "ANSWER: hay");
            return bench.run(
                    "layers = [{ name = one, agents = [{ name = a, role = anna }] }]", "Hay lies. ".repeat(4_000));
        }
    }

    @Test
    void itIsReadWholeWhereTheContextIsSaidToHoldIt() {
        assertThat(run("", 128_000).answer()).isEqualTo("hay");
    }

    @Test
    void itsRefusalNamesTheSettingThatStandsInTheWay() {
        assertThat(run("", 0).why()).contains("8192 tokens", "darm.model.context");
        assertThat(run("working-memory = 4000", 128_000).why()).contains("4000 tokens", "darm.team.working-memory");
    }

    @Test
    void aContextThatHoldsNoPromptIsRefused() {
        assertThatThrownBy(() -> new ScriptedServers().router(MODEL + 128))
                .hasMessageContaining("darm.model.context")
                .hasMessageContaining("from 256");
    }

    @Test
    void tasksThatBeginAlikeAreToldApartByWhatTheyAsk() {
        String brief = "Answer briefly.\n\nWhat is the gate code?";

        assertThat(TaskPieces.of(brief, 10_000).question()).isEqualTo(brief);
        assertThat(TaskPieces.of("Follow these.\n\n" + "An example.\n".repeat(200) + "What is the gate code?", 10_000)
                        .question())
                .isEqualTo("Follow these.\nWhat is the gate code?");
    }

    @Test
    void aLongInstructionGoesWithEachPieceAsFarAsHalfOfIt() {
        String instruction = "Mind this. ".repeat(150) + "List the dates.";
        String task = instruction + "\n\n" + "Some text. ".repeat(2_000);

        assertThat(TaskPieces.of(task, 6_000).pieces())
                .hasSizeGreaterThan(3)
                .allMatch(piece -> piece.startsWith(instruction));
        assertThat(TaskPieces.of(task, 6_000).isInstructionCut()).isFalse();
        assertThat(TaskPieces.of(task, 2_000).isInstructionCut()).isTrue();
        assertThat(TaskPieces.of("n1 is up\n".repeat(12_000) + "\nWhich host failed?", 12_000)
                        .pieces())
                .hasSize(10)
                .allMatch(piece -> piece.contains("Which host failed?"));
    }
}
