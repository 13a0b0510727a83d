package dev.darm.agent.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.fabric.AgentQuota;
import dev.darm.model.ModelRequest;
import dev.darm.model.ScriptedServers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgentPlacesTest {

    /** Two agents, and one for their synthesis. */
    private static final String THREE =
            "layers = [{ name = one, join = synthesis, agents = [{ name = a, role = clerk, count = 2 }] }]";

    @Test
    void theSharesOfAllNodesAreTheQuotaAndDifferByOneAtMost() {
        for (int nodes = 1; nodes <= 20; nodes++)
            for (int quota : List.of(1, 7, 64, 4_096)) {
                List<String> names = IntStream.range(0, nodes)
                        .mapToObj(number -> "n" + number)
                        .toList();
                var shares = names.stream()
                        .mapToInt(name -> new AgentQuota(quota).share(name, names.reversed()))
                        .summaryStatistics();

                assertThat(shares.getSum()).isEqualTo(quota);
                assertThat(shares.getMax() - shares.getMin()).isLessThanOrEqualTo(1);
            }
    }

    @Test
    void aSecondRunIsRefusedWhileTheFirstHasThePlacesAndTakesThemOnceThatHasEnded() {
        try (TeamBench bench = new TeamBench("", 5, Optional.empty())) {
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            bench.world.serve("small", call -> {
                begun.complete(true);
                return call.prompt().contains("Task: Wait") ? ScriptedServers.HANGS : "ANSWER: 7";
            });
            Cancellation cancellation = new Cancellation();
            CompletionStage<TeamResult> first = bench.runner.run(
                    TeamBench.team(THREE),
                    new Errand("Wait", TeamTool.Client.of("ada"), ModelRequest.USUAL, TeamBench.AMPLE, false),
                    cancellation,
                    line -> {});
            TeamBench.done(begun);

            TeamResult refused = bench.run(THREE, "Add");
            assertThat(refused.stop()).isEqualTo(TeamResult.Stop.NO_ROOM);
            assertThat(refused.why())
                    .contains("takes 3 agents", "is 5, of which other runs have 3", "darm.fabric.most-agents");
            assertThat(refused.cost().calls()).isZero();

            cancellation.cancel();
            TeamBench.done(first);
            for (int again = 0; again < 3; again++)
                assertThat(bench.run(THREE, "Add").answer()).isEqualTo("7");
        }
    }
}
