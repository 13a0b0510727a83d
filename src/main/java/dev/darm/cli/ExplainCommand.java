package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows how an answer came about. */
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the way of one question through the memory tiers, with what each of them said: why it got that answer, or none. The id stands under the answer.",
            "A node remembers its latest answers until it stops. Claims are shown as they stand now. Without an id it lists the latest questions of all nodes, also those that got no answer."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm explain node-1-a0-k3f9xq", "  ./darm explain"})
final class ExplainCommand implements Callable<Integer> {

    private static final Map<String, String> STAGES = Map.of(
            "RRC", "retrieval cache",
            "STM", "short-term memory",
            "LTM", "long-term memory",
            "THOUGHT", "reasoning",
            "GATE", "skepticism gate");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ANSWER-ID", description = "The answer's id.")
    String answer = "";

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        if (answer.isBlank()) return latest();
        String id = URLEncoder.encode(answer.strip(), StandardCharsets.UTF_8);
        JsonNode course = target.authorOf(answer.strip()).get("/darm/answers/" + id, Duration.ofSeconds(60));
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(course.toPrettyString());
        else print(course, out);
        out.flush();
        return ExitCode.OK.code();
    }

    private int latest() {
        List<JsonNode> all = new ArrayList<>();
        List<String> addresses = target.addresses();
        List<Optional<JsonNode>> replies = new ArrayList<>(
                target.api().getFromAll(addresses, "/darm/answers", Duration.ofSeconds(5), Duration.ofSeconds(20)));
        // by itself a node also says why it refuses
        if (replies.stream().allMatch(Optional::isEmpty))
            replies.set(0, Optional.of(target.api(addresses.getFirst()).get("/darm/answers", Duration.ofSeconds(20))));
        for (int i = 0; i < addresses.size(); i++)
            if (replies.get(i).isPresent()) replies.get(i).get().path("answers").forEach(all::add);
            else spec.commandLine().getErr().println("Left out: " + addresses.get(i) + " did not answer.");
        all.sort(Comparator.comparing(one -> Instant.parse(one.path("time").asText())));
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(NodeApi.JSON.valueToTree(all).toPrettyString());
        else if (all.isEmpty()) out.println("No question was asked since the nodes started.");
        else
            for (JsonNode one : all)
                out.printf(
                        "%s  %s  %-9s  %s%n",
                        one.path("time").asText().replaceFirst("\\.\\d+", ""),
                        one.path("id").asText(),
                        one.path("claims").isEmpty() && one.path("confidence").asDouble() == 0
                                ? "no answer"
                                : "answered",
                        one.path("question").asText().replaceAll("\\p{Cntrl}+", " "));
        out.flush();
        return ExitCode.OK.code();
    }

    private static void print(JsonNode course, PrintWriter out) {
        out.println(course.path("question").asText());
        for (JsonNode stage : course.path("stages")) {
            String kind = stage.path("stage").asText();
            out.printf(
                    "  %-18s %s%n",
                    STAGES.getOrDefault(kind, kind.toLowerCase(Locale.ROOT)),
                    stage.path("said").asText());
            for (JsonNode claim : stage.path("claims"))
                out.printf(
                        "      %s  (%s)%n",
                        claim.path("text").asText(), claim.path("support").asText());
        }
    }
}
