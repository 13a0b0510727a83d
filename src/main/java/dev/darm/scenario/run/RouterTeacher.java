package dev.darm.scenario.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.RouterTeaching;
import dev.darm.gateway.port.JobView;
import dev.darm.scenario.TrainingTasks;
import dev.darm.scenario.Work;
import dev.darm.sim.trace.EventKind;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Somebody who has the router taught; the trace tells what came of it. */
final class RouterTeacher {

    private RouterTeacher() {}

    static void begin(Work.Teach work, RunningFleet fleet) {
        ObjectNode request = TrainingTasks.request(work.tasks());
        SimulatedNode node = fleet.node(work.node());
        node.withTeams(port -> CompletableFuture.completedStage(request)
                .thenCompose(port::teach)
                .thenCompose(job -> TeamUser.end(port, job))
                .handle((job, refused) -> job == null ? "refused: " + refused : words(job))
                .thenAccept(end -> fleet.engine().happened(node.machine(), EventKind.NODE, "router", end, 0)));
    }

    private static String words(JobView job) {
        if (!(job.result() instanceof RouterTeaching.Report report)) return "failed: " + job.failure();
        if (report.curve() == null) return "taught, without a curve; halted: " + report.halted();
        return String.format(
                Locale.ROOT,
                "taught: cost %.2f, loss %.3f",
                report.curve().chosen().cost(),
                report.curve().chosen().loss());
    }
}
