package dev.darm.journey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An agent's program: starts {@code darm mcp} as its settings say, and talks with it line by line. */
final class McpProcess implements AutoCloseable {

    private final Process process;
    private final BufferedWriter to;
    private final BufferedReader from;
    private int id;

    private McpProcess(Process process) {
        this.process = process;
        this.to = process.outputWriter(StandardCharsets.UTF_8);
        this.from = process.inputReader(StandardCharsets.UTF_8);
    }

    /** The command that a program's settings have. */
    static List<String> command(Path folder) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + Path.of("scripts", "cli.jvmopts").toAbsolutePath(),
                "-Ddarm.home=" + Path.of("").toAbsolutePath(),
                "-jar",
                LocalCluster.jar().toAbsolutePath().toString(),
                "mcp",
                "--deployment",
                folder.toString()));
        // as the launcher does
        Path recorded = LocalCluster.jar().toAbsolutePath().resolveSibling("darm-commands.aot");
        if (Files.exists(recorded)) command.add(2, "-XX:AOTCache=" + recorded);
        return command;
    }

    /** Starts the program {@code name} at the deployment in {@code folder}, and begins the protocol. */
    static McpProcess start(Path folder, String name, String... options) throws IOException {
        List<String> command = command(folder);
        command.addAll(List.of(options));
        McpProcess agent = new McpProcess(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
        ObjectNode begin = LocalCluster.JSON.createObjectNode().put("protocolVersion", "2025-06-18");
        begin.putObject("capabilities");
        begin.putObject("clientInfo").put("name", name).put("version", "1");
        agent.request("initialize", begin);
        agent.to.write("{\"jsonrpc\": \"2.0\", \"method\": \"notifications/initialized\"}\n");
        agent.to.flush();
        return agent;
    }

    /** The text of a tool's result. */
    String call(String tool, String argument, String value) throws IOException {
        ObjectNode params = LocalCluster.JSON.createObjectNode().put("name", tool);
        params.putObject("arguments").put(argument, value);
        return request("tools/call", params).at("/content/0/text").asText();
    }

    /** The data of a tool's result, which must be no error; {@code arguments} is JSON with single quotes. */
    JsonNode data(String tool, String arguments) throws IOException {
        JsonNode result = request("tools/call", params(tool, arguments));
        if (result.path("isError").asBoolean()) throw new IOException(tool + " failed: " + result);
        return result.path("structuredContent");
    }

    /** Calls a tool as {@link #data} does, and listens no longer. */
    void callAndHangUp(String tool, String arguments) throws IOException {
        from.close();
        send("tools/call", params(tool, arguments));
    }

    private static ObjectNode params(String tool, String arguments) throws IOException {
        return LocalCluster.JSON
                .createObjectNode()
                .put("name", tool)
                .set("arguments", LocalCluster.JSON.readTree(arguments.replace('\'', '"')));
    }

    private void send(String method, ObjectNode params) throws IOException {
        ObjectNode request =
                LocalCluster.JSON.createObjectNode().put("jsonrpc", "2.0").put("id", ++id);
        request.put("method", method).set("params", params);
        to.write(request + "\n");
        to.flush();
    }

    private JsonNode request(String method, ObjectNode params) throws IOException {
        send(method, params);
        String line = from.readLine();
        if (line == null) throw new IOException("the server ended before it answered " + method);
        return LocalCluster.JSON.readTree(line).path("result");
    }

    @Override
    public void close() throws IOException {
        // the end of its input is the end of the server
        to.close();
        process.onExit().orTimeout(30, java.util.concurrent.TimeUnit.SECONDS).join();
    }
}
