package dev.darm.cli.encoder;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import ai.onnxruntime.OrtEnvironment;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The libraries in machine code, loaded from where the build unpacked them. From a jar they would unpack themselves into a folder, of which a service may have none. */
final class NativeLibraries {

    private static final String SYSTEM = System.getProperty("os.name", "").startsWith("Mac") ? "osx-" : "linux-";
    private static final boolean ARM = System.getProperty("os.arch", "").equals("aarch64");

    private static boolean telemetryOff;

    private NativeLibraries() {}

    static OrtEnvironment onnxRuntime() throws IOException {
        switchOffTelemetry();
        unpacked("ai/onnxruntime/native/" + SYSTEM + (ARM ? "aarch64" : "x64"))
                .ifPresent(folder -> System.setProperty("onnxruntime.native.path", folder));
        return OrtEnvironment.getEnvironment();
    }

    /**
     * ONNX Runtime gives the machine an id and reports its use to its makers, unless a variable of the environment forbids that before it starts; its API comes too late
     * ({@code Privacy.md} in its jar). It is set here, so that it holds however this process was started.
     */
    @SuppressWarnings("restricted")
    private static synchronized void switchOffTelemetry() throws IOException {
        if (telemetryOff) return;
        Linker linker = Linker.nativeLinker();
        try (Arena arena = Arena.ofConfined()) {
            MethodHandle setenv = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setenv"),
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
            telemetryOff =
                    (int) setenv.invokeExact(arena.allocateFrom("ORT_DISABLE_TELEMETRY"), arena.allocateFrom("1"), 1)
                            == 0;
        } catch (Throwable e) {
            throw new IOException("cannot switch off the telemetry of ONNX Runtime: " + e, e);
        }
        if (!telemetryOff) throw new IOException("cannot switch off the telemetry of ONNX Runtime: setenv failed");
    }

    /** That of a {@code tokenizer.json}; it adds no token of its own, and cuts no text short. */
    static HuggingFaceTokenizer tokenizer(Path file) throws IOException {
        // or the library reports its use to its makers, and downloads a build for a graphics card
        System.setProperty("ai.djl.offline", "true");
        System.setProperty("RUST_FLAVOR", "cpu");
        // the file: its folder fails without a graphics card (findings/djl-tokenizers-take-a-folder-only-with-cuda.sh)
        unpacked("native/lib/" + SYSTEM + (ARM ? "aarch64" : "x86_64") + "/cpu/" + System.mapLibraryName("tokenizers"))
                .ifPresent(library -> System.setProperty("RUST_LIBRARY_PATH", library));
        try {
            return HuggingFaceTokenizer.newInstance(
                    file, Map.of("addSpecialTokens", "false", "truncation", "false", "padding", "false"));
        } catch (RuntimeException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Tells java-llama.cpp where its library lies; to be called before it is used. */
    static void llama() throws IOException {
        // it deletes what is named llama* in its temporary folder (findings/java-llama-cpp-deletes-files-of-others.sh)
        String own = unpacked(
                        "de/kherud/llama/" + (SYSTEM.equals("osx-") ? "Mac/" : "Linux/") + (ARM ? "aarch64" : "x86_64"))
                .orElse("");
        if (own.isEmpty()) {
            own = Files.createTempDirectory("darm-llama").toString();
            Path.of(own).toFile().deleteOnExit();
        }
        System.setProperty("de.kherud.llama.lib.path", own);
        System.setProperty("de.kherud.llama.tmpdir", own);
    }

    /** The path of {@code resource} where the build unpacked it; empty when it lies in a jar. */
    static Optional<String> unpacked(String resource) throws IOException {
        URL found = NativeLibraries.class.getResource("/" + resource);
        if (found == null || !found.getProtocol().equals("file")) return Optional.empty();
        try {
            return Optional.of(Path.of(found.toURI()).toString());
        } catch (URISyntaxException e) {
            throw new IOException("no file: " + found, e);
        }
    }
}
