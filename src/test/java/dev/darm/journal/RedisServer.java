package dev.darm.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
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

    private static final int PORTS_TRIED = 3;

    private int port = FreePorts.take();
    private final Path folder;
    private @Nullable Process process;

    /** Skips the test where Redis is not installed. */
    public RedisServer(Path folder) throws Exception {
        this.folder = Files.createDirectories(folder);
        try {
            // between the look at a port and the start another process may take it
            for (int tried = 1; tried < PORTS_TRIED && !starts(); tried++) port = FreePorts.take();
            if (process == null || !process.isAlive()) start();
        } catch (IOException e) {
            abort("redis-server is not installed (Debian: apt-get install redis-server): " + e.getMessage());
        }
    }

    public String uri() {
        return "redis://127.0.0.1:" + port;
    }

    /** With what its folder holds. */
    public void start() throws IOException {
        if (!starts()) fail("redis-server ended: " + Files.readString(folder.resolve("log")));
    }

    /** Whether it answers; false where it has ended instead. */
    private boolean starts() throws IOException {
        Process server = new ProcessBuilder(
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
        process = server;
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !server.isAlive() || ask("ping").equals("PONG"));
        return server.isAlive();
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
