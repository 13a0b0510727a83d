package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Target;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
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
            "A node remembers its latest answers until it stops. Claims are shown as they stand now."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm explain node-1-a0-k3f9xq"})
final class ExplainCommand implements Callable<Integer> {

    private static final Map<String, String> STAGES = Map.of(
            "RRC", "retrieval cache",
            "STM", "short-term memory",
            "LTM", "long-term memory",
            "GATE", "skepticism gate");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ANSWER-ID", description = "The answer's id.")
    String answer = "";

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        String id = URLEncoder.encode(answer.strip(), StandardCharsets.UTF_8);
        JsonNode course = target.authorOf(answer.strip()).get("/darm/answers/" + id, Duration.ofSeconds(60));
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(course.toPrettyString());
        else print(course, out);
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
