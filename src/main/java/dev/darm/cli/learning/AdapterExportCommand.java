package dev.darm.cli.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import dev.darm.gateway.port.Plural;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.LlamaFile;
import dev.darm.learning.file.PeftFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command that writes an adapter as other programs read it. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description =
                "Writes an adapter into a folder: as GGUF with a Modelfile for Ollama, and in peft's layout. A base that nodes keep comes along.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm adapter export 3fa2 out/", "  ollama create ours -f out/Modelfile"})
final class AdapterExportCommand extends NodeSubcommand {

    @Parameters(index = "0", paramLabel = "ADAPTER", description = AdapterCommands.ADAPTER)
    String adapter = "";

    @Parameters(index = "1", paramLabel = "FOLDER", description = "One that is empty or not there yet.")
    Path folder = Path.of("");

    @Override
    protected JsonNode ask(NodeApi api) {
        JsonNode details = AdapterCommands.details(api, adapter);
        if (details.path("forgotten").asInt() > 0)
            spec.commandLine()
                    .getErr()
                    .printf(
                            "This adapter has learned %s that memory has forgotten since.%n",
                            Plural.of(details.path("forgotten").asInt(), "claim"));
        JsonNode base = details.at("/adapter/base");
        byte[] file = FileTransfer.download(api, details.at("/adapter/hash").asText());
        Map<String, byte[]> files = new LinkedHashMap<>(Map.of("adapter.gguf", file));
        if (base.path("runnable").asBoolean()) {
            byte[] model = FileTransfer.download(api, base.path("hash").asText());
            files.put("base.gguf", model);
            files.put("Modelfile", "FROM ./base.gguf\nADAPTER ./adapter.gguf\n".getBytes(UTF_8));
            PeftFolder.base(LlamaFile.read(ByteBuffer.wrap(model)))
                    .forEach((name, bytes) -> files.put("base/" + name, bytes));
        } else
            files.put(
                    "Modelfile",
                    "# Put %s here, whose SHA-256 is %s, or its name in Ollama.\nFROM ./base.gguf\nADAPTER ./adapter.gguf\n"
                            .formatted(
                                    base.path("name").asText(),
                                    base.path("hash").asText())
                            .getBytes(UTF_8));
        addPeft(AdapterFile.read(file), files);
        return FileTransfer.reading(folder, () -> write(files));
    }

    private void addPeft(AdapterFile file, Map<String, byte[]> files) {
        try {
            PeftFolder peft = PeftFolder.of(file);
            files.put("peft/" + PeftFolder.CONFIG, peft.config().getBytes(UTF_8));
            files.put("peft/" + PeftFolder.WEIGHTS, peft.weights().toBytes());
        } catch (IllegalArgumentException e) {
            spec.commandLine().getErr().println("Not in peft's layout: " + e.getMessage());
        }
    }

    private JsonNode write(Map<String, byte[]> files) throws IOException {
        try (Stream<Path> there = Files.list(Files.createDirectories(folder))) {
            if (there.findAny().isPresent()) throw new DirectoryNotEmptyException(folder.toString());
        }
        ArrayNode written = NodeApi.JSON.createArrayNode();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.toAbsolutePath().getParent());
            written.add(Files.write(path, file.getValue()).toString());
        }
        return written;
    }

    @Override
    protected void print(JsonNode written, PrintWriter out) {
        written.forEach(path -> out.println(path.asText()));
    }
}
