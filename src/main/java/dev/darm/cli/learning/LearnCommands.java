package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import java.io.PrintWriter;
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
                    "Says who trained the deployed adapters on what, and what each decision gained and forgot, in nats a byte.",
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
        }
    }
}
