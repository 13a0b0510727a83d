package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows what memory holds on a text. */
@Command(
        name = "recall",
        mixinStandardHelpOptions = true,
        description = {
            "Shows what memory holds on a text: single sentences with their sources, the best first. The score, 0 to 1, orders"
                    + " them; it is no probability, and the best of poor finds may have a fair one. \"ask\" gives one answer, or says that it is not sure."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm recall \"ports of the gateway\"",
            "  ./darm recall --source notes/ \"when to sow\"",
            "  ./darm recall --source agent:alice --project shop \"prices\"",
            "  ./darm recall -k 3 --json \"Who votes on a nomination?\""
        })
final class RecallCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "TEXT", arity = "1..*", description = "A question or some words; they are joined.")
    List<String> words = List.of();

    @Option(
            names = {"-k", "--most"},
            paramLabel = "N",
            defaultValue = "10",
            description = "Show at most so many, 1 to " + GatewayPort.MOST_FOUND + " (default: ${DEFAULT-VALUE}).")
    int most;

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            description = "Only what stands in this document or folder, or was told by this agent (agent:NAME).")
    Optional<String> source = Optional.empty();

    @Option(names = "--project", paramLabel = "NAME", description = "Only what agents told who worked on this project.")
    Optional<String> project = Optional.empty();

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    PastOptions past = new PastOptions();

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        String text = String.join(" ", words).strip();
        if (text.isEmpty()) throw new Failure(ExitCode.USAGE, "the text is empty; expected at least one word");
        if (most < 1 || most > GatewayPort.MOST_FOUND)
            throw new Failure(ExitCode.USAGE, "-k is %d; expected 1 to %d".formatted(most, GatewayPort.MOST_FOUND));
        ObjectNode body = NodeApi.JSON.createObjectNode().put("text", text).put("most", most);
        source = source.map(name -> FedInput.source(name, target.api()));
        source.ifPresent(name -> body.put("source", name));
        project.ifPresent(name -> body.put("project", name));
        past.into(body);
        JsonNode reply = target.api().post("/darm/recall", body, Duration.ofSeconds(150));
        PrintWriter out = spec.commandLine().getOut();
        if (!json) past.words().ifPresent(out::println);
        if (json) out.println(reply.toPrettyString());
        else if (reply.path("found").isEmpty()) out.println(nothing());
        else reply.path("found").forEach(one -> print(one, out));
        if (!json && reply.hasNonNull("note")) out.println(reply.path("note").asText());
        out.flush();
        return ExitCode.OK.code();
    }

    /** Why nothing was found: perhaps no document has such a name. */
    private String nothing() {
        if (source.isEmpty() || source.get().startsWith("agent:")) return "Memory holds nothing on this.";
        return FedInput.isUnknown(source.get(), target.api())
                ? "No document's name begins with '" + source.get()
                        + "'. They are named by their whole paths, as `./darm recall` without --source shows them."
                : "Memory holds nothing on this in " + source.get() + ".";
    }

    private static void print(JsonNode one, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%.2f  %s  (%s)%n",
                one.path("score").asDouble(),
                AskCommand.text(one),
                one.path("support").asText());
        AskCommand.sources(one, "      ", out);
        if (one.hasNonNull("outdatedBy")) out.printf("      outdated by %s%n", AskCommand.text(one.path("outdatedBy")));
        if (one.path("contested").hasNonNull("text"))
            out.printf(
                    "      but also    %s  (%s)%n",
                    AskCommand.text(one.path("contested")),
                    one.at("/contested/support").asText());
    }
}
