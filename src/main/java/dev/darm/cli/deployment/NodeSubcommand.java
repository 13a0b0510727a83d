package dev.darm.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The part that commands share which put one request or job to a node, and print its reply in words or as JSON. */
public abstract class NodeSubcommand implements Callable<Integer> {

    public static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A link that is down for less does not cost a job. Chosen. */
    private static final Duration LOST_AFTER = Duration.ofSeconds(15);

    @Spec
    @SuppressWarnings("NullAway.Init")
    protected CommandSpec spec;

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    protected boolean json;

    @Mixin
    protected Target target = new Target();

    /** From the beginning of a job until its result is printed. */
    private @Nullable Interruption interruption;

    /** Returns the reply to print. */
    protected abstract JsonNode ask(NodeApi api);

    protected abstract void print(JsonNode reply, PrintWriter out);

    protected ExitCode outcome(JsonNode reply) {
        return ExitCode.OK;
    }

    @Override
    public Integer call() {
        try {
            JsonNode reply = ask(target.api());
            PrintWriter out = spec.commandLine().getOut();
            if (json) out.println(reply.toPrettyString());
            else print(reply, out);
            out.flush();
            return outcome(reply).code();
        } finally {
            if (interruption != null) interruption.close();
        }
    }

    public static ObjectNode object() {
        return NodeApi.JSON.createObjectNode();
    }

    /**
     * Begins a job, prints its progress as it comes, and returns its result. Only the node that has it is asked. Ctrl-C cancels it.
     * Where that node is lost, the result is what the job had by then, if it has told that.
     *
     * @param path below which, in place of its last segment, the node has {@code jobs} and {@code cancel}
     */
    protected JsonNode follow(NodeApi api, String path, ObjectNode request) {
        String room = path.substring(0, path.lastIndexOf('/'));
        PrintWriter errors = spec.commandLine().getErr();
        Interruption interrupted = Interruption.listen(errors, "on its node it goes on to its end");
        interruption = interrupted;
        NodeApi.Reply begun = api.call("POST", path, request.toString(), "application/json", PATIENCE);
        if (begun.status() != 200) throw NodeApi.refusal(begun);
        JsonNode job = begun.body();
        String id = job.path("id").asText();
        NodeApi node = target.api(begun.address());
        if (job.has("team"))
            errors.printf(
                    "%s, version %s, on %s%n",
                    job.path("team").asText(),
                    job.path("version"),
                    job.path("node").asText());
        for (int lines = 0; ; ) {
            job.path("progress").forEach(line -> errors.println("  " + line.asText()));
            errors.flush();
            lines += job.path("progress").size();
            if (job.has("failure"))
                throw new Failure(ExitCode.UNAVAILABLE, job.path("failure").asText());
            if (job.path("done").asBoolean()) return job.path("result");
            if (interrupted.getAsBoolean()) node.post(room + "/cancel", object().put("job", id), PATIENCE);
            Optional<JsonNode> later = look(node, "%s/jobs/%s?from=%d&wait=1".formatted(room, id, lines), errors);
            if (later.isEmpty()) {
                String lost = "%s has lost the job %s, or does not answer; if it lives, that goes on to its end"
                        .formatted(job.path("node").asText(), id);
                if (!job.has("soFar")) throw new Failure(ExitCode.UNAVAILABLE, lost);
                errors.println("  " + lost);
                errors.flush();
                return job.path("soFar");
            }
            job = later.get();
        }
    }

    /** The job at {@code path}; empty where its node knows it no longer, or has not answered for a while. */
    public static Optional<JsonNode> look(NodeApi node, String path, PrintWriter errors) {
        long begun = System.nanoTime();
        for (boolean told = false; ; told = true)
            try {
                NodeApi.Reply reply = node.call("GET", path, "", "application/json", LOST_AFTER);
                return reply.status() == 404 ? Optional.empty() : Optional.of(NodeApi.good(reply));
            } catch (Failure silence) {
                if (silence.exitCode() != ExitCode.UNAVAILABLE && silence.exitCode() != ExitCode.LATE) throw silence;
                if (System.nanoTime() - begun > LOST_AFTER.toNanos()) return Optional.empty();
                if (!told)
                    errors.printf("  its node does not answer; trying on for %d s …%n", LOST_AFTER.toSeconds())
                            .flush();
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
    }
}
