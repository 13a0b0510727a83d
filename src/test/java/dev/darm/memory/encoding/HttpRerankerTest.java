package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.world.HttpCaller;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HttpRerankerTest {

    private final List<String> sent = new ArrayList<>();

    private List<Double> answered(int status, String body) {
        EncodingSettings.Ollama server =
                new EncodingSettings.Ollama(URI.create("http://reader:1/"), "m", 384, Duration.ofSeconds(1));
        return new HttpReranker(server, (address, json, timeout) -> {
                    sent.add(address + " " + json);
                    return CompletableFuture.completedStage(new HttpCaller.Response(status, body));
                })
                .judge(Reranker.Task.ANSWER, "Where?", List.of("A\nhere", "B\nthere"))
                .toCompletableFuture()
                .join();
    }

    @Test
    void scoresComeBackInTheOrderOfThePassages() {
        List<Double> likely = answered(
                200, "{\"results\":[{\"index\":1,\"relevance_score\":0.9},{\"index\":0,\"relevance_score\":0}]}");

        assertThat(likely).containsExactly(0.0, 0.9);
        assertThat(sent)
                .containsExactly("http://reader:1/v1/rerank"
                        + " {\"model\":\"m\",\"query\":\"Where?\",\"documents\":[\"A\\nhere\",\"B\\nthere\"]}");
    }

    @Test
    void anAnswerOfAnotherFormIsAFailureThatNamesTheServer() {
        assertFails(503, "busy", "status 503: busy");
        assertFails(200, "<html>", "not JSON");
        assertFails(200, "{}", "no score for each of 2 passages");
        assertFails(200, "{\"results\":[{\"index\":2,\"relevance_score\":0.9}]}", "that was sent");
        assertFails(200, "{\"results\":[{\"index\":0,\"relevance_score\":7.5}]}", "from 0 to 1");
    }

    private void assertFails(int status, String body, String why) {
        assertThatThrownBy(() -> answered(status, body))
                .hasMessageContaining("http://reader:1/v1/rerank")
                .hasMessageContaining(why);
    }
}
