package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Interruption;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The part that the commands on teams and models share: a node to speak to, and somewhere to print. */
abstract class TeamSubcommand implements Callable<Integer> {

    static final String TEAM = "A team's file, which is stored first, or the name of one that the fleet has.";
    static final Duration PATIENCE = Duration.ofSeconds(60);

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    Target target = new Target();

    /** From the beginning of a job until its result is printed. */
    private @Nullable Interruption interruption;

    /** Returns the reply to print. */
    abstract JsonNode ask(NodeApi api);

    abstract void print(JsonNode reply, PrintWriter out);

    ExitCode outcome(JsonNode reply) {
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

    static ObjectNode object() {
        return NodeApi.JSON.createObjectNode();
    }

    private static boolean isFile(String team) {
        return team.contains(".") || team.contains("/");
    }

    /** The name of {@code team}, which is one or a file. */
    static String named(String team) {
        return isFile(team) ? TeamFile.read(Path.of(team)).name() : team;
    }

    /** The same once the fleet has it. */
    static String stored(NodeApi api, String team) {
        return isFile(team)
                ? api.post("/darm/teams", TeamFile.read(Path.of(team)).json(), PATIENCE)
                        .at("/team/name")
                        .asText()
                : team;
    }

    static JsonNode history(NodeApi api, String team) {
        return api.get("/darm/teams/" + URLEncoder.encode(named(team), StandardCharsets.UTF_8), PATIENCE)
                .path("versions");
    }

    /** Begins a job, prints its progress as it comes, and returns its result. Only the node that has it is asked. Ctrl-C cancels it. */
    JsonNode follow(NodeApi api, String path, ObjectNode request) {
        PrintWriter errors = spec.commandLine().getErr();
        Interruption interrupted = Interruption.listen(errors, "on its node it ends with its budget at the latest");
        interruption = interrupted;
        NodeApi.Reply begun = api.call("POST", path, request.toString(), "application/json", PATIENCE);
        if (begun.status() != 200) throw NodeApi.refusal(begun);
        JsonNode job = begun.body();
        String id = job.path("id").asText();
        NodeApi node = target.api(begun.address());
        errors.printf(
                "%s, version %s, on %s%n",
                job.path("team").asText(), job.path("version"), job.path("node").asText());
        for (int lines = 0; ; ) {
            job.path("progress").forEach(line -> errors.println("  " + line.asText()));
            errors.flush();
            lines += job.path("progress").size();
            if (job.has("failure"))
                throw new Failure(ExitCode.UNAVAILABLE, job.path("failure").asText());
            if (job.path("done").asBoolean()) return job.path("result");
            if (interrupted.getAsBoolean()) node.post("/darm/teams/cancel", object().put("job", id), PATIENCE);
            job = node.get("/darm/teams/jobs/%s?from=%d&wait=1".formatted(id, lines), PATIENCE);
        }
    }

    static String cost(JsonNode cost) {
        String price = cost.path("price").asDouble() > 0
                ? String.format(
                        Locale.ROOT, ", a price of %.4f", cost.path("price").asDouble())
                : "";
        return String.format(
                Locale.ROOT,
                "%,d tokens, %s, about %,.0f J%s",
                cost.path("tokens").asLong(),
                Plural.of(cost.path("calls").asLong(), "call"),
                cost.path("joules").asDouble(),
                price);
    }
}
