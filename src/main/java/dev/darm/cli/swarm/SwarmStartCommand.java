package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    private static final Pattern TEXT = Pattern.compile("(?i).*\\.(md|markdown|txt|adoc|asciidoc|rst)");

    @Parameters(
            paramLabel = "FOUNDER",
            arity = "0..*",
            description =
                    "Files or folders of Markdown, AsciiDoc, reStructuredText or plain text; or one file of `swarm export`.")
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
        long bytes = 0;
        for (Path file : files(out)) {
            try {
                bytes += Files.size(file);
                if (bytes > MOST_BYTES)
                    throw new Failure(
                            ExitCode.BAD_INPUT,
                            "more than 6 MiB of text with " + file + "; expected at most 20,000 sentences");
                String text = Files.readString(file);
                sources.addObject()
                        .put("name", String.valueOf(file.getFileName()))
                        .put("text", text);
            } catch (CharacterCodingException e) {
                out.println("Left out " + file + ": it is no text in UTF-8");
            } catch (IOException e) {
                throw new Failure(ExitCode.NO_INPUT, "cannot read " + file + ": " + Reason.of(e));
            }
        }
        // chooses the node, which is then given time to hear of the others
        swarm.status();
        JsonNode begun = swarm.post("/start", order);
        begun.path("leftOut").forEach(why -> out.println("Left out " + why.asText()));
        out.printf(
                Locale.ROOT,
                "Training a founder on %,d sentences …%n",
                begun.path("sentences").asInt());
    }

    private List<Path> files(PrintWriter out) {
        List<Path> files = new ArrayList<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                files.add(path);
                continue;
            }
            Set<Path> all = FolderFiles.below(path).files().keySet();
            List<Path> texts = all.stream()
                    .filter(file -> TEXT.matcher(file.toString()).matches())
                    .toList();
            if (texts.size() < all.size())
                out.printf(
                        "Left out %d of %d files in %s: only .md, .txt, .adoc and .rst are read%n",
                        all.size() - texts.size(), all.size(), path);
            files.addAll(texts);
        }
        return files;
    }
}
