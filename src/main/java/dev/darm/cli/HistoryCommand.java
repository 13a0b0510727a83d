package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.branch.AgentsBranch;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Deception;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows the life of a claim. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        description =
                "Shows who said something and when, which nodes voted for it or against it, what contested it and what superseded it.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm history \"Artery listens on port 25520\"", "  ./darm history 3f6c…e1"})
final class HistoryCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            paramLabel = "CLAIM",
            arity = "1..*",
            description = "Its words, or its id. Of words it is the claim that comes nearest.")
    List<String> words = List.of();

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        String asked = String.join(" ", words).strip();
        JsonNode life = NodeApi.good(target.api().history(asked, Duration.ofSeconds(60)));
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(life.toPrettyString());
        else {
            if (!Claim.isNamedBy(asked, life.path("id").asText()))
                out.println("No statement has these very words. The nearest:");
            print(life, out);
        }
        out.flush();
        return ExitCode.OK.code();
    }

    private static void print(JsonNode life, PrintWriter out) {
        out.println(AskCommand.text(life));
        out.println("  " + life.path("support").asText());
        AskCommand.sources(life, "  ", out);
        for (JsonNode signed : life.path("signatures"))
            out.printf(
                    "  signed by   %s: ./darm branch proof %s %s%n",
                    signed.path("signer").asText(),
                    AgentsBranch.NAME,
                    signed.path("record").asText());
        out.println("  id          " + life.path("id").asText());
        for (JsonNode other : life.path("against"))
            out.printf(
                    "But also: %s%n  %s%n",
                    AskCommand.text(other), other.path("support").asText());
        if (life.path("events").isEmpty()) out.println("The heads have not agreed on it.");
        for (JsonNode event : life.path("events")) {
            String block = event.hasNonNull("height")
                    ? "  block " + event.path("height").asLong()
                    : "";
            out.println(event.path("time").asText() + block + "  " + Deception.shown(what(event))
                    + AskCommand.caution(event));
            for (JsonNode source : event.path("sources")) out.printf("    by %s%n", place(source));
            for (JsonNode vote : event.path("votes"))
                out.printf(
                        Locale.ROOT,
                        "    %-12s %-8s %.2f  %s, %s%n",
                        vote.path("head").asText(),
                        vote.path("choice").asText().toLowerCase(Locale.ROOT),
                        vote.path("score").asDouble(),
                        vote.path("reason").asText(),
                        read(vote, event));
        }
        if (life.has("supersededBy"))
            out.println("Superseded by " + life.path("supersededBy").asText());
    }

    /** The passages that a head fetched, by name where they are not all that {@code event} has. */
    private static String read(JsonNode vote, JsonNode event) {
        String count = Plural.of(vote.path("passages").asInt(), "passage");
        if (vote.path("evidence").size() >= event.path("sources").size()) return count;
        StringJoiner names = new StringJoiner("; ", count + ": ", "").setEmptyValue(count);
        for (JsonNode source : event.path("sources"))
            for (JsonNode passage : vote.path("evidence"))
                if (passage.equals(source.path("passage"))) names.add(place(source));
        return names.toString();
    }

    private static String against(JsonNode event) {
        StringJoiner claims = new StringJoiner(" ", ": ", "").setEmptyValue("");
        event.path("against").forEach(claim -> claims.add(claim.asText()));
        return claims.toString();
    }

    private static String what(JsonNode event) {
        return switch (event.path("what").asText()) {
            case "PROMOTE" -> "agreed on";
            case "WITHDRAW" -> "withdrawn: this source no longer says it";
            case "CHALLENGE" ->
                event.has("text")
                        ? "contested by: " + event.path("text").asText()
                        : "agreed on, against what was held" + against(event);
            case "REJECT" ->
                "voted down" + (event.path("against").isEmpty() ? "" : ", against what is held" + against(event));
            case "EVIDENCE" -> "further evidence for one side";
            default -> "the time of its contest was over";
        };
    }

    private static String place(JsonNode source) {
        return SourceRef.words(
                source.path("uri").asText(),
                source.path("line").asInt(),
                source.path("page").asInt());
    }
}
