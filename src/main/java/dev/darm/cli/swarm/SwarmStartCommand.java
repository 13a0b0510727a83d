package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.conversion.NotConverted;
import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a swarm, or lets a stopped one go on. */
@Command(
        name = "start",
        mixinStandardHelpOptions = true,
        description =
                "Starts a swarm on all nodes, of a founder that is trained on a text or of a saved genome. Without either a stopped swarm goes on.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm swarm start examples/corpus",
            "  ./darm swarm start notes.md --set agents=200 --set threshold=20",
            "  ./darm swarm start saved.swarm --from 7.2.1"
        })
final class SwarmStartCommand extends SwarmSubcommand {

    /** More than 20,000 sentences take, and less than a node takes in one request. */
    private static final long MOST_BYTES = 6 << 20;

    @Parameters(
            paramLabel = "FOUNDER",
            arity = "0..*",
            description = "Files or folders, in any format that `darm ingest` reads; or one file of `swarm export`.")
    List<Path> paths = List.of();

    @Option(
            names = "--from",
            paramLabel = "LINEAGE",
            description = "The genome of a saved swarm whose children the agents are; its founder if not given.")
    Optional<String> from = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = {
                "Some keys, with their defaults (all: reference/swarm.conf):",
                "agents=64        at the start",
                "threshold=10000  questions until one divides",
                "sigma=0.01       size of a mutation",
                "selection=0.1    advantage of the fit; 0: none",
                "law=low-rank     of mutation; or independent",
                "core=mlp         or transformer",
                "steps=400        of the founder's training"
            })
    Map<String, String> settings = new TreeMap<>();

    /** Of the texts that were read so far. */
    private long bytes;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        if (paths.size() == 1 && new SwarmFile(paths.getFirst()).isOne())
            new SwarmFile(paths.getFirst()).start(swarm, Optional.of(from.orElse("founder")), settings, out);
        else if (from.isPresent()) throw new Failure(ExitCode.USAGE, "--from needs one file of `./darm swarm export`");
        else if (!paths.isEmpty()) train(swarm, out);
        else if (settings.isEmpty()) swarm.post("/start", SwarmApi.object());
        else
            throw new Failure(
                    ExitCode.USAGE,
                    "the settings of a swarm are fixed at its start; to change them, export it and import it with --set");
        swarm.awaitRunning(out);
    }

    private void train(SwarmApi swarm, PrintWriter out) {
        ObjectNode order = SwarmApi.object();
        settings.forEach(order.putObject("settings")::put);
        ArrayNode sources = order.putArray("sources");
        try (FileReading reading = new FileReading()) {
            for (FedInput input : inputs(out)) {
                try {
                    reading.read(
                            input,
                            text -> add(text, sources),
                            rest -> out.println("Not read in " + input.uri() + ": " + rest.words()));
                } catch (NotConverted e) {
                    out.println("Left out " + input.uri() + ": " + e.reason());
                }
            }
        }
        if (sources.isEmpty())
            throw new Failure(
                    ExitCode.BAD_INPUT, "there is no text to learn from; expected files that `./darm ingest` reads");
        // chooses the node, which is then given time to hear of the others
        swarm.status();
        JsonNode begun = swarm.post("/start", order);
        begun.path("leftOut").forEach(why -> out.println("Left out " + why.asText()));
        out.printf(
                Locale.ROOT,
                "Training a founder on %,d sentences …%n",
                begun.path("sentences").asInt());
    }

    private void add(FileReading.Text text, ArrayNode sources) {
        bytes += text.text().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MOST_BYTES)
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    "more than 6 MiB of text with " + text.uri() + "; expected at most 20,000 sentences");
        ObjectNode source = sources.addObject().put("name", text.uri()).put("text", text.text());
        text.format().ifPresent(format -> source.put("format", format));
    }

    private List<FedInput> inputs(PrintWriter out) {
        return paths.stream()
                .flatMap(path -> FedInput.allAt(path, out).stream())
                .toList();
    }
}
