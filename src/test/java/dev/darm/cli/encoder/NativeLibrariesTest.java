package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class NativeLibrariesTest {

    /** Starts ONNX Runtime in a process of its own. */
    static final class Start {
        private Start() {}

        static void main() throws IOException {
            IO.println("started " + NativeLibraries.onnxRuntime().getVersion());
        }
    }

    @Test
    void onnxRuntimeLeavesNoIdAndNoQueueOfTelemetry(@TempDir Path folder) throws Exception {
        Path home = Files.createDirectory(folder.resolve("home"));
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Start.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().clear();
        command.environment().put("HOME", home.toString());
        Process process = command.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().contains("started");
        assertThat(home).isEmptyDirectory();
    }
}
