package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.cli.deployment.Supervision;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Learning;
import dev.darm.gateway.port.Plural;
import dev.darm.ledger.LedgerStatus;
import dev.darm.memory.knowledge.Reliability;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows how a deployment does. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description =
                "Shows each node, what memory holds and still learns, and why the chain is not moving when it is not."
                        + " Ends with 69 when no node answers.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm status",
            "  ./darm status --all",
            "  ./darm status --json",
            "  ./darm status --node 127.0.0.1:8552"
        })
final class StatusCommand implements Callable<Integer> {

    /** For the word of a node that sleeps: machines that are off would each cost so much one by one. */
    private static final Duration SOON = Duration.ofSeconds(3);

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(names = "--all", description = "Also show members, validators and everything that a node counts.")
    boolean all;

    @Option(names = "--json", description = "Print one JSON object a node that answers.")
    boolean json;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        NodeApi api = target.api();
        List<JsonNode> answers = new ArrayList<>();
        List<String> addresses = target.addresses();
        // meanwhile, or a node that hangs would be waited for twice
        CompletableFuture<List<Optional<JsonNode>>> naps = CompletableFuture.supplyAsync(
                        () -> api.getFromAll(json ? List.of() : addresses, "/nap", SOON, SOON),
                        Thread::startVirtualThread)
                .exceptionally(refused -> Collections.nCopies(addresses.size(), Optional.empty()));
        List<Optional<JsonNode>> states;
        try (var _ = CommandSilence.waitingFor("the nodes")) {
            states = api.getFromAll(addresses, "/darm/status", Duration.ofSeconds(6), Duration.ofSeconds(30));
        }
        for (int i = 0; i < addresses.size(); i++) {
            String address = addresses.get(i);
            Optional<JsonNode> status = states.get(i);
            if (status.isEmpty()) {
                if (!json)
                    out.println(
                            naps.join().get(i).flatMap(StatusCommand::asleep).orElseGet(() -> silent(address)));
                continue;
            }
            answers.add(status.get());
            if (json) out.println(status.get());
            else {
                line(status.get(), out);
                if (!status.get().path("ready").asBoolean())
                    api.whyNotReady(address).ifPresent(why -> out.println("           " + why));
                if (status.get().hasNonNull("clock"))
                    out.println("           " + status.get().path("clock").asText());
            }
        }
        if (answers.isEmpty()) throw target.silence();
        if (!json && answers.size() < addresses.size()) FullDisks.of(target).forEach(out::println);
        if (!json) {
            // one that is starting takes all others for absent
            JsonNode best = answers.stream()
                    .filter(one -> one.path("ready").asBoolean())
                    .findFirst()
                    .orElseGet(() -> Collections.max(
                            answers,
                            Comparator.comparingLong(one -> one.path("height").asLong())));
            details(best, out);
            copies(answers, out);
            if (!best.path("ready").asBoolean())
                out.printf(
                        "           no node is ready: that is only what %s has read and heard so far%n",
                        best.path("node").asText());
            if (target.isOfTheFolder(addresses.get(0)))
                LostVotes.of(target.nodesOfTheFolder(), best).forEach(lost -> out.println("           " + lost));
            if (all) rest(best, out);
        }
        out.flush();
        return ExitCode.OK.code();
    }

    /** A node that sleeps on a machine that is on says until when. */
    private static Optional<String> asleep(JsonNode nap) {
        if (!nap.has("until")) return Optional.empty();
        Instant end = Instant.parse(nap.path("until").asText());
        return Optional.of("%-10s sleeps until %s; `./darm fabric wake %1$s` wakes it"
                .formatted(nap.path("node").asText(), FabricTable.MINUTE.format(end.atZone(ZoneId.systemDefault()))));
    }

    /** Describes a node that does not answer. If it runs on this machine, its supervisor knows more. */
    private String silent(String address) {
        Optional<NodeProcess> here = target.process(address);
        return here.flatMap(process -> process.running().isPresent()
                        ? Optional.of(
                                "%-10s runs, but does not answer: it starts, stops, is busy, or hangs (%s; see `./darm logs`)%s"
                                        .formatted(
                                                process.name(),
                                                address,
                                                process.supervision()
                                                        .flatMap(Supervision::lastEnd)
                                                        .map(end -> "; " + end)
                                                        .orElse("")))
                        : process.supervision()
                                .map(said -> "%-10s %s".formatted(process.name(), said.words(Instant.now()))))
                .orElseGet(() -> "%-10s does not answer (%s)"
                        .formatted(here.map(NodeProcess::name).orElse(""), address));
    }

    private static void line(JsonNode status, PrintWriter out) {
        out.printf(
                "%-10s %s, up %s, height %d, %d of %d members reachable%n",
                status.path("node").asText(),
                status.path("ready").asBoolean() ? "ready" : "not ready",
                uptime(status.path("uptimeSeconds").asLong()),
                status.path("height").asLong(),
                stream(status.path("members"))
                        .filter(member -> member.path("reachable").asBoolean())
                        .count(),
                status.path("members").size() + status.path("absent").size());
    }

    private static String uptime(long seconds) {
        if (seconds <= 90) return seconds + " s";
        long minutes = seconds / 60;
        if (minutes <= 90) return minutes + " min";
        return minutes / 60 <= 48 ? minutes / 60 + " h" : Plural.of(minutes / 60 / 24, "day");
    }

    /** The part for people, by one node. */
    private static void details(JsonNode status, PrintWriter out) {
        JsonNode counts = status.path("counts");
        out.println();
        List<String> trouble = new ArrayList<>();
        for (JsonNode member : status.path("members"))
            if (!member.path("reachable").asBoolean()
                    || !member.path("status").asText().equals("Up")) trouble.add(standing(member));
        for (JsonNode absent : status.path("absent"))
            trouble.add(absent.asText() + (status.path("asleep").has(absent.asText()) ? " (asleep)" : " (absent)"));
        if (!trouble.isEmpty()) out.println("members    " + join(trouble));
        for (String name : twins(status))
            out.printf(
                    "members    %s runs twice, as after a copy of its disk: one of the two gets no blocks, and its seat is lost if both vote. Stop the copy%n",
                    name);
        List<String> seatless = seatless(status);
        if (!seatless.isEmpty())
            out.printf(
                    "seats      none for %s, so the chain bears fewer failures. The log of each node tells when a seat went, and why; ./darm validators join gives one%n",
                    join(seatless));
        for (String name : vacant(status))
            out.printf(
                    "seats      %s has one, and is neither in the cluster nor among the nodes of the deployment: it counts as a failure. If it is gone for good, or was renamed, see ./darm validators leave --help%n",
                    name);
        long withdrawn = counts.path("ltm withdrawn").asLong();
        out.printf(
                "memory     %s agreed on%s, from %s; %s in short-term memory%n",
                Plural.of(counts.path("ltm claims").asLong() - withdrawn, "claim"),
                withdrawn == 0 ? "" : " (and " + withdrawn + " that were withdrawn)",
                Plural.of(counts.path("documents").asLong(), "document"),
                Plural.of(counts.path("stm claims").asLong(), "claim"));
        JsonNode learning = status.path("learning");
        JsonNode left = learning.path("secondsLeft");
        out.printf(
                "learning   %s%s%n",
                Learning.what(
                        learning.path("documents").asInt(),
                        learning.path("claims").asInt()),
                left.isNumber() && !status.hasNonNull("waiting") ? ", " + Learning.about(left.asLong()) + " left" : "");
        long due = counts.path("sentence vectors due").asLong();
        if (due > 0)
            out.printf(
                    "           %s%n",
                    Learning.unread(due, status.path("sentenceEncoderSilent").asBoolean()));
        long judged = counts.path("judged answers").asLong();
        if (judged > 0)
            out.printf(
                    "answers    %s with feedback; their confidence was off by %d %% (expected calibration error)%s%n",
                    judged,
                    counts.path("calibration error").asLong(),
                    judged < Reliability.ENOUGH ? "; it is corrected from " + Reliability.ENOUGH + " on" : "");
        out.printf(
                "chain      height %d, %s%n",
                status.path("height").asLong(), status.path("step").asText());
        String waiting = status.path("waiting").asText("");
        boolean forked = status.path("step").asText().equals(LedgerStatus.FORKED);
        if (!waiting.isEmpty()) out.println("           " + (forked ? "" : "not moving: ") + waiting);
    }

    /** The documents that have one copy or none, by all nodes: each knows its own. */
    private static void copies(List<JsonNode> answers, PrintWriter out) {
        ToLongFunction<JsonNode> lost =
                status -> status.path("counts").path("documents lost").asLong();
        JsonNode worst = Collections.max(answers, Comparator.comparingLong(lost));
        if (lost.applyAsLong(worst) > 0)
            out.printf(
                    "copies     no node in reach keeps %s; the log of %s has the names. Start any node that is away, or feed them again%n",
                    Plural.of(lost.applyAsLong(worst), "document"),
                    worst.path("node").asText());
        for (JsonNode status : answers) {
            long single = status.path("counts").path("documents here only").asLong();
            if (single > 0)
                out.printf(
                        "copies     %s has the only copy of %s: leave its data alone until the others have theirs%n",
                        status.path("node").asText(), Plural.of(single, "document"));
        }
    }

    /** The names that several members have which all answer, each with their addresses. */
    private static List<String> twins(JsonNode status) {
        Map<String, List<String>> addresses = new TreeMap<>();
        for (JsonNode member : status.path("members"))
            if (member.path("reachable").asBoolean()
                    && member.path("status").asText().equals("Up"))
                addresses
                        .computeIfAbsent(member.path("name").asText(), _ -> new ArrayList<>())
                        .add(member.path("address").asText());
        return addresses.entrySet().stream()
                .filter(one -> one.getValue().size() > 1)
                .map(one -> one.getKey() + " (" + join(one.getValue()) + ")")
                .toList();
    }

    private static void rest(JsonNode status, PrintWriter out) {
        out.printf(
                "members    %s%n",
                join(stream(status.path("members")).map(StatusCommand::standing).toList()));
        out.printf(
                "validators %s%n",
                join(stream(status.path("validators"))
                        .map(one -> one.path("name").asText()
                                + (one.path("connected").asBoolean() ? "" : " (not connected)"))
                        .toList()));
        out.println("round      " + status.path("round").asInt());
        out.println("encoder    " + status.path("encoder").asText());
        status.path("counts")
                .properties()
                .forEach(entry -> out.printf(
                        "%-28s %,d%n", entry.getKey(), entry.getValue().asLong()));
    }

    private static List<String> seated(JsonNode status) {
        return stream(status.path("validators"))
                .map(one -> one.path("name").asText())
                .toList();
    }

    /** The members that have the role of a head and are no validators. */
    private static List<String> seatless(JsonNode status) {
        List<String> seated = seated(status);
        return stream(status.path("members"))
                .filter(member -> stream(member.path("roles"))
                        .anyMatch(role -> role.asText().equals("head")))
                .map(member -> member.path("name").asText())
                .filter(name -> !seated.isEmpty() && !seated.contains(name))
                .toList();
    }

    /** The validators of which the node knows nothing but their seat. */
    private static List<String> vacant(JsonNode status) {
        List<String> names = new ArrayList<>(seated(status));
        status.path("members")
                .forEach(member -> names.remove(member.path("name").asText()));
        status.path("absent").forEach(absent -> names.remove(absent.asText()));
        return status.path("ready").asBoolean() ? names : List.of();
    }

    private static String standing(JsonNode member) {
        return member.path("name").asText() + " " + member.path("status").asText()
                + (member.path("reachable").asBoolean() ? "" : " (unreachable)");
    }

    private static java.util.stream.Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static String join(List<String> parts) {
        return parts.isEmpty() ? "none" : String.join(", ", parts);
    }
}
