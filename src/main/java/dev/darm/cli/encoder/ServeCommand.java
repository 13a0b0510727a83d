package dev.darm.cli.encoder;

import dev.darm.cli.deployment.Failure;
import dev.darm.model.ModelEntry;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a language model in the foreground, with no other program. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a language model in GGUF or ONNX, on this machine's processor and with no other program, until it is told to stop. It says how to add it to the fleet.",
            "In GGUF it takes the kinds of models that llama.cpp knew in March 2025; in ONNX those of the families Qwen, SmolLM, Llama 3, Gemma, Phi and Zephyr that follow instructions."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm models serve qwen2.5-3b-q4.gguf",
            "  ./darm models serve ~/models/small --file onnx/model_q4.onnx"
        })
public final class ServeCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            paramLabel = "MODEL",
            description =
                    "A file in GGUF, or a folder with config.json, tokenizer.json, tokenizer_config.json and a file *.onnx, as Hugging Face has them.")
    Path model = Path.of("");

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The file *.onnx in that folder, where it has several.")
    @Nullable
    Path file;

    @Option(
            names = "--context",
            paramLabel = "TOKENS",
            defaultValue = "4096",
            description = "Of a prompt and its reply at most; they take memory (default: ${DEFAULT-VALUE}).")
    int context;

    @Option(names = "--threads", paramLabel = "N", description = "That compute (default: one for each processor).")
    int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "On which it listens (default: ${DEFAULT-VALUE}). It asks for no key, and encrypts nothing.")
    String host = "";

    @Option(names = "--port", paramLabel = "PORT", defaultValue = "8570", description = "(default: ${DEFAULT-VALUE})")
    int port;

    @Override
    public Integer call() throws InterruptedException {
        if (!Files.exists(model)) throw new Failure(ExitCode.NO_INPUT, "there is no file or folder " + model);
        if (context < ModelEntry.LEAST_CONTEXT || threads < 1 || port < 0 || port > 0xFFFF)
            throw new Failure(
                    ExitCode.USAGE,
                    "expected a context of %d or more, a thread or more, and a port up to 65535"
                            .formatted(ModelEntry.LEAST_CONTEXT));
        String name = String.valueOf(model.toAbsolutePath().normalize().getFileName())
                .replaceFirst("\\.gguf$", "")
                .replaceAll("[^\\w.@-]", "-");
        PrintWriter out = spec.commandLine().getOut();
        out.println("Loading " + name + " …");
        out.flush();
        try (ChatServer server = ChatServer.start(name, host, port, this::engine)) {
            out.printf(
                    "It answers. With N as the billions of its parameters:%n  ./darm models add %s http://%s:%d/v1 --context %d --billions N%n",
                    name, host.contains(":") ? "[" + host + "]" : host, server.port(), server.context());
            out.flush();
            new CountDownLatch(1).await();
            return ExitCode.OK.code();
        } catch (BindException | UnknownHostException e) {
            throw new Failure(
                    ExitCode.UNAVAILABLE, "cannot listen on port %d of %s: %s".formatted(port, host, e.getMessage()));
        } catch (IOException e) {
            throw new Failure(ExitCode.BAD_INPUT, "the model does not start: " + e.getMessage());
        } catch (LinkageError e) {
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    "no model can run here: " + e + "; it needs target/encoder and Linux or macOS");
        }
    }

    private ChatEngine engine() throws IOException {
        return Files.isDirectory(model)
                ? OnnxEngine.load(
                        model, file == null ? ModelFolder.network(model) : model.resolve(file), context, threads)
                : GgufEngine.load(model, context, threads);
    }
}
