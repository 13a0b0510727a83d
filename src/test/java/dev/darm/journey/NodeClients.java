package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The clients that the makers of the Model Context Protocol and OpenAI publish on npm, in a folder of the build. */
final class NodeClients {

    private static final List<String> PACKAGES = List.of(
            "@modelcontextprotocol/sdk@1.32.3",
            "@modelcontextprotocol/client@2.6.0",
            "@modelcontextprotocol/server-memory@2026.8.31",
            "openai@7.83.0",
            "@modelcontextprotocol/inspector@2.19.0",
            "@modelcontextprotocol/conformance@0.1.16");

    private static final Path FOLDER = Path.of("target", "mcp-clients").toAbsolutePath();

    private static boolean installed;

    private NodeClients() {}

    static synchronized void install() throws IOException, InterruptedException {
        if (installed) return;
        Files.createDirectories(FOLDER);
        // tests run in several JVMs, and two of npm in one folder delete each other's files
        try (FileChannel file = FileChannel.open(
                        FOLDER.resolve("install.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            Path done = FOLDER.resolve("installed.txt");
            if (!Files.exists(done) || !Files.readAllLines(done).equals(PACKAGES)) {
                Files.writeString(FOLDER.resolve("package.json"), "{\"engines\": {\"node\": \">=26\"}}");
                List<String> install =
                        new ArrayList<>(List.of("npm", "install", "--engine-strict", "--no-audit", "--no-fund"));
                install.addAll(PACKAGES);
                run(Duration.ofMinutes(5), install);
                Files.write(done, PACKAGES);
            }
            for (String script : List.of("first.mjs", "second.mjs", "chat.mjs", "mirror.mjs")) {
                Path own = Path.of("src/test/resources/mcp", script);
                Path copy = FOLDER.resolve(script);
                if (!Files.exists(copy) || Files.mismatch(own, copy) >= 0)
                    Files.copy(own, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        installed = true;
    }

    static boolean npmIsThere() {
        try {
            return new ProcessBuilder("npm", "--version")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String run(Duration patience, List<String> command) throws IOException, InterruptedException {
        Path out = Files.createTempFile("client", ".out");
        Process process = new ProcessBuilder(command)
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        boolean ended = process.waitFor(patience.toSeconds(), TimeUnit.SECONDS);
        if (!ended) process.destroyForcibly();
        String said = Files.readString(out, StandardCharsets.UTF_8);
        Files.delete(out);
        assertThat(ended && process.exitValue() == 0).as(command + "\n" + said).isTrue();
        return said;
    }

    static String node(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("node"));
        command.addAll(List.of(arguments));
        return run(Duration.ofMinutes(2), command);
    }

    /** The output of the inspector for a call of {@code tool} at {@code address}, with one argument as {@code name=value}. */
    static String inspect(String address, String tool, String argument) throws IOException, InterruptedException {
        install();
        return node(
                "node_modules/.bin/mcp-inspector",
                "--cli",
                address,
                "--method",
                "tools/call",
                "--tool-name",
                tool,
                "--tool-arg",
                argument);
    }

    /** The replies that OpenAI's client gets from {@code model} at a node, after these messages of a user. */
    static JsonNode chat(String address, String token, String model, String... said)
            throws IOException, InterruptedException {
        install();
        return LocalCluster.JSON.readTree(
                node(Stream.concat(Stream.of("chat.mjs", address, token, model), Stream.of(said))
                        .toArray(String[]::new)));
    }
}
