package dev.darm.journey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A Chromium without a window, driven by the Chrome DevTools Protocol. */
final class Browser implements AutoCloseable {

    private static final Pattern LISTENING = Pattern.compile("DevTools listening on ws://([^/]+)/.*");

    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, CompletableFuture<JsonNode>> asked = new ConcurrentHashMap<>();
    private @Nullable WebSocket page;
    private int id;

    private Browser(Process process) {
        this.process = process;
    }

    /** Starts Debian's or another Chromium; empty when none is installed. */
    static Optional<Browser> start(Path profile) throws Exception {
        Process process;
        try {
            process = new ProcessBuilder(
                            "chromium",
                            "--headless",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--remote-debugging-port=0",
                            "--user-data-dir=" + profile,
                            "about:blank")
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            // there is no such program
            return Optional.empty();
        }
        Browser browser = new Browser(process);
        BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
        for (String line = said.readLine(); line != null; line = said.readLine()) {
            Matcher listening = LISTENING.matcher(line);
            if (!listening.matches()) continue;
            browser.connect(listening.group(1));
            return Optional.of(browser);
        }
        throw new IOException("chromium ended before it listened");
    }

    private void connect(String address) throws Exception {
        HttpRequest list = HttpRequest.newBuilder(URI.create("http://" + address + "/json/list"))
                .build();
        String pages = http.send(list, HttpResponse.BodyHandlers.ofString()).body();
        String socket = LocalCluster.JSON
                .readTree(pages)
                .path(0)
                .path("webSocketDebuggerUrl")
                .asText();
        page = http.newWebSocketBuilder()
                .buildAsync(URI.create(socket), new Hearing())
                .get(20, TimeUnit.SECONDS);
    }

    private final class Hearing implements WebSocket.Listener {

        private final StringBuilder message = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            message.append(text);
            if (last) {
                hear(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return null;
        }

        private void hear(String whole) {
            try {
                JsonNode answer = LocalCluster.JSON.readTree(whole);
                CompletableFuture<JsonNode> waiting =
                        asked.remove(answer.path("id").asInt(0));
                if (waiting != null) waiting.complete(answer);
            } catch (IOException e) {
                throw new IllegalStateException("chromium speaks JSON", e);
            }
        }
    }

    private JsonNode call(String method, ObjectNode params) throws Exception {
        int number = ++id;
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        asked.put(number, answer);
        ObjectNode message =
                LocalCluster.JSON.createObjectNode().put("id", number).put("method", method);
        message.set("params", params);
        java.util.Objects.requireNonNull(page).sendText(message.toString(), true);
        JsonNode found = answer.get(60, TimeUnit.SECONDS);
        if (found.has("error")) throw new IOException(method + ": " + found.path("error"));
        return found.path("result");
    }

    /** Opens {@code address} in a window of this width, in CSS pixels. */
    void open(String address, int width) throws Exception {
        resize(width);
        call("Page.navigate", LocalCluster.JSON.createObjectNode().put("url", address));
    }

    void resize(int width) throws Exception {
        ObjectNode size =
                LocalCluster.JSON.createObjectNode().put("width", width).put("height", 900);
        call(
                "Emulation.setDeviceMetricsOverride",
                size.put("deviceScaleFactor", 1).put("mobile", false));
    }

    /** The value of {@code script}, an expression that may be a promise. */
    JsonNode value(String script) throws Exception {
        ObjectNode params = LocalCluster.JSON.createObjectNode().put("expression", script);
        JsonNode result =
                call("Runtime.evaluate", params.put("awaitPromise", true).put("returnByValue", true));
        if (result.has("exceptionDetails"))
            throw new IOException(result.path("exceptionDetails").toString());
        return result.path("result").path("value");
    }

    /** From now on the reader prefers a {@code light} or a {@code dark} page. */
    void prefer(String scheme) throws Exception {
        ObjectNode media = LocalCluster.JSON.createObjectNode();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", scheme);
        call("Emulation.setEmulatedMedia", media);
    }

    /** Presses the key that writes {@code text}; {@code \r} is Enter. */
    void press(String text) throws Exception {
        for (String type : List.of("keyDown", "keyUp"))
            call(
                    "Input.dispatchKeyEvent",
                    LocalCluster.JSON
                            .createObjectNode()
                            .put("type", type)
                            .put("key", text.equals("\r") ? "Enter" : text)
                            .put("text", text));
    }

    /** Writes what the window shows into {@code file}, as PNG. */
    void screenshot(Path file) throws Exception {
        JsonNode picture = call("Page.captureScreenshot", LocalCluster.JSON.createObjectNode());
        Files.write(file, Base64.getDecoder().decode(picture.path("data").asText()));
    }

    /** The text that a reader sees; none while a page has only begun to load. */
    String text() throws Exception {
        return value("document.body?.innerText ?? ''").asText();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        http.shutdownNow();
    }
}
