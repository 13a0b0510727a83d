package dev.darm.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.world.Disk;
import dev.darm.world.EnergyUse;
import dev.darm.world.HttpCaller;
import dev.darm.world.SteadyClock;
import dev.darm.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** A world whose model servers say what a test tells them to, and whose branches lie in memory. Each host is a server that speaks like OpenAI's. */
public final class ScriptedServers implements World, RecordBook {

    /** The reply of a server that never answers. */
    public static final String HANGS = "hangs";

    /** The reply of a server for which the prompt is too long. */
    public static final String TOO_LONG = "too long";

    /** The reply of a server that asks for patience. */
    public static final String BUSY = "busy";

    /** One call; {@code prompt} is the system's text and the user's. */
    public record Call(String host, String prompt, int seed) {}

    public final List<Call> calls = new CopyOnWriteArrayList<>();
    public final AtomicLong nanos = new AtomicLong();
    public volatile boolean batteryIsLow;
    public volatile boolean ignoresLimits;

    /** By a host, the probability of each token of its replies, which it tells where it is asked. */
    public final Map<String, Double> odds = new ConcurrentHashMap<>();

    /** The time that each call takes. */
    public volatile Duration takes = Duration.ofMillis(100);

    private final Map<String, Function<Call, String>> servers = new ConcurrentHashMap<>();
    private final Map<String, List<Written>> branches = new ConcurrentHashMap<>();
    private final ObjectMapper json = new ObjectMapper();

    /** A router with {@code small} (3 billion, 8 W) and {@code large} (70 billion, 300 W), which does not explore. */
    public Router router(String overrides) {
        Config darm = ConfigFactory.parseString(overrides)
                .withFallback(ConfigFactory.parseString("""
                servers = [{ name = small, url = "http://small/v1", billions = 3 }, { name = large, url = "http://large/v1", billions = 70 }]
                router.exploration = 0"""))
                .atPath("model")
                .withFallback(ConfigFactory.defaultReference().getConfig("darm"));
        return new Router("n1", RouterSettings.of(darm), this, this);
    }

    public void serve(String host, Function<Call, String> replies) {
        servers.put(host, replies);
    }

    public void stop(String host) {
        servers.remove(host);
    }

    public List<String> hosts() {
        return calls.stream().map(Call::host).toList();
    }

    @Override
    public HttpCaller http() {
        return (address, body, timeout) -> {
            JsonNode request = parsed(body);
            Call call = new Call(
                    address.getHost(),
                    String.join("\n", request.findValuesAsText("content")),
                    request.path("seed").asInt());
            calls.add(call);
            Function<Call, String> server = servers.get(call.host);
            if (server == null) return CompletableFuture.failedStage(new ConnectException("nothing listens there"));
            String whole = server.apply(call);
            if (whole.equals(TOO_LONG))
                return CompletableFuture.completedStage(
                        new HttpCaller.Response(400, "{\"error\": {\"type\": \"exceed_context_size_error\"}}"));
            if (whole.equals(BUSY)) return CompletableFuture.completedStage(new HttpCaller.Response(429, "busy"));
            if (whole.equals(HANGS)) return new CompletableFuture<>();
            nanos.addAndGet(Math.min(takes.toNanos(), timeout.toNanos()));
            if (takes.compareTo(timeout) > 0)
                return CompletableFuture.failedStage(new IOException("request timed out"));
            String said = ignoresLimits
                    ? whole
                    : whole.substring(
                            0,
                            Math.min(
                                    whole.length(),
                                    4 * request.path("max_tokens").asInt()));
            ObjectNode answer = json.createObjectNode();
            answer.putArray("choices")
                    .addObject()
                    .put("finish_reason", said.equals(whole) ? "stop" : "length")
                    .putObject("message")
                    .put("content", said);
            if (request.path("logprobs").asBoolean() && odds.containsKey(call.host))
                answer.withArray("/choices/0/logprobs/content")
                        .addObject()
                        .put("logprob", Math.log(odds.get(call.host)));
            answer.putObject("usage")
                    .put("prompt_tokens", Math.ceilDiv(call.prompt.length(), 4))
                    .put("completion_tokens", Math.ceilDiv(said.length(), 4));
            return CompletableFuture.completedStage(new HttpCaller.Response(200, answer.toString()));
        };
    }

    private JsonNode parsed(String body) {
        try {
            return json.readTree(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CompletionStage<?> append(String branch, String text) {
        List<Written> records = branches.computeIfAbsent(branch, none -> new CopyOnWriteArrayList<>());
        return CompletableFuture.completedStage(
                records.add(new Written(Hash.of(records.size() + text).hex(), "n1", "now", text)));
    }

    @Override
    public CompletionStage<List<Written>> read(String branch) {
        return CompletableFuture.completedStage(List.copyOf(branches.getOrDefault(branch, List.of())));
    }

    @Override
    public boolean affords(EnergyUse use) {
        return !batteryIsLow;
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(1);
    }

    @Override
    public SteadyClock clock() {
        return new SteadyClock(this::elapsed, this::nanoTime);
    }

    @Override
    public byte[] secret(int length) {
        throw new UnsupportedOperationException("nothing is secret");
    }

    @Override
    public Disk disk() {
        throw new UnsupportedOperationException("nothing is written");
    }
}
