package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.mcp.ToolText;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows what is contested. */
@Command(
        name = "conflicts",
        mixinStandardHelpOptions = true,
        description = {
            "Shows claims that contradict each other, both of which were agreed on. Further documents decide between them; without any the older side"
                    + " is held when the time is over.",
            "Behind them stand the latest claims that the heads voted down, each with what they hold instead."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm conflicts", "  ./darm conflicts --json"})
final class ConflictsCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(names = "--json", description = "Print the node's reply as JSON.")
    boolean json;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        JsonNode reply = NodeApi.good(target.api().gathered(NodeApi.CONFLICTS, Duration.ofSeconds(60)));
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(reply.toPrettyString());
        else {
            if (reply.path("conflicts").isEmpty() && reply.path("disputes").isEmpty())
                out.println("Nothing is contested.");
            reply.path("conflicts").forEach(conflict -> print(conflict, out));
            reply.path("disputes").forEach(dispute -> print(dispute, "Said lately", "but also", out));
            reply.path("votedDown").forEach(lost -> print(lost, "Voted down", "held instead", out));
            reply.path("silent")
                    .forEach(node ->
                            out.println(node.asText() + " did not answer, and may know more that was voted down."));
        }
        out.flush();
        return ExitCode.OK.code();
    }

    /** A claim and those against it, each behind its words. */
    private static void print(JsonNode both, String ofClaim, String ofOthers, PrintWriter out) {
        out.println(ofClaim + ": " + AskCommand.text(both.path("claim")));
        AskCommand.sources(both.path("claim"), "    ", out);
        for (JsonNode other : both.path("against")) {
            out.println("  " + ofOthers + ": " + AskCommand.text(other));
            AskCommand.sources(other, "    ", out);
        }
    }

    private static void print(JsonNode conflict, PrintWriter out) {
        out.printf("Since %s; %s%n", conflict.path("since").asText(), ToolText.decision(conflict));
        sides(conflict, "held", "so far", "votesHeld", out);
        sides(conflict, "challenging", "against it", "votesChallenging", out);
    }

    private static void sides(JsonNode conflict, String side, String words, String votes, PrintWriter out) {
        for (JsonNode claim : conflict.path(side)) {
            out.printf(
                    "  %s, %s: %s%n",
                    words, Plural.of(conflict.path(votes).asInt(), "further vote"), AskCommand.text(claim));
            AskCommand.sources(claim, "    ", out);
        }
    }
}
