package dev.darm.scenario.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.Team;
import dev.darm.agent.team.TeamTraining;
import dev.darm.gateway.port.JobView;
import dev.darm.metrics.Meter;
import dev.darm.node.DarmNode;
import dev.darm.scenario.TrainingTasks;
import dev.darm.scenario.Work;
import dev.darm.sim.trace.EventKind;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Somebody who has a team trained, and meanwhile counts the agents of teams on all nodes. A training whose node goes down is lost, but for its versions. */
final class TeamTrainer {

    static final String WITHIN_QUOTA = "teams-within-quota";

    private static final long COUNT_EVERY = 250_000_000L;

    private final Work.TrainTeam work;
    private final Team team;
    private final ObjectNode request;
    private final RunningFleet fleet;
    private final SimulatedNode node;
    private final Observations seen;
    private boolean ended;

    TeamTrainer(Work.TrainTeam work, RunningFleet fleet, Observations seen) {
        this.work = work;
        this.team = Team.read(work.file());
        this.request =
                TrainingTasks.request(work.tasks()).put("team", team.name()).put("rounds", work.rounds());
        this.fleet = fleet;
        this.node = fleet.node(work.node());
        this.seen = seen;
    }

    void begin() {
        int incarnation = node.machine().incarnation();
        node.withTeams(port -> {
            CompletableFuture.completedStage(team.json())
                    .thenCompose(json -> port.save(json).thenCompose(stored -> port.train(request)))
                    .thenCompose(job -> TeamUser.end(port, job))
                    .whenComplete(this::tell);
            DarmNode running = Objects.requireNonNull(node.node());
            count(incarnation, running.system().settings().config().getLong("darm.fabric.most-agents"));
        });
    }

    private void count(int incarnation, long quota) {
        if (ended || !node.machine().runs(incarnation)) return;
        long agents = fleet.nodes().stream()
                .filter(one -> one.node() != null)
                .mapToLong(one -> one.meters().read().getOrDefault(Meter.TEAM_AGENTS, 0L))
                .sum();
        seen.told.merge(WITHIN_QUOTA, 1L, Long::sum);
        if (agents > quota)
            seen.broken.putIfAbsent(
                    WITHIN_QUOTA, "%s: %d agents, and the quota is %d".formatted(work.text(), agents, quota));
        fleet.engine().at(fleet.engine().now() + COUNT_EVERY, () -> count(incarnation, quota));
    }

    private void tell(@Nullable JobView job, @Nullable Throwable refused) {
        ended = true;
        String end = job == null ? "refused: " + refused : "failed: " + job.failure();
        if (job != null && job.result() instanceof TeamTraining.Report report)
            end = "trained to version %d; warnings: %s; halted: %s"
                    .formatted(report.version(), report.warnings(), report.halted());
        fleet.engine().happened(node.machine(), EventKind.NODE, team.name(), end, 0);
    }
}
