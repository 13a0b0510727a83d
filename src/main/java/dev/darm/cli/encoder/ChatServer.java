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
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/**
 * The server of a language model in ONNX, in the form of OpenAI: {@code POST /v1/chat/completions} with {@code messages}, and perhaps {@code max_tokens},
 * {@code temperature} (0 unless it says another), {@code seed} and {@code stop}. It writes one reply at a time, and streams none.
 */
final class ChatServer implements AutoCloseable {

    private static final int MOST_WAITING = 16;
    private static final int USUAL_TOKENS = 512;
    private static final Set<String> ROLES = Set.of("system", "user", "assistant");

    /** Whoever waits longer has most likely gone, which cannot be seen from here. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /**
     * The things that a user chooses.
     *
     * @param network the file of the model in {@code folder}
     * @param context tokens of a prompt and its reply, at most those that the model can read
     * @param port 0 for any that is free
     */
    record Options(String name, Path folder, Path network, int context, int threads, String host, int port) {}

    private final String name;
    private final ModelFolder model;
    private final int context;
    private final HuggingFaceTokenizer tokenizer;
    private final OnnxDecoder decoder;
    private final JsonServer http;
    private final ReentrantLock turn = new ReentrantLock(true);

    private ChatServer(Options options, JsonServer http) throws IOException {
        this.name = options.name();
        this.http = http;
        this.model = ModelFolder.read(options.folder());
        this.context = Math.min(options.context(), model.context());
        this.tokenizer = NativeLibraries.tokenizer(model.tokenizer());
        this.decoder = OnnxDecoder.load(options.network(), model.config(), options.threads());
    }

    /** Loads the model, has it read a word so that one which cannot run fails now, and answers from then on. */
    static ChatServer start(Options options) throws IOException {
        JsonServer http = new JsonServer(options.host(), options.port(), MOST_WAITING);
        try {
            ChatServer server = new ChatServer(options, http);
            server.write(
                    server.tokens(List.of(new ChatFormat.Message("user", "Hello"))), 1, 0, new SplittableRandom(0));
            http.start(Map.of("/v1/chat/completions", server::complete));
            return server;
        } catch (IOException e) {
            http.close();
            throw e;
        }
    }

    int port() {
        return http.port();
    }

    int context() {
        return context;
    }

    private ObjectNode complete(JsonNode request) throws IOException, Refused {
        if (request.path("stream").asBoolean()) throw new Refused(400, "expected \"stream\": false");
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
        awaitTurn();
        List<Long> written;
        try {
            written = write(
                    prompt,
                    room,
                    temperature,
                    new SplittableRandom(request.path("seed").asLong()));
        } finally {
            turn.unlock();
        }
        boolean whole = model.ends().contains(written.getLast());
        long[] said = written.stream()
                .filter(token -> !model.ends().contains(token))
                .mapToLong(Long::longValue)
                .toArray();
        String text = tokenizer.decode(said, true);
        int end = end(text, request.path("stop"));
        ObjectNode answer =
                JSON.createObjectNode().put("object", "chat.completion").put("model", name);
        answer.putArray("choices")
                .addObject()
                .put("index", 0)
                .put("finish_reason", whole || end < text.length() ? "stop" : "length")
                .putObject("message")
                .put("role", "assistant")
                .put("content", text.substring(0, end));
        answer.putObject("usage")
                .put("prompt_tokens", prompt.length)
                .put("completion_tokens", written.size())
                .put("total_tokens", prompt.length + written.size());
        return answer;
    }

    private static double number(JsonNode request, String name, double usual) throws Refused {
        if (!request.hasNonNull(name)) return usual;
        if (!request.path(name).isNumber()) throw new Refused(400, "expected a number as " + name);
        return request.path(name).asDouble();
    }

    /** Where the first of {@code stops}, one text or a list of them, begins; else the length of the text. */
    private static int end(String text, JsonNode stops) {
        int end = text.length();
        for (JsonNode stop : stops.isTextual() ? List.of(stops) : stops)
            if (!stop.asText().isEmpty() && text.contains(stop.asText()))
                end = Math.min(end, text.indexOf(stop.asText()));
        return end;
    }

    private static List<ChatFormat.Message> messages(JsonNode request) throws Refused {
        List<ChatFormat.Message> messages = new ArrayList<>();
        for (JsonNode message : request.path("messages")) {
            if (!ROLES.contains(message.path("role").asText())
                    || !message.path("content").isTextual())
                throw new Refused(
                        400,
                        "message %d: expected the role system, user or assistant, and a text as its content"
                                .formatted(messages.size() + 1));
            messages.add(new ChatFormat.Message(
                    message.path("role").asText(), message.path("content").asText()));
        }
        if (messages.isEmpty()) throw new Refused(400, "expected a list of \"messages\"");
        return messages;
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

    /** One token or more, the last of which ends the reply unless there was no room for that. */
    private List<Long> write(long[] prompt, int room, double temperature, RandomGenerator random) throws IOException {
        List<Long> written = new ArrayList<>();
        try (OnnxDecoder.Reading reading = decoder.reading()) {
            do
                written.add(drawn(
                        reading.on(written.isEmpty() ? prompt : new long[] {written.getLast()}), temperature, random));
            while (written.size() < room && !model.ends().contains(written.getLast()));
        }
        return written;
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
        http.close();
        tokenizer.close();
        decoder.close();
    }
}
