package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The marks of a training, also on a node whose share of the quota of agents other runs have. */
class ExaminationTest {

    private static final String ONE = "layers = [{ name = all, agents = [{ name = one, role = adder }] }]";

    private final TeamBench bench = new TeamBench("", 1, Optional.empty());

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    void itWaitsForTheirEndAndGoesOn() {
        CompletableFuture<Examination.Mark> mark = refused();

        bench.workshop.places().giveBack(1);

        assertThat(TeamBench.done(mark).quality()).isEqualTo(1);
    }

    @Test
    void itCanBeCancelledMeanwhile() {
        CompletableFuture<Examination.Mark> mark = refused();

        bench.cancellation.cancel();

        assertThatThrownBy(() -> TeamBench.done(mark)).hasRootCauseMessage(Cancellation.WHY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .1                | 0.1
            Quality: .8       | 0.8
            .8. Mostly right. | 0.8
            Well... 1.        | 1
            """)
    void aVerifierMayLeaveOutTheZeroBeforeItsPoint(String verdict, double quality) {
        bench.world.serve("small", call -> "ANSWER: 5");
        bench.world.serve("large", call -> verdict);

        assertThat(TeamBench.done(new Examination(bench.runner, bench.workshop, TeamBench.AMPLE, bench.cancellation)
                                .of(TeamBench.team(ONE), new TeamTask("Add 2 and 3", "")))
                        .quality())
                .isEqualTo(quality);
    }

    private CompletableFuture<Examination.Mark> refused() {
        bench.world.serve("small", call -> "ANSWER: 5");
        bench.workshop.places().take(1);
        CompletableFuture<Examination.Mark> mark = new Examination(
                        bench.runner, bench.workshop, TeamBench.AMPLE, bench.cancellation)
                .of(TeamBench.team(ONE), new TeamTask("Add 2 and 3", "5"))
                .toCompletableFuture();
        // begun behind the first run, which by its end has been refused too
        assertThat(TeamBench.done(bench.runner.run(
                                TeamBench.team(ONE),
                                new Errand("Add 1 and 1", TeamTool.Client.of("ada"), 0.5, TeamBench.AMPLE, false),
                                new Cancellation(),
                                line -> {}))
                        .stop())
                .isEqualTo(TeamResult.Stop.NO_ROOM);
        return mark;
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "3500, true"})
    void aVerifierReadsAsMuchOfATaskAsItCanAndAlwaysItsEnd(int words, boolean cut) {
        bench.world.serve("small", call -> "ANSWER: 5");
        bench.world.serve("large", call -> "1");

        TeamBench.done(new Examination(bench.runner, bench.workshop, TeamBench.AMPLE, bench.cancellation)
                .of(TeamBench.team(ONE), new TeamTask("Read on. " + "word ".repeat(words) + "Add 2 and 3", "")));

        String prompt = bench.world.calls.getLast().prompt();
        assertThat(prompt).contains("verifier", "Read on.", "Add 2 and 3");
        assertThat(prompt.contains("characters are left out")).isEqualTo(cut);
    }

    @ParameterizedTest
    @CsvSource({".5, 5, 0", ".5, 0.5, 1", "-.5, -0.5, 1", "−5, 5, 0", "−5, -5, 1", "See p.5, see p 5, 1"})
    void aPointAndAMinusBelongToTheirNumber(String answer, String right, double quality) {
        assertThat(new TeamTask("", right).quality(answer)).isEqualTo(quality);
    }
}
