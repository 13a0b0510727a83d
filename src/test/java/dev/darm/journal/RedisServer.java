package dev.darm.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.darm.journey.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A real Redis on loopback that syncs each write, started and ended by a test. */
public final class RedisServer implements AutoCloseable {

    private final int port = FreePorts.take(1).getFirst();
    private final Path folder;
    private @Nullable Process process;

    /** Skips the test where Redis is not installed. */
    public RedisServer(Path folder) throws Exception {
        this.folder = Files.createDirectories(folder);
        try {
            start();
        } catch (IOException e) {
            abort("redis-server is not installed (Debian: apt-get install redis-server): " + e.getMessage());
        }
    }

    public String uri() {
        return "redis://127.0.0.1:" + port;
    }

    /** With what its folder holds. */
    public void start() throws IOException {
        process = new ProcessBuilder(
                        "redis-server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        "" + port,
                        "--dir",
                        folder.toString(),
                        "--save",
                        "",
                        "--appendonly",
                        "yes",
                        "--appendfsync",
                        "always")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        await().atMost(Duration.ofMinutes(1)).until(() -> ask("ping").equals("PONG"));
    }

    /** What the server says to a command. */
    public String ask(String... command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("redis-cli", "-p", "" + port));
        words.addAll(List.of(command));
        Process client = new ProcessBuilder(words).redirectErrorStream(true).start();
        String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        client.waitFor();
        return said;
    }

    public void kill() throws InterruptedException {
        if (process != null)
            assertThat(process.destroyForcibly().waitFor(1, TimeUnit.MINUTES)).isTrue();
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
