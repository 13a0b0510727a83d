package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.JsonServer.Refused;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A language model in ONNX that answers requests in the form of OpenAI: {@code messages}, and perhaps {@code max_tokens}, {@code temperature} (0 unless it says
 * another), {@code seed}, {@code stop} and {@code stream}. It writes one reply at a time. Safe for threads.
 */
final class ChatModel implements AutoCloseable {

    private static final int USUAL_TOKENS = 512;
    private static final Set<String> ROLES = Set.of("system", "user", "assistant");

    /** Whoever waits longer has most likely gone, which cannot be seen from here. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String name;
    private final ModelFolder model;
    private final int context;
    private final HuggingFaceTokenizer tokenizer;
    private final OnnxDecoder decoder;
    private final AtomicLong replies = new AtomicLong();
    private final ReentrantLock turn = new ReentrantLock(true);

    private ChatModel(
            String name, ModelFolder model, int context, HuggingFaceTokenizer tokenizer, OnnxDecoder decoder) {
        this.name = name;
        this.model = model;
        this.context = Math.min(context, model.context());
        this.tokenizer = tokenizer;
        this.decoder = decoder;
    }

    /**
     * Loads the model, and has it read a word, so that one which cannot run fails now.
     *
     * @param network the file of the model in {@code folder}
     * @param context tokens of a prompt and its reply; no more count than the model can read
     */
    static ChatModel load(String name, Path folder, Path network, int context, int threads) throws IOException {
        ModelFolder files = ModelFolder.read(folder);
        HuggingFaceTokenizer tokenizer = NativeLibraries.tokenizer(files.tokenizer());
        OnnxDecoder decoder;
        try {
            decoder = OnnxDecoder.load(network, files.config(), threads);
        } catch (IOException e) {
            tokenizer.close();
            throw e;
        }
        ChatModel loaded = new ChatModel(name, files, context, tokenizer, decoder);
        try (OnnxDecoder.Reading trial = decoder.reading()) {
            trial.on(loaded.tokens(List.of(new ChatFormat.Message("user", "Hello"))));
        } catch (IOException e) {
            loaded.close();
            throw e;
        }
        return loaded;
    }

    int context() {
        return context;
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
        long[] prompt = tokens(messages(request));
        if (prompt.length >= context)
            throw new Refused(
                    400, "the prompt has %d tokens, and the context length is %d".formatted(prompt.length, context));
        int room = Math.min(most, context - prompt.length);
        boolean stream = request.path("stream").asBoolean();
        ObjectNode answer = JSON.createObjectNode()
                .put("id", "chatcmpl-" + replies.incrementAndGet())
                .put("object", stream ? "chat.completion.chunk" : "chat.completion")
                .put("model", name);
        RandomGenerator random = new SplittableRandom(request.path("seed").asLong());
        WrittenReply reply =
                new WrittenReply(ids -> tokenizer.decode(ids, true), model.ends(), stops(request.path("stop")));
        awaitTurn();
        try (OnnxDecoder.Reading reading = decoder.reading()) {
            do {
                if (givenUp.getAsBoolean()) throw new InterruptedIOException("nobody waits for the reply");
                reply.add(drawn(
                        reading.on(reply.tokens() == 0 ? prompt : new long[] {reply.last()}), temperature, random));
                String news = stream ? reply.news(false) : "";
                if (!news.isEmpty()) events.accept(saying(answer, "delta", news, null));
            } while (reply.tokens() < room && !reply.isStopped());
        } finally {
            turn.unlock();
        }
        // also where it is empty, for a stream begins with its first event
        if (stream) events.accept(saying(answer, "delta", reply.news(true), null));
        ObjectNode last = saying(
                answer,
                stream ? "delta" : "message",
                stream ? "" : reply.text(),
                reply.isStopped() ? "stop" : "length");
        last.putObject("usage")
                .put("prompt_tokens", prompt.length)
                .put("completion_tokens", reply.tokens())
                .put("total_tokens", prompt.length + reply.tokens());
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

    private long[] tokens(List<ChatFormat.Message> messages) {
        return tokenizer.encode(model.prompt(messages)).getIds();
    }

    private void awaitTurn() throws Refused, InterruptedIOException {
        try {
            if (!turn.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                throw new Refused(503, "the model is busy with other requests; ask again later");
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the server ends");
        }
    }

    /** A token by the softmax of the logits, as the largest of them with Gumbel's noise; at no temperature the likeliest. */
    private static long drawn(float[] logits, double temperature, RandomGenerator random) {
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        for (int token = 0; token < logits.length; token++) {
            double score =
                    temperature == 0 ? logits[token] : logits[token] - temperature * Math.log(random.nextExponential());
            if (score > highest) {
                best = token;
                highest = score;
            }
        }
        return best;
    }

    @Override
    public void close() throws IOException {
        tokenizer.close();
        decoder.close();
    }
}
