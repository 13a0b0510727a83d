package dev.darm.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The HTTP interface of a model server: what is asked where, and where in the answer the text stands. */
enum Dialect {
    /** {@code POST /api/generate} with {@code stream = false}. */
    OLLAMA("/api/generate", "/response", "/prompt_eval_count", "/eval_count", "/logprobs") {
        @Override
        void ask(ObjectNode body, Prompt prompt, int maxTokens, int context) {
            if (!prompt.system().isEmpty()) body.put("system", prompt.system());
            body.put("prompt", prompt.text());
            body.put("stream", false);
            // or a prompt that is longer than the server's context is cut, without a word
            body.put("truncate", false);
            // or a model that can think does so, and has no tokens left for its answer
            body.put("think", false);
            ObjectNode options = drawn(body.putObject("options"), prompt).put("num_predict", maxTokens);
            // or it makes room for a few thousand, whatever the model can read
            if (context < Integer.MAX_VALUE) options.put("num_ctx", context);
        }

        @Override
        boolean isWhole(JsonNode answer) {
            return answer.path("done").asBoolean(true)
                    && !answer.path("done_reason").asText().equals("length");
        }
    },
    /** {@code POST …/v1/chat/completions}, as llama.cpp, vLLM, LM Studio and hosted models offer it. */
    OPENAI(
            "/chat/completions",
            "/choices/0/message/content",
            "/usage/prompt_tokens",
            "/usage/completion_tokens",
            "/choices/0/logprobs/content") {
        @Override
        void ask(ObjectNode body, Prompt prompt, int maxTokens, int context) {
            ArrayNode messages = body.putArray("messages");
            if (!prompt.system().isEmpty())
                messages.addObject().put("role", "system").put("content", prompt.system());
            messages.addObject().put("role", "user").put("content", prompt.text());
            drawn(body, prompt).put("max_tokens", maxTokens).put("stream", false);
        }

        @Override
        boolean isWhole(JsonNode answer) {
            return !answer.at("/choices/0/finish_reason").asText("stop").equals("length");
        }
    };

    /** The temperature of a completion that is drawn (Wang et al. 2023). */
    private static final double WARM = 0.7;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String path;
    final String text;
    final String promptTokens;
    final String tokens;
    private final String odds;

    /** @param text where the completion stands in an answer; the others, where its sizes and the probabilities of its tokens do */
    Dialect(String path, String text, String promptTokens, String tokens, String odds) {
        this.odds = odds;
        this.path = path;
        this.text = text;
        this.promptTokens = promptTokens;
        this.tokens = tokens;
    }

    /** The dialect of a server at {@code url}: that of OpenAI where the path ends with {@code /v1}, or is all of that which is asked. */
    static Dialect of(URI url) {
        return ModelEntry.isInProcess(url)
                        || base(url).endsWith("/v1")
                        || base(url).endsWith(OPENAI.path)
                ? OPENAI
                : OLLAMA;
    }

    URI address(URI url) {
        if (ModelEntry.isInProcess(url)) return url;
        // as the pages of servers show it
        return URI.create(base(url).replaceFirst("/(?:chat/completions|api/generate|api/chat)$", "") + path);
    }

    private static String base(URI url) {
        return url.toString().replaceAll("/+$", "");
    }

    /** @param withOdds whether to ask for the probabilities of the tokens, which some servers refuse */
    String request(Prompt prompt, ModelSettings settings, int context, boolean withOdds) {
        ObjectNode body = JSON.createObjectNode();
        body.put("model", settings.name());
        ask(body, prompt, settings.maxTokens(), context);
        // only the token that was written counts, so as few others as can be asked for
        if (withOdds) body.put("logprobs", true).put("top_logprobs", 1);
        return body.toString();
    }

    /** See {@link Completion#sureness}. */
    OptionalDouble sureness(JsonNode answer) {
        return StreamSupport.stream(answer.at(odds).spliterator(), false)
                .map(token -> token.path("logprob"))
                .filter(JsonNode::isNumber)
                .mapToDouble(logarithm -> Math.min(0, logarithm.asDouble()))
                .average()
                .stream()
                .map(StrictMath::exp)
                .findFirst();
    }

    /** Whether the model wrote thoughts, which servers tell apart from its answer under one of these names. */
    static boolean hasThought(JsonNode answer) {
        return Stream.of("/thinking", "/choices/0/message/reasoning_content", "/choices/0/message/reasoning")
                .map(answer::at)
                .anyMatch(thought -> thought.isTextual() && !thought.textValue().isBlank());
    }

    private static ObjectNode drawn(ObjectNode options, Prompt prompt) {
        return prompt.sample() == 0
                ? options.put("temperature", 0)
                : options.put("temperature", WARM).put("seed", prompt.sample());
    }

    abstract void ask(ObjectNode body, Prompt prompt, int maxTokens, int context);

    /** Whether the model came to its end. */
    abstract boolean isWhole(JsonNode answer);
}
