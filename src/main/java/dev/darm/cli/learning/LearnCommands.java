package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;

/** The commands on what the fleet has learned. */
@Command(
        name = "learn",
        mixinStandardHelpOptions = true,
        description = "Shows what the fleet's models have learned.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = LearnCommands.Status.class,
        footerHeading = "%nExamples:%n",
        footer = "  ./darm learn status")
public final class LearnCommands {

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description =
                    "Says who trained the deployed adapters on what, and what each decision gained and forgot, in nats a byte; and what the ways of answering have earned.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm learn status")
    static final class Status extends NodeSubcommand {

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.get("/darm/learning", PATIENCE);
        }

        @Override
        protected void print(JsonNode status, PrintWriter out) {
            if (status.path("bases").isEmpty()) out.println("No adapters yet; `./darm adapter train` makes one.");
            for (JsonNode base : status.path("bases"))
                out.printf(
                        "base %s (%s)%s, deployed: %s%n",
                        base.path("name").asText(),
                        AdapterWords.brief(base.path("hash")),
                        base.path("runnable").asBoolean() ? "" : ", which nodes cannot run",
                        AdapterWords.brief(base.path("deployed")));
            status.path("deployed").forEach(one -> AdapterWords.details(one, out));
            status.path("decisions").forEach(one -> out.println(AdapterWords.decision(one)));
            if (!status.at("/reward/writers").isEmpty())
                reward(status.path("node").asText(), status.path("reward"), out);
        }

        private static void reward(String node, JsonNode reward, PrintWriter out) {
            out.printf(
                    "%nReward of the answers of %s since its start, from -1 to 1; it %s:%n",
                    node,
                    reward.path("steers").asBoolean()
                            ? "steers their ways"
                            : "steers nothing (darm.learning.reward.steer)");
            for (JsonNode writer : reward.path("writers"))
                out.printf(
                        Locale.ROOT,
                        "  %-24s %6d times  %+.2f, advantage %+.2f%n",
                        writer.path("name").asText().replaceAll("\\p{C}", " "),
                        writer.path("answers").asLong(),
                        writer.path("reward").asDouble(),
                        writer.path("advantage").asDouble());
            for (JsonNode way : reward.path("ways"))
                out.printf(
                        Locale.ROOT,
                        "  %-24s %6d times  %+.2f, taken by %.0f %% now%n",
                        way.path("state").asText() + ": "
                                + way.path("action").asText().replaceAll("\\p{C}", " "),
                        way.path("times").asLong(),
                        way.path("value").asDouble(),
                        100 * way.path("share").asDouble());
        }
    }
}
