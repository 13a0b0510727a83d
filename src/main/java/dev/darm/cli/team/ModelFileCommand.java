package dev.darm.cli.team;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.http.ModelFiles;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import dev.darm.node.files.Reason;
import dev.darm.node.team.ModelStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that put the file or folder of a model on a node of this machine, under the hash of its content. */
abstract class ModelFileCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--on",
            paramLabel = "NODE",
            description = "The node of this machine (default: the first whose data folder is here).")
    String node = "";

    @Mixin
    Target target = new Target();

    /** Returns where it lies. */
    abstract Path put(ModelStore store) throws IOException;

    @Override
    public Integer call() {
        Path data = target.deployment().nodes().stream()
                .filter(one ->
                        (node.isEmpty() || one.node().name().equals(node)) && Files.isDirectory(one.dataFolder()))
                .map(NodeConfig::dataFolder)
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ExitCode.USAGE,
                        "no data folder of " + (node.isEmpty() ? "a node" : node)
                                + " is on this machine; expected a node that has run here"));
        try {
            new PrintWriter(spec.commandLine().getOut(), true)
                    .println(put(new ModelStore(
                            data,
                            target.addresses().stream().map(NodeApi::withScheme).toList(),
                            target.token())));
            return ExitCode.OK.code();
        } catch (ModelStore.NotGiven e) {
            throw new Failure(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot put the file in " + data + ": " + Reason.of(e));
        }
    }

    void say(String line) {
        new PrintWriter(spec.commandLine().getErr(), true).println(line);
    }

    @Command(
            name = "share",
            mixinStandardHelpOptions = true,
            description =
                    "Copies the file or folder of a model to a node of this machine, from which others can pull it, and prints where it lies. Its name there is its SHA-256.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm models share qwen2.5-3b-q4.gguf")
    static final class Share extends ModelFileCommand {

        @Parameters(
                paramLabel = "MODEL",
                description = "A file, such as GGUF, or a folder; its hidden files are left out.")
        Path file = Path.of("");

        @Override
        Path put(ModelStore store) throws IOException {
            if (!Files.exists(file)) throw new Failure(ExitCode.NO_INPUT, "there is no file or folder " + file);
            return store.share(file, this::say);
        }
    }

    @Command(
            name = "pull",
            mixinStandardHelpOptions = true,
            description =
                    "Fetches the file or folder of a model from any node that has it, checks it against its hash, and prints where it lies. Interrupted, it goes on where it was.",
            footerHeading = "%nExamples:%n",
            footer = "  llama-server -m \"$(./darm models pull 6f1ed002…)\"")
    static final class Pull extends ModelFileCommand {

        @Parameters(paramLabel = "HASH", description = "Its SHA-256, as `models share` printed it.")
        String wanted = "";

        @Override
        Path put(ModelStore store) throws IOException {
            if (!ModelFiles.isHash(wanted))
                throw new Failure(ExitCode.USAGE, "'" + wanted + "' is no hash; expected 64 hexadecimal digits");
            return store.pull(wanted, this::say, () -> false);
        }
    }
}
