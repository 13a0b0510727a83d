package dev.darm.scenario.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.scenario.DeviceProfile;
import dev.darm.scenario.ModelProfile;
import dev.darm.scenario.Work;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.link.Network;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The model servers of a run. Each speaks the wire format of its kind, answers one request after the other, takes four characters for a token, and ends with its
 * machine. What it says is a recorded table, so a run shows what DARM does with answers, and nothing of how good a model is.
 */
final class ModelledServers {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CHARS_A_TOKEN = 4;

    private static final class Server {
        final ModelProfile profile;
        final Machine machine;
        final long until;
        final RandomGenerator errors;
        long busyUntil;

        Server(ModelProfile profile, Machine machine, long until, RandomGenerator errors) {
            this.profile = profile;
            this.machine = machine;
            this.until = until;
            this.errors = errors;
        }
    }

    private final RunningFleet fleet;
    private final Engine engine;
    private final Network network;
    private final Map<String, Server> byHost = new TreeMap<>();
    private final Map<String, Double> joules = new TreeMap<>();

    /** From now on the nodes of {@code fleet} call these when they start. */
    ModelledServers(RunningFleet fleet, Network network) {
        this.fleet = fleet;
        this.engine = fleet.engine();
        this.network = network;
        for (SimulatedNode node : fleet.nodes())
            node.calls((address, json, timeout) -> post(node.name(), address, json, timeout));
    }

    void serve(Work.Serve work) {
        ModelProfile profile = ModelProfile.read(work.file());
        long until = work.until().compareTo(fleet.plan().duration()) > 0
                ? Long.MAX_VALUE
                : work.until().toNanos();
        byHost.put(
                profile.host(),
                new Server(
                        profile,
                        fleet.node(work.node()).machine(),
                        until,
                        engine.options().seed().of("models").of(profile.host()).generator()));
    }

    private CompletionStage<HttpCaller.Response> post(String from, URI address, String json, Duration timeout) {
        Server server = byHost.get(address.getHost());
        if (server == null)
            return CompletableFuture.failedStage(
                    new IOException("no answer from " + address + ": there is no such server in this run"));
        int incarnation = server.machine.incarnation();
        BooleanSupplier there = () -> server.machine.runs(incarnation)
                && engine.localNow() < server.until
                && !network.isCut(from, server.machine.name());
        if (!there.getAsBoolean())
            return CompletableFuture.failedStage(
                    new ConnectException("no answer from " + address + ": nothing listens there"));
        JsonNode request = read(json);
        String prompt = String.join(
                "\n",
                Stream.of("system", "prompt", "content")
                        .flatMap(field -> request.findValuesAsText(field).stream())
                        .toList());
        String whole = server.profile.reply(prompt);
        int most = request.path("max_tokens")
                .asInt(request.at("/options/num_predict").asInt());
        String said = whole.substring(0, Math.min(whole.length(), most * CHARS_A_TOKEN));
        HttpCaller.Response response = server.errors.nextDouble() < server.profile.errors()
                ? new HttpCaller.Response(500, "a modelled error")
                : response(request.has("messages"), prompt, said, said.equals(whole));
        long now = engine.localNow();
        long answered = Math.max(now, server.busyUntil)
                + (long) (1e9 * (tokens(prompt) / server.profile.reads() + tokens(said) / server.profile.writes()));
        // a server stops writing for a client that has gone
        long ends = Math.min(answered, now + timeout.toNanos());
        long worked = Math.max(0, ends - Math.max(now, server.busyUntil));
        server.busyUntil = Math.max(server.busyUntil, ends);
        CompletableFuture<HttpCaller.Response> answer = new CompletableFuture<>();
        engine.later(ends - now, () -> {
            if (server.machine.runs(incarnation))
                joules.merge(server.machine.name(), watts(server) * worked / 1e9, Double::sum);
            if (ends == answered && there.getAsBoolean()) answer.complete(response);
            else
                answer.completeExceptionally(new IOException("no answer from " + address + ": "
                        + (ends == answered ? "the connection broke" : "request timed out")));
        });
        return answer;
    }

    /** The energy that servers on the machine {@code node} have taken for the requests that are over, in joules. */
    double joules(String node) {
        return joules.getOrDefault(node, 0.0);
    }

    private double watts(Server server) {
        DeviceProfile device = fleet.scenario().device(server.machine.name());
        return server.profile.watts().orElse(device.peakWatts() - device.idleWatts());
    }

    private static int tokens(String text) {
        return Math.ceilDiv(text.length(), CHARS_A_TOKEN);
    }

    private static HttpCaller.Response response(boolean likeOpenAi, String prompt, String said, boolean whole) {
        ObjectNode body = JSON.createObjectNode().put("model", "modelled");
        String reason = whole ? "stop" : "length";
        if (likeOpenAi) {
            body.putArray("choices")
                    .addObject()
                    .put("finish_reason", reason)
                    .putObject("message")
                    .put("content", said);
            body.putObject("usage").put("prompt_tokens", tokens(prompt)).put("completion_tokens", tokens(said));
        } else
            body.put("response", said)
                    .put("done", true)
                    .put("done_reason", reason)
                    .put("prompt_eval_count", tokens(prompt))
                    .put("eval_count", tokens(said));
        return new HttpCaller.Response(200, body.toString());
    }

    private static JsonNode read(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("a node sent a model server something that is no JSON", e);
        }
    }
}
