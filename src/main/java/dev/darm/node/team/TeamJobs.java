package dev.darm.node.team;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import dev.darm.agent.team.Cancellation;
import dev.darm.agent.team.TeamHistory;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.TeamPort;
import dev.darm.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs and trainings of a node: those under way, and the latest that have ended. They end with the node's process. Safe for threads. */
final class TeamJobs {

    private static final Logger LOG = LoggerFactory.getLogger(TeamJobs.class);
    private static final int REMEMBERED = 64;
    private static final int MOST_LINES = 5_000;
    private static final int LONGEST_LINE = 400;

    private record Job(
            String id,
            TeamHistory.Version of,
            List<String> lines,
            Cancellation cancellation,
            CompletableFuture<Object> result) {}

    private final String node;
    private final int most;
    private final World world;
    private final ActorSystem<?> system;
    private final Map<String, Job> jobs = new LinkedHashMap<>();

    /** @param most at one time */
    TeamJobs(String node, int most, World world, ActorSystem<?> system) {
        this.node = node;
        this.most = most;
        this.world = world;
        this.system = system;
    }

    /** Begins {@code work}, which tells its progress; returns the id of its job, which nobody can guess. */
    String begin(TeamHistory.Version of, BiFunction<Cancellation, Consumer<String>, CompletionStage<?>> work) {
        Job job = new Job(
                node + "-" + HexFormat.of().formatHex(world.secret(8)),
                of,
                new ArrayList<>(),
                new Cancellation(),
                new CompletableFuture<>());
        synchronized (this) {
            if (jobs.values().stream().filter(one -> !one.result.isDone()).count() >= most)
                throw new Refusal(
                        429,
                        "busy",
                        node + " is at " + most + " runs and trainings already (darm.team.most-jobs)",
                        "another node, or the same later");
            if (jobs.size() >= REMEMBERED + most)
                jobs.values().stream()
                        .filter(one -> one.result.isDone())
                        .findFirst()
                        .map(Job::id)
                        .ifPresent(jobs::remove);
            jobs.put(job.id, job);
        }
        CompletableFuture.<Consumer<String>>completedStage(line -> note(job, line))
                .thenCompose(progress -> work.apply(job.cancellation, progress).<Object>thenApply(result -> result))
                .whenComplete((result, failure) -> {
                    if (failure == null) job.result.complete(result);
                    else {
                        LOG.warn(
                                "the job {} of the team {} failed",
                                job.id,
                                of.team().name(),
                                failure);
                        job.result.completeExceptionally(failure);
                    }
                });
        return job.id;
    }

    private synchronized void note(Job job, String line) {
        if (job.lines.size() >= MOST_LINES || job.result.isDone()) return;
        // a model's words are among it, and a terminal would obey some
        String plain = line.replaceAll("\\p{Cntrl}+", " ");
        job.lines.add(plain.length() <= LONGEST_LINE ? plain : plain.substring(0, LONGEST_LINE) + "…");
    }

    /** The job when it has ended, or after {@code seconds}. */
    CompletionStage<TeamPort.JobView> await(String id, int from, int seconds) {
        Job job = find(id);
        if (seconds == 0 || job.result.isDone()) return CompletableFuture.completedStage(view(job, from));
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        Cancellable timer = system.scheduler()
                .scheduleOnce(Duration.ofSeconds(seconds), () -> over.complete(true), system.executionContext());
        job.result.whenComplete((result, failure) -> over.complete(timer.cancel()));
        return over.thenApply(any -> view(job, from));
    }

    /** Has a job end with what it has; one that has ended stays as it is. */
    void cancel(String id) {
        find(id).cancellation.cancel();
    }

    private synchronized Job find(String id) {
        Job job = jobs.get(id);
        if (job == null)
            throw Refusal.notFound(
                    "unknown-job",
                    node + " knows no job '" + id + "'",
                    "one of its latest; the name of its node begins the id, and it ends with that node's process");
        return job;
    }

    private synchronized TeamPort.JobView view(Job job, int from) {
        Future.State state = job.result.state();
        return new TeamPort.JobView(
                job.id,
                job.of.team().name(),
                job.of.number(),
                List.copyOf(job.lines.subList(Math.min(from, job.lines.size()), job.lines.size())),
                state != Future.State.RUNNING,
                state == Future.State.SUCCESS ? job.result.resultNow() : null,
                state == Future.State.FAILED
                        ? String.valueOf(job.result.exceptionNow().getMessage())
                        : null,
                node);
    }
}
