package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.branch.AgentsBranch;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import dev.darm.cli.deployment.Target;
import dev.darm.cli.swarm.SwarmLoss;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Withdraws all that rests on a source. */
@Command(
        name = "withdraw",
        mixinStandardHelpOptions = true,
        description = {
            "Takes out of memory whatever rests on one source alone: a document, a folder, or an agent with all that it told. What others say as"
                    + " well stays. The heads agree on it, and the blocks that say so are named. The node signs the withdrawal too, so that a block also proves it"
                    + " of what the heads had not agreed on.",
            "Withdrawn texts stay readable in the chain's memory; \"forget\" destroys them. A swarm that was started with the source forgets its sentences for good."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm withdraw --source agent:mallory          all that an agent told",
            "  ./darm withdraw --source agent:mallory@ada      the one that works for Ada is another",
            "  ./darm withdraw --source agent:bob/shop/monday  what it told in one session",
            "  ./darm withdraw --source notes/old/             a folder of documents"
        })
final class WithdrawCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration GLANCE = Duration.ofSeconds(1);
    private static final int MOST_BLOCKS = 8;
    private static final int MOST_MEANT = 8;

    /** Entries that a node may be made to count a second; it goes through all of the source each time. */
    private static final int COUNTED = 20_000;

    /** Entries from which on it takes long enough to show its progress. */
    private static final int MANY = 1_000;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--source",
            required = true,
            paramLabel = "SOURCE",
            description = "A document, a folder that ends with /, or agent:NAME, as answers name their sources.")
    String source = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "120",
            description =
                    "Give up when the heads have withdrawn nothing for so long (default: ${DEFAULT-VALUE}); 0 does not wait.")
    int timeout;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() throws InterruptedException {
        NodeApi api = target.api();
        ObjectNode body = NodeApi.JSON.createObjectNode().put("source", source);
        PrintWriter out = spec.commandLine().getOut();
        JsonNode far = begin(api, body, out);
        JsonNode swarm = far.path("swarm");
        int documents = far.path("documents").asInt();
        String record = far.path("record").asText("");
        long end = System.nanoTime() + Duration.ofSeconds(timeout).toNanos();
        int all = far.path("left").asInt();
        int least = all;
        // these took out what earlier edits had dropped
        Set<String> earlier = Set.copyOf(heights(far));
        try (var _ = CommandSilence.waitingFor("the heads");
                Progress progress = all < MANY
                        ? null
                        : Progress.of("Withdraw", all, spec.commandLine().getErr())) {
            while (far.path("left").asInt() > 0 && System.nanoTime() < end) {
                Thread.sleep(GLANCE.multipliedBy(1L + all / COUNTED));
                far = api.post("/darm/withdraw", body, PATIENCE);
                if (far.has("swarm") && swarm.path("sentences").asInt() == 0) swarm = far.path("swarm");
                documents = Math.max(documents, far.path("documents").asInt());
                int gone = least - far.path("left").asInt();
                if (gone <= 0) continue;
                least -= gone;
                end = System.nanoTime() + Duration.ofSeconds(timeout).toNanos();
                if (progress != null) progress.step(gone);
            }
        }
        String none = far.path("left").asInt() > 0 ? "no block says so yet" : "long-term memory had nothing of it";
        List<String> blocks = new ArrayList<>(heights(far));
        if (!earlier.containsAll(blocks)) blocks.removeAll(earlier);
        out.printf(
                "%s emptied; %s%n",
                Plural.of(documents, "document"), blocks.isEmpty() ? none : "withdrawn by " + blocks(blocks));
        SwarmLoss.tell(swarm, out);
        String name = body.path("source").asText();
        if (documents > 0
                && (FedInput.fedAs(source).isPresent()
                        || Files.exists(Deployment.home().resolve(name))))
            out.println(
                    "It is still on this machine, and is learned again when it is fed, or changes in a folder that is watched.");
        out.flush();
        if (!record.isEmpty()) awaitProof(api, record, end, out);
        if (far.path("left").asInt() > 0)
            throw new Failure(
                    ExitCode.LATE,
                    "it still has %s in memory; the heads go on with that, ask again"
                            .formatted(Plural.of(far.path("left").asInt(), "entry")));
        return ExitCode.OK.code();
    }

    /** Names the block that anchors the node's {@code record} of the withdrawal, or says that none does by {@code end}. */
    private void awaitProof(NodeApi api, String record, long end, PrintWriter out) throws InterruptedException {
        String path = "/darm/branches/proof?branch=" + AgentsBranch.NAME + "&id=" + record;
        NodeApi.Reply proof = api.gathered(path, PATIENCE);
        try (var _ = CommandSilence.waitingFor("the block that proves it")) {
            while (proof.status() != 200 && System.nanoTime() < end) {
                Thread.sleep(GLANCE);
                proof = api.gathered(path, PATIENCE);
            }
        }
        out.printf(
                "%s: ./darm branch proof %s %s%n",
                proof.status() == 200
                        ? "Block " + proof.body().path("height").asLong() + " proves the withdrawal"
                        : "No block proves the withdrawal yet; one will when the heads can agree",
                AgentsBranch.NAME,
                record);
        out.flush();
    }

    /** Fails where only the end of a document's name was given; nothing is withdrawn by a guess. */
    private void refuseWithWholeNames(NodeApi api) {
        List<String> meant = api.call("GET", "/darm/documents", "", "application/json", PATIENCE)
                .body()
                .path("documents")
                .valueStream()
                .map(JsonNode::asText)
                .filter(uri -> uri.endsWith("/" + source))
                .limit(MOST_MEANT)
                .toList();
        if (!meant.isEmpty())
            throw new Failure(
                    ExitCode.USAGE,
                    "no source is named just '%s'; did you mean %s?".formatted(source, String.join(" or ", meant)));
    }

    /** A path is taken by its whole name only where nothing was ever read under the one given: so asking again withdraws the same. */
    private JsonNode begin(NodeApi api, ObjectNode body, PrintWriter out) {
        NodeApi.Reply reply = api.call("POST", "/darm/withdraw", body.toString(), "application/json", PATIENCE);
        Optional<String> fed = FedInput.fedAs(source).filter(any -> reply.status() == 404);
        if (fed.isEmpty() && reply.status() == 404) refuseWithWholeNames(api);
        if (fed.isEmpty() && reply.status() >= 300) throw NodeApi.refusal(reply);
        if (fed.isEmpty()) return reply.body();
        out.println("Withdrawing " + fed.get() + ".");
        return api.post("/darm/withdraw", body.put("source", fed.get()), PATIENCE);
    }

    private static List<String> heights(JsonNode reply) {
        return StreamSupport.stream(reply.path("blocks").spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    private static String blocks(List<String> heights) {
        if (heights.size() > MOST_BLOCKS)
            return "%s, from %s to %s"
                    .formatted(Plural.of(heights.size(), "block"), heights.getFirst(), heights.getLast());
        return (heights.size() == 1 ? "block " : "blocks ") + String.join(", ", heights);
    }
}
