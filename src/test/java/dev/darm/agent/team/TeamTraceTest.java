package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.agent.Course;
import dev.darm.codec.Hash;
import dev.darm.model.ModelRequest;
import dev.darm.model.ModelTerms;
import dev.darm.model.Prompt;
import dev.darm.model.Router;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The answer of a team before its run has ended, and after. */
class TeamTraceTest {

    private static final Errand RIDDLE =
            new Errand("Solve the riddle", TeamTool.Client.of("ada"), ModelRequest.USUAL, TeamBench.AMPLE, false);

    private final TeamBench bench = new TeamBench("");
    private final Router router = bench.workshop.router();
    private final List<TeamResult> soFar = new CopyOnWriteArrayList<>();
    private final TeamResult result;

    /** The small model drafts 3, and the large one makes 7 of it. */
    TeamTraceTest() {
        bench.world.serve("small", call -> "ANSWER: 3");
        bench.world.serve("large", call -> "Three\nand four. ANSWER: 7");
        Team team = TeamBench.team("""
            layers = [{ name = draft, agents = [{ name = a, role = clerk, count = 2 }] }
              { name = review, agents = [{ name = b, role = sceptic, grade = large }] }]""");
        result = TeamBench.done(
                bench.runner.run(team, RIDDLE, bench.cancellation, line -> {}, told -> soFar.add(told.get())));
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private double likely(String model) {
        return router.route(router.question(new Prompt("", ""), RIDDLE.task(), ModelTerms.USUAL)).stream()
                .filter(option -> option.model().name().equals(model))
                .findFirst()
                .orElseThrow()
                .likely();
    }

    @Test
    void eachAnswerOfAnAgentIsToldAsWhatStandsIfTheNodeIsLost() {
        assertThat(soFar)
                .extracting(one -> one.answer() + (one.doubtful() ? "?" : "") + ", " + one.why())
                .containsExactly(
                        ", its node was lost in the layer draft",
                        "3?, its node was lost in the layer draft",
                        "3, its node was lost in the layer review");
        assertThat(result.answer()).isEqualTo("7");
        assertThat(result.layers()).hasSize(2);
    }

    @Test
    void aThumbDownCountsAgainstThoseWhoGaveTheAnswer() {
        double small = likely("small");
        double large = likely("large");

        TeamTrace.of(RIDDLE, result, router, false).wasWrong().run();

        assertThat(likely("large")).isLessThan(large);
        assertThat(likely("small")).isEqualTo(small);
    }

    @Test
    void theTraceHasEachLayerWithItsReasoningAndTheGate() {
        assertThat(TeamTrace.of(RIDDLE, result, router, false).output()).containsExactly(Hash.of("7"));
        assertThat(TeamTrace.of(RIDDLE, soFar.getFirst(), router, false).output())
                .isEmpty();
        assertThat(TeamTrace.of(RIDDLE, result, router, false).course().stages())
                .extracting(Course.Stage::said)
                .containsExactly(
                        "draft: 2 of 2 agents answered, 0 as the team did (small)",
                        "a answered “3”",
                        "review: 1 of 1 agents answered, 1 as the team did (large)",
                        "b wrote “Three and four.”, and answered “7”",
                        "commit, at a confidence of 1.00 and an uncertainty of 0.00; all layers have worked");
        assertThat(TeamTrace.of(RIDDLE, soFar.get(1), router, false)
                        .course()
                        .belief()
                        .orElseThrow()
                        .uncertainty())
                .isEqualTo(0.5);
    }
}
