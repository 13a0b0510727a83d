package dev.darm.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.darm.model.ModelFailed.Kind;
import dev.darm.world.HttpCaller;
import dev.darm.world.Stages;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A model behind a server that speaks like Ollama or like OpenAI; see {@link Dialect}.
 *
 * <p>A failure that may pass (no connection, status 5xx, an unreadable body) is tried again, as often as
 * {@link ModelSettings#retries} says and only while time is left: all attempts together take at most {@link
 * ModelSettings#timeout}. A server that is busy (429, 503) is given the seconds of its {@code Retry-After}, or else one, up to
 * {@value #MOST_PAUSES} times beside that. Any other status 4xx means that the request is wrong.
 */
public final class ServedModel implements TextModel {

    private static final int MAX_CHARS = 64_000;

    /** The JDK rounds its timers down to milliseconds. */
    private static final long EARLY_NANOS = 2_000_000;

    /** As llama.cpp, Ollama and OpenAI say that a prompt does not fit. */
    private static final Pattern TOO_LONG = Pattern.compile("(?i)context[ _](?:length|size|window)");

    /** Chosen. */
    private static final int MOST_PAUSES = 3;

    private static final Duration USUAL_PAUSE = Duration.ofSeconds(1);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpCaller http;
    private final LongSupplier nanoTime;
    private final ModelSettings settings;
    private final Dialect dialect;
    private final URI address;
    private final int context;
    private final boolean withOdds;

    /**
     * @param nanoTime a monotonic clock in nanoseconds, such as {@link dev.darm.world.World#nanoTime}
     * @param settings with a url
     */
    public ServedModel(HttpCaller http, LongSupplier nanoTime, ModelSettings settings) {
        this(http, nanoTime, settings, Integer.MAX_VALUE, false);
    }

    /**
     * @param context the tokens for which a server that can is to make room; {@link Integer#MAX_VALUE} leaves that to it
     * @param withOdds whether it is to tell how {@linkplain Completion#sureness sure} its model was
     */
    ServedModel(HttpCaller http, LongSupplier nanoTime, ModelSettings settings, int context, boolean withOdds) {
        this.context = context;
        this.withOdds = withOdds;
        this.http = http;
        this.nanoTime = nanoTime;
        this.settings = settings;
        URI url = settings.url().orElseThrow();
        this.dialect = Dialect.of(url);
        this.address = dialect.address(url);
    }

    @Override
    public CompletionStage<Completion> generate(Prompt prompt) {
        return generate(prompt, true);
    }

    /** @param patient whether to wait for a server that is busy; otherwise the call fails at once */
    CompletionStage<Completion> generate(Prompt prompt, boolean patient) {
        long deadline = nanoTime.getAsLong() + settings.timeout().toNanos();
        return attempt(
                dialect.request(prompt, settings, context, withOdds),
                deadline,
                settings.retries(),
                patient ? MOST_PAUSES : 0);
    }

    private CompletionStage<Completion> attempt(String json, long deadline, int retriesLeft, int pausesLeft) {
        long left = deadline - nanoTime.getAsLong();
        return http.postJson(address, json, settings.key(), Duration.ofNanos(Math.max(1, left)))
                .handle((response, failure) -> {
                    try {
                        if (response == null) throw unanswered(failure, deadline);
                        return CompletableFuture.completedStage(read(response));
                    } catch (ModelFailed failed) {
                        return again(json, deadline, retriesLeft, pausesLeft, response, failed);
                    }
                })
                .thenCompose(stage -> stage);
    }

    /** The next attempt after one that {@code failed}, or that failure where none is left. */
    private CompletionStage<Completion> again(
            String json,
            long deadline,
            int retriesLeft,
            int pausesLeft,
            HttpCaller.@Nullable Response response,
            ModelFailed failed) {
        Optional<Duration> pause = pause(response);
        boolean allowed = pause.isPresent() ? pausesLeft > 0 : retriesLeft > 0 && mayPass(failed, response);
        long begins = nanoTime.getAsLong() + pause.orElse(Duration.ZERO).toNanos();
        if (!allowed || begins >= deadline) return CompletableFuture.failedStage(failed);
        if (pause.isEmpty()) return attempt(json, deadline, retriesLeft - 1, pausesLeft);
        return http.pause(pause.get()).thenCompose(_ -> attempt(json, deadline, retriesLeft, pausesLeft - 1));
    }

    /** Empty where the server has not said that it is busy. */
    private static Optional<Duration> pause(HttpCaller.@Nullable Response response) {
        if (response == null || response.status() != 429 && response.status() != 503) return Optional.empty();
        String seconds = response.headers().getOrDefault("retry-after", "").strip();
        return Optional.of(seconds.matches("\\d{1,6}") ? Duration.ofSeconds(Long.parseLong(seconds)) : USUAL_PAUSE);
    }

    private ModelFailed unanswered(@Nullable Throwable failure, long deadline) {
        if (nanoTime.getAsLong() >= deadline - EARLY_NANOS) {
            String waited = "%s: no answer within %d ms"
                    .formatted(address, settings.timeout().toMillis());
            return new ModelFailed(Kind.TOO_SLOW, waited, failure);
        }
        Throwable cause = failure == null ? null : Stages.cause(failure);
        String why = cause == null ? "no reason given" : String.valueOf(cause.getMessage());
        return new ModelFailed(
                Kind.UNREACHABLE,
                why.contains(address.toString()) ? why : "%s: no answer: %s".formatted(address, why),
                cause);
    }

    private Completion read(HttpCaller.Response response) throws ModelFailed {
        if (response.status() != 200)
            throw new ModelFailed(
                    response.status() == 413
                                    || response.status() == 400
                                            && TOO_LONG.matcher(response.body()).find()
                            ? Kind.TOO_LONG
                            : Kind.REFUSED,
                    "%s: status %d: %s".formatted(address, response.status(), brief(response.body())),
                    null);
        JsonNode body = parse(response.body());
        JsonNode text = body.at(dialect.text);
        // OpenAI's protocol allows for no text at all, where the model refused or only thought
        if (text.isNull()) text = TextNode.valueOf("");
        if (!text.isTextual() || text.textValue().length() > MAX_CHARS)
            throw unreadable(
                    "expected a text at %s of at most %d characters".formatted(dialect.text, MAX_CHARS),
                    response.body(),
                    null);
        String written = text.textValue().strip();
        Completion completion = new Completion(
                Thoughts.without(written),
                body.path("model").asText(settings.name()),
                body.at(dialect.promptTokens).asInt(0),
                body.at(dialect.tokens).asInt(0),
                dialect.sureness(body));
        // some servers keep the thoughts to themselves
        if (completion.text().isEmpty() && (Dialect.hasThought(body) || !written.isEmpty() || !dialect.isWhole(body)))
            throw ModelFailed.ofThoughts(
                    "%s: the model %s spent its %d tokens on thinking; switch that off at its server, or raise darm.model.max-tokens and darm.team.answer-tokens"
                            .formatted(address, settings.name(), settings.maxTokens()),
                    completion);
        if (!dialect.isWhole(body) || completion.text().isEmpty())
            throw ModelFailed.empty(
                    address + ": the model " + settings.name() + " said nothing whole in " + settings.maxTokens()
                            + " tokens (darm.model.max-tokens, darm.team.answer-tokens)",
                    completion);
        return completion;
    }

    private JsonNode parse(String body) throws ModelFailed {
        try {
            JsonNode node = JSON.readTree(body);
            if (node.isObject()) return node;
        } catch (JsonProcessingException e) {
            throw unreadable("expected a JSON object", body, e);
        }
        throw unreadable("expected a JSON object", body, null);
    }

    private ModelFailed unreadable(String expected, String body, @Nullable Throwable cause) {
        return new ModelFailed(Kind.UNREADABLE, "%s: %s, found %s".formatted(address, expected, brief(body)), cause);
    }

    private static boolean mayPass(ModelFailed failed, HttpCaller.@Nullable Response response) {
        return switch (failed.kind()) {
            case UNREACHABLE, UNREADABLE -> true;
            case REFUSED -> response != null && response.status() >= 500;
            case TOO_SLOW, EMPTY, NO_MODEL, TOO_LONG, BUDGET -> false;
        };
    }

    private static String brief(String body) {
        String line = body.strip().replaceAll("\\s+", " ");
        return line.length() <= 200 ? "«" + line + "»" : "«" + line.substring(0, 200) + "…»";
    }
}
