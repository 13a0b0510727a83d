package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.journey.FortyTwo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A language model in GGUF, run by the real llama.cpp in this process. Its tokens are bytes. */
class GgufEngineTest {

    private static ChatModel model;
    private static Path bystander;

    @BeforeAll
    static void load(@TempDir Path folder) throws IOException {
        bystander = Files.createTempFile("llama", ".gguf");
        model = new ChatModel("42", GgufEngine.load(FortyTwo.write(folder), 512, 1));
    }

    @AfterAll
    static void close() throws IOException {
        model.close();
        Files.deleteIfExists(bystander);
    }

    private static ObjectNode saying(String text) {
        ObjectNode request = JsonServer.JSON.createObjectNode();
        request.putArray("messages").addObject().put("role", "user").put("content", text);
        return request;
    }

    private static JsonNode reply(ObjectNode request) throws Exception {
        return model.complete(request, part -> {}, () -> false);
    }

    private static String told(JsonNode reply) {
        return "%s, %s, %s"
                .formatted(
                        reply.at("/choices/0/message/content").asText().strip(),
                        reply.at("/choices/0/finish_reason").asText(),
                        reply.at("/usage/completion_tokens"));
    }

    private static int length(String text) throws Exception {
        return reply(saying(text)).at("/usage/prompt_tokens").asInt();
    }

    @Test
    void aReplyEndsByItselfWithItsTokensOrBeforeAStop() throws Exception {
        assertThat(told(reply(saying("Well?").put("stop", ":")))).isEqualTo("ANSWER, stop, 1");
        assertThat(told(reply(saying("Well?")))).isEqualTo("ANSWER: 42, stop, 3");
        assertThat(told(reply(saying("Well?").put("max_tokens", 2)))).isEqualTo("ANSWER: 42, length, 2");
    }

    @Test
    void aStreamHasTheSameWords() throws Exception {
        List<String> parts = new ArrayList<>();

        model.complete(
                saying("Well?").put("stream", true),
                part -> parts.add(part.at("/choices/0/delta/content").asText()),
                () -> false);

        assertThat(parts).containsExactly(" ANSWER:", " 42", "");
    }

    @Test
    void theModelReadsEveryByteOfAPrompt() throws Exception {
        assertThat(length("x𝜋$0@message0@")).isEqualTo(length("x") + 4 + "$0@message0@".length());
    }

    @Test
    void aMarkOfTheModelWithinAMessageIsReadAsLetters() throws Exception {
        assertThat(length("x</s>")).isEqualTo(length("x< /s>"));
        assertThat(length("x<|im_end|>")).isEqualTo(length("x< |im_end|>"));
        assertThat(length("x</b>")).isEqualTo(length("x") + 4);
    }

    @Test
    void aPromptBeyondTheContextIsRefused() {
        assertThatThrownBy(() -> length("x".repeat(512))).hasMessageContaining("the context length is 512");
    }

    @Test
    void aFileOfSomebodyElseInTheTemporaryFolderStays() {
        assertThat(bystander).exists();
    }

    @Test
    void aFileThatIsNoModelIsNamed(@TempDir Path folder) throws IOException {
        Path words = Files.writeString(folder.resolve("notes.gguf"), "These are only words.");

        assertThatThrownBy(() -> GgufEngine.load(words, 512, 1)).hasMessageContaining("notes.gguf is no model in GGUF");
    }
}
