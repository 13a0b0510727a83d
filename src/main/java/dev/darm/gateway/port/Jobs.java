package dev.darm.gateway.port;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.Cancellation;
import dev.darm.agent.team.TeamResult;
import dev.darm.codec.Hash;
import dev.darm.metrics.Meter;
import dev.darm.world.Stages;
import dev.darm.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The long pieces of work of one kind on a node: those under way, and the latest that have ended. They end with the node's process. Safe for threads. */
public final class Jobs {

    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
    private static final int REMEMBERED = 64;
    private static final int MOST_LINES = 5_000;
    private static final int LONGEST_LINE = 400;
    private static final String CANCEL = "{\"job\": \"…\"}";
    /** Seconds. A team's run ends at once, its training when its critic has spoken. */
    private static final int CANCEL_WAIT = 5;

    private static final String FORGOTTEN =
            "its result is dropped, for its agents had read a claim that was forgotten since; run it again";

    /** @param forgotten the claims that were while it ran */
    private record Job(
            String id,
            @Nullable String team,
            @Nullable Integer version,
            List<String> lines,
            Set<Hash> forgotten,
            Cancellation cancellation,
            AtomicReference<@Nullable Supplier<?>> soFar,
            CompletableFuture<Object> result) {}

    private final String node;
    private final int most;
    private final String full;
    private final World world;
    private final ActorSystem<?> system;
    private final Map<String, Job> jobs = new LinkedHashMap<>();

    /**
     * @param most at one time
     * @param full names so many, for who comes when they are under way
     */
    public Jobs(String node, int most, String full, World world, ActorSystem<?> system) {
        this.node = node;
        this.most = most;
        this.full = full;
        this.world = world;
        this.system = system;
    }

    /**
     * A job as its work sees it.
     *
     * @param progress takes a line whenever something has happened
     * @param soFar takes what works out the result that stands if the node is lost; it is called for each look
     */
    public record Handle(Cancellation cancellation, Consumer<String> progress, Consumer<Supplier<?>> soFar) {}

    /** Begins {@code work}; returns the id of its job, which nobody can guess. */
    public String begin(@Nullable String team, @Nullable Integer version, Function<Handle, CompletionStage<?>> work) {
        Job job = new Job(
                node + "-" + HexFormat.of().formatHex(world.secret(8)),
                team,
                version,
                new ArrayList<>(),
                new HashSet<>(),
                new Cancellation(),
                new AtomicReference<>(),
                new CompletableFuture<>());
        synchronized (this) {
            if (jobs.values().stream().filter(one -> !one.result.isDone()).count() >= most)
                throw new Refusal(429, "busy", node + " is at " + full + " already", "another node, or the same later");
            if (jobs.size() >= REMEMBERED + most)
                jobs.values().stream()
                        .filter(one -> one.result.isDone())
                        .findFirst()
                        .map(Job::id)
                        .ifPresent(jobs::remove);
            jobs.put(job.id, job);
        }
        long begun = world.nanoTime();
        world.meters().count(Meter.JOBS, 1);
        CompletableFuture.completedStage(new Handle(job.cancellation, line -> note(job, line), job.soFar::set))
                .thenCompose(handle -> work.apply(handle).<Object>thenApply(result -> result))
                .whenComplete((result, failure) -> {
                    world.meters().time(Meter.JOB_TIME, world.nanoTime() - begun);
                    if (failure == null) end(job, result);
                    else {
                        if (Stages.cause(failure) instanceof Refusal refusal)
                            LOG.info("the job {} is refused: {}", job.id, refusal.getMessage());
                        else LOG.warn("the job {} failed", job.id, failure);
                        job.result.completeExceptionally(failure);
                    }
                    // it holds on to all of the work
                    job.soFar.set(null);
                });
        return job.id;
    }

    /** Under the lock, so that no claim is forgotten between the look and the end. */
    private synchronized void end(Job job, Object result) {
        if (quotes(result, job.forgotten)) drop(job);
        else job.result.complete(result);
        job.forgotten.clear();
    }

    /** Drops the result and the progress of each run of a team that has read {@code claim}: its agents may have quoted it in any words. */
    public synchronized void forget(Hash claim) {
        for (Job job : jobs.values()) {
            if (!job.result.isDone()) job.forgotten.add(claim);
            else if (job.result.state() == Future.State.SUCCESS && quotes(job.result.resultNow(), Set.of(claim)))
                drop(job);
        }
    }

    private static boolean quotes(@Nullable Object result, Set<Hash> claims) {
        return result instanceof TeamResult run
                && run.evidence().seen().stream().anyMatch(claims::contains);
    }

    private static void drop(Job job) {
        job.lines.clear();
        job.result.obtrudeException(new IllegalStateException(FORGOTTEN));
    }

    private synchronized void note(Job job, String line) {
        if (job.lines.size() >= MOST_LINES || job.result.isDone()) return;
        // a model's words are among it, and a terminal would obey some
        String plain = line.replaceAll("\\p{Cntrl}+", " ");
        job.lines.add(plain.length() <= LONGEST_LINE ? plain : plain.substring(0, LONGEST_LINE) + "…");
    }

    /** The job when it has ended, or after {@code seconds}. */
    public CompletionStage<JobView> await(String id, int from, int seconds) {
        Job job = find(id);
        if (seconds == 0 || job.result.isDone()) return CompletableFuture.completedStage(view(job, from));
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        Cancellable timer = system.scheduler()
                .scheduleOnce(Duration.ofSeconds(seconds), () -> over.complete(true), system.executionContext());
        job.result.whenComplete((result, failure) -> over.complete(timer.cancel()));
        return over.thenApply(any -> view(job, from));
    }

    /** Has the job that {@code request} names end with what it has, and waits a little for that; one that has ended stays as it is. */
    public CompletionStage<JobView> cancel(ObjectNode request) {
        Json.onlyFields(request, List.of("job"), CANCEL);
        String id = Json.text(request, "job", CANCEL);
        find(id).cancellation.cancel();
        return await(id, 0, CANCEL_WAIT);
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

    private synchronized JobView view(Job job, int from) {
        Supplier<?> soFar = job.soFar.get();
        Future.State state = job.result.state();
        Object standing = state == Future.State.RUNNING && soFar != null ? soFar.get() : null;
        boolean hidden = quotes(standing, job.forgotten);
        return new JobView(
                job.id,
                job.team,
                job.version,
                hidden ? List.of() : List.copyOf(job.lines.subList(Math.min(from, job.lines.size()), job.lines.size())),
                state != Future.State.RUNNING,
                state == Future.State.SUCCESS ? job.result.resultNow() : null,
                hidden ? null : standing,
                state == Future.State.FAILED
                        ? String.valueOf(job.result.exceptionNow().getMessage())
                        : null,
                node);
    }
}
