package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.model.ScriptedServers;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** Files, trainings and rollbacks of one team in turn; its versions are told apart by their prompts. */
class TeamHistoryTest {

    private final ScriptedServers book = new ScriptedServers();
    private TeamHistory history = TeamBench.done(TeamHistory.read(book, "crew"));

    private static Team team(String prompt) {
        return TeamBench.team(
                "layers = [{ name = one, agents = [{ name = a, role = clerk, prompt = " + prompt + " }] }]");
    }

    private void run(String prompt) {
        history = TeamBench.done(history.withFile(book, team(prompt)));
    }

    private void train(String prompt) {
        history = TeamBench.done(history.with(
                        book, team(prompt), TeamHistory.Origin.CRITIC, "", OptionalDouble.empty(), "")
                .thenCompose(next -> next.with(book, new TeamHistory.Signal("a task", prompt, "", true, false))));
    }

    private void backTo(int number) {
        history = TeamBench.done(history.backTo(book, history.version(number).orElseThrow()));
    }

    private Team now() {
        return history.current().orElseThrow().team();
    }

    @Test
    void rollbacksPassOverAVersionThatWasRolledBackBefore() {
        run("first");
        train("second");
        train("rejected");
        backTo(history.previous());
        train("fifth");

        backTo(history.previous());
        assertThat(now()).isEqualTo(team("second"));
        backTo(history.previous());
        assertThat(now()).isEqualTo(team("first"));
        assertThat(history.previous()).isZero();
    }

    @Test
    void aRollbackToARollbackGoesOnFromWhatThatBroughtBack() {
        run("first");
        train("second");
        train("rejected");
        backTo(2);
        backTo(4);

        assertThat(history.previous()).isOne();
    }

    @Test
    void aFileKeepsItsTrainingAndItsSignalsAfterARollbackFromAnother() {
        run("first");
        train("trained");
        run("edited");
        train("other");
        backTo(2);

        run("first");

        assertThat(now()).isEqualTo(team("trained"));
        assertThat(history.versions()).hasSize(5);
        assertThat(history.signals()).extracting(TeamHistory.Signal::change).containsExactly("trained");

        run("edited");

        assertThat(now()).isEqualTo(team("edited"));
    }
}
