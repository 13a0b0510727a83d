package dev.darm.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.mcp.GraphFile;
import dev.darm.gateway.port.ExportedMemory;
import dev.darm.gateway.port.Plural;
import dev.darm.gateway.port.WordBody;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Feeds a fleet what another one exported. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Feeds what still held in a file of `./darm memory export`. The heads vote on it like on anything else: no file is believed.",
            "Each document comes under " + ExportedMemory.FOLDER
                    + ", the name of the file and its old name, in the place of one that was imported so before. What agents told is told again in their names, unsigned and with their dates, unless"
                    + " memory has it from them already. Interrupted, run it again.",
            "It also takes the file of the reference memory server of the Model Context Protocol: its entities and relations become words of --agent, and `read_graph` shows them."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm memory import memory.jsonl",
            "  ./darm memory import graph.jsonl --agent claude-code      from the reference memory server",
            "  ./darm withdraw --source " + ExportedMemory.FOLDER + "      takes the documents back"
        })
final class MemoryImportCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofSeconds(150);
    private static final Duration TOO_MUCH_PAUSE = Duration.ofSeconds(8);
    private static final int TOO_MUCH = 429;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "What `./darm memory export` wrote, or the reference memory server.")
    Path file = Path.of("");

    @Option(
            names = "--agent",
            paramLabel = "NAME",
            description = "The agent whose words the graph of the reference memory server becomes.")
    @Nullable
    String agent;

    @Option(
            names = "--also-withdrawn",
            description =
                    "Bring back what this fleet has withdrawn since, also where that was by an edit of its document or an agent's correction.")
    boolean alsoWithdrawn;

    @Mixin
    Target target = new Target();

    private final List<String> refused = new ArrayList<>();

    /** Words of the export that were taken back since. */
    private int withdrawn;

    /** Words of the export that the fleet holds already. */
    private int held;

    /** The lines of the reference memory server. */
    private final List<JsonNode> graph = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        ExportedMemory memory = read();
        if (!graph.isEmpty() && (agent == null || !AgentSource.isName(agent)))
            throw new Failure(
                    ExitCode.USAGE,
                    file
                            + " is a graph of the reference memory server, which does not say who told it; expected --agent with the name of your agent, such as claude-code");
        NodeApi api = target.api();
        PrintWriter errors = spec.commandLine().getErr();
        try (var _ = CommandSilence.waitingFor("the nodes")) {
            for (List<String> ids : memory.claims()) passOverOutdated(api, memory, ids);
        }
        SortedMap<String, List<String>> documents = memory.documents(String.valueOf(file.getFileName()));
        List<ExportedMemory.Word> words = memory.words();
        int told = 0;
        try (Progress progress = Progress.of("Import", documents.size() + words.size() + graph.size(), errors)) {
            for (Map.Entry<String, List<String>> document : documents.entrySet()) {
                feed(api, document.getKey(), document.getValue());
                progress.step(1);
            }
            for (ExportedMemory.Word word : words) {
                if (tell(api, word)) told++;
                progress.step(1);
            }
            for (JsonNode line : graph) {
                for (ObjectNode word :
                        GraphFile.news(line, api.get(GraphFile.lookUp(line), PATIENCE), String.valueOf(agent)))
                    if (tell(api, word.put("agent", agent), word.path("about").asText() + ", " + word.path("text")))
                        told++;
                progress.step(1);
            }
        }
        refused.forEach(errors::println);
        errors.flush();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "Fed %s and told %s of agents%s; left out %s that no longer held. `./darm status` tells when the heads have agreed.%n",
                Plural.of(documents.size(), "document"),
                Plural.of(told, "word"),
                held == 0 ? "" : " (" + held + " more were known)",
                Plural.of(memory.passedOver(), "claim"));
        if (memory.givenUp() + withdrawn > 0)
            out.printf(
                    "Left out %s that held in the file, and that this fleet has withdrawn, superseded or forgotten since.%s%n",
                    Plural.of(memory.givenUp() + withdrawn, "claim"),
                    alsoWithdrawn ? "" : " --also-withdrawn brings back those that were withdrawn.");
        if (memory.known() > 0)
            out.printf("The fleet holds %s from the same documents already.%n", Plural.of(memory.known(), "claim"));
        out.flush();
        return (refused.isEmpty() ? ExitCode.OK : ExitCode.BAD_INPUT).code();
    }

    private void passOverOutdated(NodeApi api, ExportedMemory memory, List<String> ids) {
        ObjectNode body = NodeApi.JSON.createObjectNode();
        ids.forEach(body.putArray("claims")::add);
        for (Map.Entry<String, JsonNode> known : api.post("/darm/memory/standings", body, PATIENCE)
                .path("claims")
                .properties())
            if (!bringsBack(known.getValue()))
                memory.passOver(
                        known.getKey(),
                        known.getValue().path("standing").asText(),
                        Stream.of(NodeApi.JSON.convertValue(known.getValue().path("sources"), String[].class)));
    }

    private boolean bringsBack(JsonNode known) {
        return alsoWithdrawn && known.path("standing").asText().equals("WITHDRAWN");
    }

    /** All of the file before anything is fed; throws a {@link Failure} that names the first line which is no entry. */
    private ExportedMemory read() {
        ExportedMemory memory = new ExportedMemory(Optional.empty());
        String expected = "expected " + ExportedMemory.EXPECTED + ", or " + GraphFile.EXPECTED;
        int number = 0;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (line.isBlank()) continue;
                JsonNode entry = NodeApi.JSON.readTree(line);
                if (GraphFile.has(entry)) graph.add(entry);
                else if (!memory.add(entry))
                    throw new Failure(
                            ExitCode.BAD_INPUT,
                            file + ", line " + number + ": " + expected + "; other facts are fed by `./darm ingest`");
            }
        } catch (JsonProcessingException e) {
            throw new Failure(ExitCode.BAD_INPUT, file + ", line " + number + ": this is no JSON; " + expected);
        } catch (MalformedInputException e) {
            throw new Failure(ExitCode.BAD_INPUT, file + " is not UTF-8; " + expected);
        } catch (IOException e) {
            throw new Failure(ExitCode.BAD_INPUT, "cannot read " + file + ": " + Reason.of(e));
        }
        return memory;
    }

    /** Volumes that an earlier import of a longer document left are emptied. */
    private void feed(NodeApi api, String uri, List<String> volumes) {
        for (int at = 0; ; at++) {
            String volume = Document.volume(uri, at + 1);
            if (at >= volumes.size() && !exists(api, volume)) return;
            ObjectNode body = NodeApi.JSON.createObjectNode();
            body.putArray("documents")
                    .addObject()
                    .put("uri", volume)
                    .put("format", "jsonl")
                    .put("text", at < volumes.size() ? volumes.get(at) : "");
            JsonNode receipt = api.post("/darm/ingest", body, PATIENCE).at("/results/0");
            if (receipt.hasNonNull("reason"))
                refused.add(uri + ": " + receipt.path("reason").asText());
        }
    }

    private static boolean exists(NodeApi api, String uri) {
        String path = "/darm/documents/text?uri=" + URLEncoder.encode(uri, StandardCharsets.UTF_8);
        return api.call("GET", path, "", "application/json", PATIENCE).status() == 200;
    }

    /** The entry of that claim; an error where memory has none. */
    private static JsonNode known(NodeApi api, String id) {
        return api.call("GET", "/darm/memory/" + id, "", "application/json", PATIENCE)
                .body();
    }

    /** Returns whether it was told now. */
    private boolean tell(NodeApi api, ExportedMemory.Word word) throws InterruptedException {
        JsonNode known = known(api, word.id());
        ExportedMemory.State state = bringsBack(known)
                ? ExportedMemory.State.NEW
                : word.state(known.path("standing").asText(), known.path("sources").findValuesAsText("uri").stream());
        if (state == ExportedMemory.State.WITHDRAWN) withdrawn++;
        else if (state != ExportedMemory.State.NEW) held++;
        return state == ExportedMemory.State.NEW && tell(api, word.datedBody(), word.id() + " of " + word.agent());
    }

    /** @param what names it in an error */
    private boolean tell(NodeApi api, ObjectNode body, String what) throws InterruptedException {
        // all of it held side by side: two ports of one thing are no correction
        ObjectNode request = NodeApi.JSON.createObjectNode().put("corrects", false);
        request.putArray("words").add(body);
        while (true) {
            NodeApi.Reply reply = api.call("POST", "/darm/words", request.toString(), "application/json", PATIENCE);
            if (reply.status() < 300) return true;
            if (reply.status() == WordBody.FORGOTTEN) {
                withdrawn++;
                return false;
            }
            // with an agent's token its words are of today
            if (reply.status() == 403 && body.has("said")) {
                body.remove(List.of("said", "was"));
                continue;
            }
            if (reply.status() == 401 || reply.status() == 403) throw NodeApi.refusal(reply);
            if (reply.status() != TOO_MUCH) {
                refused.add(what + ": " + NodeApi.refusal(reply).getMessage());
                return false;
            }
            spec.commandLine()
                    .getErr()
                    .println(body.path("agent").asText()
                            + " may tell only so much a minute (darm.gateway.remembered-a-minute); waiting …");
            Thread.sleep(TOO_MUCH_PAUSE);
        }
    }
}
