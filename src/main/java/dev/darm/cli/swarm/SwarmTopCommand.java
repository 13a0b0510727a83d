package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the fittest agents. */
@Command(
        name = "top",
        mixinStandardHelpOptions = true,
        description =
                "Shows the twenty fittest agents. An agent is named by its lineage: 7.2 is the second child of the founder's seventh.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm swarm top")
final class SwarmTopCommand extends SwarmSubcommand {

    @Option(names = "--json", description = "Print them as JSON.")
    boolean json;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        JsonNode status = swarm.status();
        if (json || status.path("top").isEmpty()) {
            out.println(json ? status.path("top").toPrettyString() : SwarmStatusCommand.headline(status));
            return;
        }
        String names = "%%-%ds  %%-%ds  %%s%%n".formatted(width(status, "device"), width(status, "niche"));
        out.printf("fitness  judged  children  " + names, "device", "niche", "lineage");
        for (JsonNode agent : status.path("top"))
            out.printf(
                    Locale.ROOT,
                    "%7.3f  %6d  %8d  " + names,
                    agent.path("fitness").asDouble(),
                    agent.path("judged").asLong(),
                    agent.path("children").asInt(),
                    agent.path("device").asText(),
                    agent.path("niche").asText(),
                    agent.path("lineage").asText());
    }

    /** That of the longest cell, or of the column's head. */
    private static int width(JsonNode status, String column) {
        int width = column.length();
        for (JsonNode agent : status.path("top"))
            width = Math.max(width, agent.path(column).asText().length());
        return width;
    }
}
