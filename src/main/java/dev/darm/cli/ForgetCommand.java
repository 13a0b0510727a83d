package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Confirmation;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.cli.swarm.SwarmLoss;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Claim;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Forgets an entry of long-term memory. */
@Command(
        name = "forget",
        mixinStandardHelpOptions = true,
        description = {
            "Forgets an entry of long-term memory, for good: when a quorum of heads consents, every node"
                    + " destroys the key of its text. The chain keeps the hash and verifies as before. A running swarm forgets the sentence too.",
            "The document that says it is not touched, and can still be read. The entry comes back only from a"
                    + " document of another name, or when an edit writes the sentence anew."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm forget 3f6c…e1                    an entry by its id, as GET /darm/memory shows it; asks before"
                    + " it does it",
            "  ./darm forget \"The hut has a dog.\"      the entry that says so",
            "  ./darm forget 3f6c…e1 --reason personal   with the reason that stands in the block",
            "  ./darm forget 3f6c…e1 --yes               without asking, for scripts"
        })
final class ForgetCommand implements Callable<Integer> {

    /** Why. */
    enum Reason {
        REQUESTED,
        PERSONAL,
        CONFIDENTIAL,
        LEGAL
    }

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{64}");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "ID",
            description =
                    "The entry's commitment or claim id, 64 hexadecimal digits; or the whole sentence, as `./darm recall` shows it.")
    String id = "";

    @Option(
            names = "--reason",
            paramLabel = "REASON",
            defaultValue = "requested",
            description = "requested, personal, confidential or legal (default: ${DEFAULT-VALUE}).")
    Reason reason = Reason.REQUESTED;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    boolean yes;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        NodeApi api = target.api();
        PrintWriter out = spec.commandLine().getOut();
        if (!ID.matcher(id).matches()) id = idOf(id, api);
        if (!yes && !confirmed(api, out)) {
            out.println("Nothing was forgotten.");
            return ExitCode.USAGE.code();
        }
        JsonNode entry = api.call("GET", "/darm/memory/" + id, "", "application/json", Duration.ofSeconds(30))
                .body();
        ObjectNode body = NodeApi.JSON.createObjectNode();
        body.put("id", id);
        body.put("reason", reason.name().toLowerCase(Locale.ROOT));
        JsonNode done = api.post("/darm/memory/forget", body, Duration.ofSeconds(60));
        out.printf(
                "Forgotten: %s, by the block at height %d. Nodes that are down do it when they catch up.%n",
                Plural.of(done.path("commitments").size(), "body"),
                done.path("height").asLong());
        SwarmLoss.tell(done.path("swarm"), out);
        warnOfSources(entry, out);
        warnOfAdapters(api, out);
        return ExitCode.OK.code();
    }

    private static void warnOfSources(JsonNode entry, PrintWriter out) {
        List<String> documents = entry.path("sources").findValuesAsText("uri").stream()
                .filter(uri -> AgentSource.of(uri).isEmpty())
                .distinct()
                .toList();
        if (!documents.isEmpty() && !entry.path("standing").asText().equals("WITHDRAWN"))
            out.printf(
                    "It still stands in %s: take it out there, or it can be read there, and is learned again when that is renamed.%n",
                    String.join(", ", documents));
        out.println("An export of before still has it, and would bring it back.");
        out.println(
                "The disks of the nodes keep its words in their journals for a time, and in the documents that were fed.");
    }

    /** A model cannot unlearn. */
    private static void warnOfAdapters(NodeApi api, PrintWriter out) {
        try {
            for (JsonNode deployed :
                    api.get("/darm/learning", Duration.ofSeconds(10)).path("deployed"))
                if (deployed.path("forgotten").asInt() > 0)
                    out.printf(
                            "The deployed adapter %.12s has learned what is forgotten; `./darm adapter rollback base` takes it out of use, and nodes then delete it.%n",
                            deployed.at("/adapter/hash").asText());
        } catch (Failure e) {
            out.println("Whether an adapter has learned it, `./darm learn status` says.");
        }
    }

    /** The id of the claim that says {@code sentence}. */
    private static String idOf(String sentence, NodeApi api) {
        if (!sentence.isBlank() && sentence.length() <= Claim.MAX_CHARS) {
            String id = Claim.of(sentence.strip()).id().hex();
            NodeApi.Reply known = api.call("GET", "/darm/memory/" + id, "", "application/json", Duration.ofSeconds(30));
            if (known.status() != 404) return id;
        }
        throw new Failure(
                ExitCode.USAGE,
                "long-term memory does not say '" + sentence
                        + "' in these very words; expected an entry's id or its whole sentence, as `./darm recall` shows it (a guess of the swarm takes `./darm swarm forget`)"
                        + having(sentence, api));
    }

    /** The first entries that have these words, a line each with its id. */
    private static String having(String words, NodeApi api) {
        String path = "/darm/memory?tier=ltm&limit=5&text=" + URLEncoder.encode(words.strip(), StandardCharsets.UTF_8);
        JsonNode entries = api.call("GET", path, "", "application/json", Duration.ofSeconds(30))
                .body()
                .path("entries");
        String lines = StreamSupport.stream(entries.spliterator(), false)
                .map(entry -> "%n  %s  %s".formatted(entry.path("id").asText(), AskCommand.text(entry)))
                .collect(Collectors.joining());
        return lines.isEmpty() || words.isBlank() ? "" : ". These have those words:" + lines;
    }

    private boolean confirmed(NodeApi api, PrintWriter out) {
        JsonNode entry = api.get("/darm/memory/" + id, Duration.ofSeconds(10));
        out.println(entry.path("text").asText());
        for (JsonNode source : entry.path("sources"))
            out.println("  " + source.path("uri").asText() + ":"
                    + source.path("line").asInt());
        return Confirmation.given("Forget this on all nodes, for good?", out);
    }
}
