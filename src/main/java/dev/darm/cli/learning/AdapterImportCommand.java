package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.codec.Octets;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.PeftFolder;
import dev.darm.model.Grade;
import dev.darm.node.ExitCode;
import dev.darm.settings.Checked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that brings an adapter from elsewhere to the fleet. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description =
                "Has the fleet keep an adapter that was trained elsewhere. `./darm adapter deploy` puts it in use.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm adapter import lora-out/ --base llama-3.2-1b-q4.gguf",
            "  ./darm adapter import adapter.gguf"
        })
final class AdapterImportCommand extends AdapterCommands.Bringing {

    /** A file is in heap several times over. */
    static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 12;

    @Parameters(paramLabel = "ADAPTER", description = "A GGUF adapter, or the folder that peft has saved.")
    Path adapter = Path.of("");

    @Option(
            names = "--base",
            paramLabel = "FILE",
            description =
                    "The GGUF file of the model that it is for, in any quantisation (default: the built-in base). Only a base that nodes can run is sent to them.")
    @Nullable
    Path base;

    @Override
    protected JsonNode ask(NodeApi api) {
        Path named = base;
        if (named != null && Files.isDirectory(named))
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    "--base " + named
                            + " is a folder; expected the GGUF file of the model, or no --base for the built-in one");
        if (Files.isDirectory(adapter) && !Files.exists(adapter.resolve(PeftFolder.WEIGHTS)))
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    adapter + " has no " + PeftFolder.WEIGHTS
                            + "; expected a GGUF adapter, or the folder that peft has saved (in an export: peft/)");
        BaseOnDisk onDisk =
                named == null ? BaseOnDisk.builtIn() : FileTransfer.reading(named, () -> BaseOnDisk.of(named));
        byte[] file = FileTransfer.reading(adapter, () -> {
            AdapterFile read = read(onDisk.model());
            BaseModel.requireFits(onDisk.header(), read.lora());
            return read.bytes();
        });
        NodeApi head = named != null && onDisk.isRunnable()
                ? FileTransfer.upload(target, api, FileTransfer.reading(named, onDisk::runnable))
                : api;
        Grade tier = Grade.of(BaseModel.parameters(onDisk.header()) / 1e9);
        return keep(head, file, request().put("tier", Checked.word(tier)));
    }

    private AdapterFile read(BaseModel model) throws IOException {
        Path weights = Files.isDirectory(adapter) ? adapter.resolve(PeftFolder.WEIGHTS) : adapter;
        if (Files.size(weights) > MOST_BYTES)
            throw new IllegalArgumentException(
                    "expected at most " + MOST_BYTES + " bytes, found " + Files.size(weights));
        byte[] bytes = Files.readAllBytes(weights);
        return weights.toString().endsWith(".safetensors")
                ? new PeftFolder(Files.readString(weights.resolveSibling(PeftFolder.CONFIG)), Octets.of(bytes))
                        .forBase(model)
                : AdapterFile.read(bytes, model);
    }
}
