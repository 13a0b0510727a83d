package dev.darm.journey;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real {@code llama-server} of llama.cpp, with {@link FortyTwo} unless it is given another model. */
final class LlamaServer implements AutoCloseable {

    final String url;
    private final Process process;

    /** {@code llama-server} on the path. */
    static Optional<Path> program() {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, "llama-server"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    LlamaServer(Path program, Path folder, int port) throws IOException {
        this(program, folder, port, FortyTwo.write(folder), List.of("-c", "8192"));
    }

    /** The same server with any model. */
    LlamaServer(Path program, Path folder, int port, Path model, List<String> options) throws IOException {
        url = "http://127.0.0.1:" + port + "/v1";
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "-m",
                model.toString(),
                "--host",
                "127.0.0.1",
                "--port",
                "" + port,
                "-t",
                "1",
                "-np",
                "1"));
        command.addAll(options);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("llama.log").toFile())
                .start();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
