package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.conversion.ConvertedText;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.WordSignature;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Feeds a fleet what another one exported. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Feeds what still held in a file of `./darm memory export`. The heads vote on it like on anything else: no file is believed.",
            "Each document comes under " + MemoryImportCommand.FOLDER
                    + ", the name of the file and its old name, in the place of one that was imported so before. What agents told is told again in their names, unsigned and with the date of today, unless"
                    + " memory has it from them already. Interrupted, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm memory import memory.jsonl",
            "  ./darm withdraw --source " + MemoryImportCommand.FOLDER + "      takes the documents back"
        })
final class MemoryImportCommand implements Callable<Integer> {

    /** The beginning of the names of the documents, so that none takes the place of the document that it was read from. */
    static final String FOLDER = "imported/";

    private static final Duration PATIENCE = Duration.ofSeconds(150);
    private static final Duration TOO_MUCH_PAUSE = Duration.ofSeconds(8);
    private static final int TOO_MUCH = 429;

    /** Lines of one document: even the longest claims stay below what a node takes. */
    private static final int MOST_LINES = 250;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(index = "0", paramLabel = "FILE", description = "What `./darm memory export` wrote.")
    Path file = Path.of("");

    @Mixin
    Target target = new Target();

    private final List<String> refused = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        ExportedMemory memory = ExportedMemory.read(file);
        NodeApi api = target.api();
        PrintWriter errors = spec.commandLine().getErr();
        int told = 0;
        try (Progress progress =
                Progress.of("Import", memory.documents().size() + memory.words().size(), errors)) {
            for (Map.Entry<String, List<String>> document : memory.documents().entrySet()) {
                feed(api, FOLDER + file.getFileName() + "/" + document.getKey(), document.getValue());
                progress.step(1);
            }
            for (ExportedMemory.Word word : memory.words()) {
                if (tell(api, word)) told++;
                progress.step(1);
            }
        }
        refused.forEach(errors::println);
        errors.flush();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "Fed %s and told %s of agents; left out %s that no longer held. `./darm status` tells when the heads have agreed.%n",
                Plural.of(memory.documents().size(), "document"),
                Plural.of(told, "word"),
                Plural.of(memory.passedOver(), "claim"));
        out.flush();
        return (refused.isEmpty() ? ExitCode.OK : ExitCode.BAD_INPUT).code();
    }

    /** Volumes that an earlier import of a longer document left are emptied. */
    private void feed(NodeApi api, String uri, List<String> lines) {
        for (int from = 0; ; from += MOST_LINES) {
            String volume = ConvertedText.volumeName(uri, from / MOST_LINES + 1);
            if (from >= lines.size() && !exists(api, volume)) return;
            ObjectNode body = NodeApi.JSON.createObjectNode();
            body.putArray("documents")
                    .addObject()
                    .put("uri", volume)
                    .put("format", "jsonl")
                    .put("text", lines.stream().skip(from).limit(MOST_LINES).collect(Collectors.joining("\n")));
            JsonNode receipt = api.post("/darm/ingest", body, PATIENCE).at("/results/0");
            if (receipt.hasNonNull("reason"))
                refused.add(uri + ": " + receipt.path("reason").asText());
        }
    }

    private static boolean exists(NodeApi api, String uri) {
        String path = "/darm/documents/text?uri=" + URLEncoder.encode(uri, StandardCharsets.UTF_8);
        return api.call("GET", path, "", "application/json", PATIENCE).status() == 200;
    }

    /** Returns whether it was told now. */
    private boolean tell(NodeApi api, ExportedMemory.Word word) throws InterruptedException {
        String agent = WordSignature.unsigned(word.by().agent());
        if (says(api, agent, word.id())) return false;
        ObjectNode body = NodeApi.JSON.createObjectNode().put("agent", agent).put("session", "imported");
        if (!word.by().project().equals(AgentSource.NONE))
            body.put("project", word.by().project());
        JsonNode triple = word.entry().path("triple");
        if (triple.isObject())
            body.put("about", triple.path("subject").asText())
                    .put("relation", triple.path("relation").asText())
                    .put("text", triple.path("object").asText());
        else body.put("text", word.entry().path("text").asText());
        while (true) {
            NodeApi.Reply reply = api.call("POST", "/darm/remember", body.toString(), "application/json", PATIENCE);
            if (reply.status() < 300) return true;
            if (reply.status() == 401 || reply.status() == 403) throw NodeApi.refusal(reply);
            if (reply.status() != TOO_MUCH) {
                refused.add(word.by().uri() + ": " + NodeApi.refusal(reply).getMessage());
                return false;
            }
            spec.commandLine()
                    .getErr()
                    .println(agent + " may tell only so much a minute (darm.gateway.remembered-a-minute); waiting …");
            Thread.sleep(TOO_MUCH_PAUSE);
        }
    }

    private static boolean says(NodeApi api, String agent, String id) {
        JsonNode known = api.call("GET", "/darm/memory/" + id, "", "application/json", PATIENCE)
                .body();
        if (known.path("standing").asText().equals("WITHDRAWN")) return false;
        for (JsonNode source : known.path("sources"))
            if (AgentSource.of(source.path("uri").asText())
                    .filter(by -> WordSignature.unsigned(by.agent()).equals(agent))
                    .isPresent()) return true;
        return false;
    }
}
