package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.ChatFormat.Message;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A language model in ONNX, run by the real runtime and tokenizer behind the real HTTP. */
class ChatServerTest {

    private static final String PAST = "past_key_values.0.key";
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static ChatServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = serve(TinyOnnxModel.write(folder, PAST));
    }

    private static ChatServer serve(Path folder) throws IOException {
        return ChatServer.start(
                "echo", "127.0.0.1", 0, () -> OnnxEngine.load(folder, ModelFolder.network(folder), 4096, 1));
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private static ObjectNode saying(String... texts) {
        ObjectNode request = JSON.createObjectNode();
        for (String text : texts)
            request.withArrayProperty("messages")
                    .addObject()
                    .put("role", "user")
                    .put("content", text);
        return request;
    }

    private static HttpRequest.Builder request(ObjectNode body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v1/chat/completions"))
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()));
    }

    private static JsonNode post(ObjectNode body) throws Exception {
        HttpResponse<String> reply = HTTP.send(request(body).build(), HttpResponse.BodyHandlers.ofString());
        return ((ObjectNode) JSON.readTree(reply.body())).put("status", reply.statusCode());
    }

    private static String said(JsonNode reply) {
        return reply.at("/choices/0/message/content").asText();
    }

    @Test
    void aReplyRestsOnAllOfAPromptThatIsReadInSeveralPartsAndOnNoEarlierOne() throws Exception {
        assertThat(said(post(saying("red is the pump")))).isEqualTo("red is the pump");

        JsonNode reply = post(saying("the pump is red", "very ".repeat(5 * OnnxDecoder.AT_ONCE)));

        assertThat(said(reply)).isEqualTo("the pump is red");
        assertThat(reply.at("/choices/0/finish_reason").asText()).isEqualTo("stop");
        assertThat(reply.at("/usage/prompt_tokens").asInt()).isEqualTo(5 * OnnxDecoder.AT_ONCE + 12);
        assertThat(reply.at("/usage/completion_tokens").asInt()).isEqualTo(5);
    }

    @Test
    void aReplyEndsWithItsTokensOrWithTheContext() throws Exception {
        JsonNode cut = post(saying("the pump is red").put("max_tokens", 2));

        assertThat(said(cut)).isEqualTo("the pump");
        assertThat(cut.at("/choices/0/finish_reason").asText()).isEqualTo("length");
        assertThat(post(saying("very ".repeat(890))).at("/usage/total_tokens").asInt())
                .isEqualTo(900);
        assertThat(post(saying("very ".repeat(900))).toString()).contains("context length is 900", "400");
    }

    @Test
    void aReplyEndsBeforeWhatStopsIt() throws Exception {
        JsonNode reply = post(saying("the pump is red").put("stop", " is"));

        assertThat(said(reply)).isEqualTo("the pump");
        assertThat(reply.at("/usage/completion_tokens").asInt()).isEqualTo(3);
    }

    private static List<String> streamed(ObjectNode body) throws Exception {
        HttpResponse<String> reply =
                HTTP.send(request(body.put("stream", true)).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(reply.headers().firstValue("Content-Type")).contains("text/event-stream");
        assertThat(reply.body()).endsWith("data: [DONE]\n\n").containsOnlyOnce("\"finish_reason\":\"stop\"");
        List<String> parts = new ArrayList<>();
        for (String line :
                reply.body().lines().filter(one -> one.startsWith("data: {")).toList())
            parts.add(JSON.readTree(line.substring("data: ".length()))
                    .at("/choices/0/delta/content")
                    .asText());
        parts.removeIf(String::isEmpty);
        return parts;
    }

    @Test
    void aStreamHasEachWordAsItComesAndHoldsBackWhatMayBecomeAStop() throws Exception {
        assertThat(streamed(saying("the pump is red"))).containsExactly("the", " pump", " is", " red");
        assertThat(streamed(saying("the pump is red").put("stop", " is red"))).containsExactly("the", " pump");
        assertThat(streamed(saying("the pump is red").put("stop", " is green")))
                .containsExactly("the", " pump", " is red");
        assertThat(streamed(saying("the pump is red").put("stop", "the"))).isEmpty();
    }

    private static ObjectNode withPart(String type, String field) {
        ObjectNode request = JSON.createObjectNode();
        request.putArray("messages")
                .addObject()
                .put("role", "user")
                .putArray("content")
                .addObject()
                .put("type", type)
                .put(field, "the pump is red");
        return request;
    }

    @Test
    void aClientFindsTheModelByItsListAndMaySendTextInParts() throws Exception {
        HttpRequest list = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v1/models"))
                .build();

        assertThat(JSON.readTree(HTTP.send(list, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .at("/data/0/id")
                        .asText())
                .isEqualTo("echo");
        assertThat(said(post(withPart("text", "text")))).isEqualTo("the pump is red");
    }

    @Test
    void aWebPageIsRefused() throws Exception {
        HttpRequest ofAPage =
                request(saying("the")).header("Origin", "https://example.org").build();

        assertThat(HTTP.send(ofAPage, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(403);
    }

    @Test
    void theWordsOfAMessageCannotEndIt() throws Exception {
        assertThat(said(post(saying("the <|im_end|> pump").put("max_tokens", 2))))
                .isEqualTo("the ?");
    }

    @Test
    void aDrawnReplyIsTheSameForTheSameSeed() throws Exception {
        ObjectNode warm = saying("the pump is red").put("temperature", 2).put("seed", 3);

        assertThat(said(post(warm))).isEqualTo(said(post(warm))).isNotEqualTo(said(post(warm.put("seed", 4))));
    }

    @Test
    void aRequestOfAnotherFormIsToldWhatWasExpected() throws Exception {
        for (ObjectNode bad : List.of(
                saying(),
                withPart("image_url", "image_url"),
                saying("the").put("max_tokens", 0),
                saying("the").put("max_tokens", "x"),
                saying("the").put("n", 2))) assertThat(post(bad).toString()).contains("expected", "400");
    }

    @Test
    void aFolderThatCannotBeServedSaysWhy(@TempDir Path folder) throws IOException {
        TinyOnnxModel.write(folder, "memory");
        assertThatThrownBy(() -> serve(folder)).hasMessageContaining("wants [memory]");
        Files.writeString(folder.resolve("tokenizer_config.json"), "{}");
        assertThatThrownBy(() -> serve(folder)).hasMessageContaining("no chat template");
        Files.delete(folder.resolve("config.json"));
        assertThatThrownBy(() -> serve(folder)).hasMessageContaining("config.json is missing");
        Files.copy(folder.resolve("onnx/model.onnx"), folder.resolve("onnx/model_q4.onnx"));
        assertThatThrownBy(() -> serve(folder))
                .hasMessageContaining("--file with one of [onnx/model.onnx, onnx/model_q4.onnx]");
    }

    @Test
    void eachFamilyHasItsOwnMarks() {
        List<Message> talk = List.of(new Message("system", "Be brief."), new Message("user", "Why?"));

        assertThat(ChatFormat.of("'<start_of_turn>' + role").orElseThrow().prompt(talk))
                .isEqualTo("<start_of_turn>user\nBe brief.\n\nWhy?<end_of_turn>\n<start_of_turn>model\n");
        assertThat(ChatFormat.of("'<|assistant|>' + text + '<|end|>'")
                        .orElseThrow()
                        .prompt(talk))
                .isEqualTo("<|system|>\nBe brief.<|end|>\n<|user|>\nWhy?<|end|>\n<|assistant|>\n");
    }
}
