package dev.darm.cli.encoder;

import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the machine's sentence encoder in the foreground. */
@Command(
        name = "encoder",
        mixinStandardHelpOptions = true,
        description = {
            "Reads for the nodes on this machine: it turns sentences into vectors, so that nodes find what is said in other words, and says"
                    + " how likely a sentence answers a question.",
            "It listens on loopback only, and runs until it is told to stop. `./darm up` starts one by itself where nodes ask"
                    + " for it (darm.encoding.kind = auto)."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm encoder", "  ./darm encoder --port 8561"})
public final class EncoderCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8560",
            description = "The port on 127.0.0.1 (default: ${DEFAULT-VALUE}, as in darm.encoding.sentences.url).")
    int port;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        try (EncoderServer server = EncoderServer.start(port)) {
            out.println("The sentence encoder answers on http://127.0.0.1:" + server.port() + "/api/embed");
            out.flush();
            server.awaitStuck();
            return halt();
        } catch (BindException e) {
            throw new Failure(
                    ExitCode.UNAVAILABLE, "port " + port + " of 127.0.0.1 is taken; does an encoder run already?");
        } catch (IOException e) {
            throw new Failure(ExitCode.UNAVAILABLE, "the sentence encoder does not start: " + e.getMessage());
        } catch (LinkageError e) {
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    "the sentence encoder cannot run here: " + e + "; it needs target/encoder and Linux or macOS");
        }
    }

    /** Closing would wait for the reading that is stuck. A supervisor starts the encoder anew after this code. */
    private int halt() {
        PrintWriter err = spec.commandLine().getErr();
        err.printf(
                "darm: the sentence encoder has been stuck at one text for %d minutes%n",
                StuckReadings.PATIENCE.toMinutes());
        err.flush();
        Runtime.getRuntime().halt(ExitCode.SOFTWARE.code());
        return ExitCode.SOFTWARE.code();
    }
}
