package dev.darm.scenario.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.Contribution;
import dev.darm.agent.team.Team;
import dev.darm.agent.team.TeamResult;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.JobView;
import dev.darm.gateway.port.TeamPort;
import dev.darm.model.Budget;
import dev.darm.model.Cost;
import dev.darm.scenario.Work;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.trace.EventKind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Somebody who has a team work on a task, and sees to it that the run ends within its budget. Where its node goes down meanwhile, what it had told of its result stands. */
final class TeamUser {

    static final String WITHIN_BUDGET = "teams-within-budget";

    /** In reports, as the tier of the answer. */
    private static final String MODELLED = "team of modelled servers";

    /** For storing the team, and for the steps of a slow machine between its timer and the end. */
    private static final Duration LEEWAY = Duration.ofSeconds(15);

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Work.RunTeam work;
    private final Team team;
    private final SimulatedNode node;
    private final Engine engine;
    private final Observations seen;
    private final long begun;
    private boolean ended;
    private @Nullable TeamResult soFar;

    TeamUser(Work.RunTeam work, RunningFleet fleet, Observations seen) {
        this.work = work;
        this.team = Team.read(work.file());
        this.node = fleet.node(work.node());
        this.engine = fleet.engine();
        this.seen = seen;
        this.begun = engine.now();
    }

    void begin() {
        int incarnation = node.machine().incarnation();
        node.withTeams(port -> {
            ObjectNode request = JsonNodeFactory.instance
                    .objectNode()
                    .put("team", team.name())
                    .put("task", work.task());
            CompletableFuture.completedStage(team.json())
                    .thenCompose(json -> port.save(json).thenCompose(stored -> port.run(request, Optional.empty())))
                    .thenCompose(job -> follow(port, job, incarnation))
                    .whenComplete(this::judge);
            engine.at(begun + team.budget().time().plus(LEEWAY).toNanos(), () -> {
                if (!ended
                        && node.machine().runs(incarnation)
                        && !node.machine().frozen()) broken("it has not ended in its time");
            });
        });
    }

    /** As the command does: a look each second. */
    private CompletionStage<JobView> follow(TeamPort port, JobView job, int incarnation) {
        if (job.done()) return CompletableFuture.completedStage(job);
        if (job.soFar() instanceof TeamResult told) soFar = told;
        engine.at(engine.now() + LOOK.multipliedBy(2).toNanos(), () -> {
            if (!ended && soFar != null && !node.machine().runs(incarnation)) judge(soFar);
        });
        return port.job(job.id(), 0, (int) LOOK.toSeconds()).thenCompose(later -> follow(port, later, incarnation));
    }

    static CompletionStage<JobView> end(TeamPort port, JobView job) {
        return job.done()
                ? CompletableFuture.completedStage(job)
                : port.job(job.id(), 0, JobView.LONGEST_WAIT).thenCompose(later -> end(port, later));
    }

    private void judge(@Nullable JobView job, @Nullable Throwable refused) {
        ended = true;
        if (job == null) {
            engine.happened(node.machine(), EventKind.NODE, team.name(), "refused: " + refused, 0);
            return;
        }
        if (job.result() instanceof TeamResult result) judge(result);
        else broken("it failed: " + job.failure());
    }

    private void judge(TeamResult result) {
        ended = true;
        seen.told.merge(WITHIN_BUDGET, 1L, Long::sum);
        Budget budget = team.budget();
        Cost cost = result.cost();
        // joules are summed in floating point
        if (cost.tokens() > budget.tokens()
                || cost.calls() > budget.calls()
                || cost.joules() > budget.joules() * (1 + 1e-9)) broken("it cost " + cost + " of " + budget);
        engine.happened(
                node.machine(), EventKind.NODE, team.name(), result.stop() + ": " + result.answer(), cost.calls());
        engine.happened(node.machine(), EventKind.NODE, team.name() + " models", models(result), result.lost());
        engine.happened(
                node.machine(),
                EventKind.NODE,
                team.name() + " gate",
                result.verdict().stance().name(),
                0);
        seen.asked++;
        String tier = result.stop() == TeamResult.Stop.CACHED ? GatewayPort.Tier.RRC.name() : MODELLED;
        if (!result.answer().isEmpty()) seen.tiers.merge(tier, 1L, Long::sum);
        seen.asks.add(new RunSummary.Ask(
                begun,
                engine.localNow() - begun,
                result.answer().isEmpty() ? "" : tier,
                work.says().isEmpty() ? null : result.answer().contains(work.says())));
    }

    /** Those whose answers each layer had. */
    private static String models(TeamResult result) {
        return result.layers().stream()
                .map(layer -> layer.name()
                        + layer.answers().stream().map(Contribution::model).toList())
                .collect(Collectors.joining(" "));
    }

    private void broken(String how) {
        seen.broken.putIfAbsent(WITHIN_BUDGET, work.text() + ": " + how);
    }
}
