package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.JsonServer.Refused;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A language model that answers requests in the form of OpenAI: {@code messages}, and perhaps {@code max_tokens}, {@code temperature} (0 unless it says
 * another), {@code seed}, {@code stop} and {@code stream}. It writes one reply at a time. Safe for threads.
 */
final class ChatModel implements AutoCloseable {

    private static final int USUAL_TOKENS = 512;
    private static final Set<String> ROLES = Set.of("system", "user", "assistant");

    /** Whoever waits longer has most likely gone, which cannot be seen from here. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String name;
    private final ChatEngine engine;
    private final AtomicLong replies = new AtomicLong();
    private final ReentrantLock turn = new ReentrantLock(true);

    /** @param engine which it closes with itself */
    ChatModel(String name, ChatEngine engine) {
        this.name = name;
        this.engine = engine;
    }

    int context() {
        return engine.context();
    }

    /**
     * The answer to a request.
     *
     * @param events gets its parts as they are written, where the request asks for a stream; it must not wait, for the model does meanwhile
     * @param givenUp whether nobody waits for it any longer; it then ends with the next token
     */
    ObjectNode complete(JsonNode request, Consumer<ObjectNode> events, BooleanSupplier givenUp)
            throws IOException, Refused {
        if (number(request, "n", 1) != 1) throw new Refused(400, "expected \"n\": 1");
        int most = (int) number(request, "max_tokens", number(request, "max_completion_tokens", USUAL_TOKENS));
        double temperature = number(request, "temperature", 0);
        if (most < 1 || !(temperature >= 0 && temperature <= 2))
            throw new Refused(400, "expected max_tokens of 1 or more, and a temperature of 0 to 2");
        ChatEngine.Prompt prompt = engine.prompt(messages(request));
        int read = prompt.tokens();
        if (read >= context())
            throw new Refused(400, "the prompt has %d tokens, and the context length is %d".formatted(read, context()));
        ChatEngine.Sampling sampling = new ChatEngine.Sampling(
                Math.min(most, context() - read),
                temperature,
                request.path("seed").asLong());
        boolean stream = request.path("stream").asBoolean();
        ObjectNode answer = JSON.createObjectNode()
                .put("id", "chatcmpl-" + replies.incrementAndGet())
                .put("object", stream ? "chat.completion.chunk" : "chat.completion")
                .put("model", name);
        WrittenReply reply = new WrittenReply(stops(request.path("stop")));
        ChatEngine.Ending ending;
        awaitTurn();
        try {
            requireWanted(givenUp);
            ending = prompt.reply().write(sampling, text -> {
                reply.is(text);
                String news = stream ? reply.news(false) : "";
                if (!news.isEmpty()) events.accept(saying(answer, "delta", news, null));
                return !reply.isStopped() && !givenUp.getAsBoolean();
            });
        } finally {
            turn.unlock();
        }
        requireWanted(givenUp);
        // also where it is empty, for a stream begins with its first event
        if (stream) events.accept(saying(answer, "delta", reply.news(true), null));
        ObjectNode last = saying(
                answer,
                stream ? "delta" : "message",
                stream ? "" : reply.text(),
                ending.whole() || reply.isStopped() ? "stop" : "length");
        last.putObject("usage")
                .put("prompt_tokens", read)
                .put("completion_tokens", ending.tokens())
                .put("total_tokens", read + ending.tokens());
        return last;
    }

    /** @param why the reply has ended; null while it has not */
    private static ObjectNode saying(ObjectNode head, String part, String text, @Nullable String why) {
        ObjectNode answer = head.deepCopy();
        answer.putArray("choices")
                .addObject()
                .put("index", 0)
                .put("finish_reason", why)
                .putObject(part)
                .put("role", "assistant")
                .put("content", text);
        return answer;
    }

    private static double number(JsonNode request, String name, double usual) throws Refused {
        if (!request.hasNonNull(name)) return usual;
        if (!request.path(name).isNumber()) throw new Refused(400, "expected a number as " + name);
        return request.path(name).asDouble();
    }

    /** @param given one text, or a list of them */
    private static List<String> stops(JsonNode given) {
        List<String> stops = new ArrayList<>();
        for (JsonNode stop : given.isTextual() ? List.of(given) : given)
            if (!stop.asText().isEmpty()) stops.add(stop.asText());
        return stops;
    }

    private static List<ChatFormat.Message> messages(JsonNode request) throws Refused {
        List<ChatFormat.Message> messages = new ArrayList<>();
        for (JsonNode message : request.path("messages")) {
            // the newer name for the same
            String role = message.path("role").asText().replace("developer", "system");
            Optional<String> content = text(message.path("content"));
            if (!ROLES.contains(role) || content.isEmpty())
                throw new Refused(
                        400,
                        "message %d: expected the role system, user or assistant, and as its content a text, or parts that are all text"
                                .formatted(messages.size() + 1));
            messages.add(new ChatFormat.Message(role, content.get()));
        }
        if (messages.isEmpty()) throw new Refused(400, "expected a list of \"messages\"");
        return messages;
    }

    private static Optional<String> text(JsonNode content) {
        if (!content.isArray()) return Optional.ofNullable(content.textValue());
        List<String> parts = new ArrayList<>();
        for (JsonNode part : content) {
            if (!part.path("text").isTextual()) return Optional.empty();
            parts.add(part.path("text").asText());
        }
        return Optional.of(String.join("\n", parts));
    }

    private static void requireWanted(BooleanSupplier givenUp) throws InterruptedIOException {
        if (givenUp.getAsBoolean()) throw new InterruptedIOException("nobody waits for the reply");
    }

    private void awaitTurn() throws Refused, InterruptedIOException {
        try {
            if (!turn.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                throw new Refused(503, "the model is busy with other requests; ask again later");
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the server ends");
        }
    }

    @Override
    public void close() throws IOException {
        engine.close();
    }
}
