package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows how the swarm does. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description =
                "Shows the population, births and deaths, fitness and niches. The counts of other nodes are up to 15 seconds old.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm swarm status", "  ./darm swarm status --json"})
final class SwarmStatusCommand extends SwarmSubcommand {

    private static final String BARS = " ▁▂▃▄▅▆▇█";

    @Option(names = "--json", description = "Print all figures as JSON.")
    boolean json;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        JsonNode status = swarm.status();
        out.println(json ? status.toPrettyString() : headline(status));
        if (json || !status.has("founder")) return;
        JsonNode all = status.path("population");
        out.printf(
                Locale.ROOT,
                "  life        %,d births, %,d deaths, generation %.1f on average; an agent divides after %,d questions%n",
                all.path("births").asLong(),
                all.path("deaths").asLong(),
                all.path("generation").asDouble(),
                status.at("/settings/threshold").asLong());
        out.printf(
                Locale.ROOT,
                "  fitness     %.2f on average   0 |%s| 1%n",
                all.path("fitness").asDouble(),
                bars(all.path("histogram")));
        out.printf(
                Locale.ROOT,
                "  answers     %,d since this swarm or its nodes started; %,d had feedback, %,d of them good%n",
                all.path("answers").asLong(),
                all.path("judged").asLong(),
                all.path("liked").asLong());
        out.printf(
                "  genome      %s, %s mutations of %s%n",
                status.at("/settings/core").asText(),
                status.at("/settings/law").asText(),
                status.at("/settings/sigma").asText());
        for (JsonNode node : status.path("nodes"))
            out.printf(
                    "  %-11s %s agents%s%n",
                    node.path("name").asText(),
                    node.path("agents").asText("?"),
                    node.path("inReach").asBoolean() ? "" : ", out of reach");
        for (JsonNode niche : status.path("niches"))
            out.printf(
                    Locale.ROOT,
                    "  niche       %s: %,d of the agents, led by the lineage %s%n",
                    niche.path("topic").asText(),
                    niche.path("agents").asLong(),
                    niche.path("lineage").asText());
        status.path("kept").forEach(lineage -> out.println("  kept        " + lineage.asText()));
        all.path("refused")
                .properties()
                .forEach(kind -> out.println(
                        "  refused     " + kind.getValue() + " × " + kind.getKey() + " since the nodes started"));
    }

    static String headline(JsonNode status) {
        String agents = String.format(
                Locale.ROOT,
                "%,d agents on %,d devices",
                status.at("/population/agents").asLong(),
                status.at("/population/devices").asLong());
        String trouble = status.path("trouble").asText();
        String line = switch (status.path("phase").asText()) {
            case "training" -> "The founder learns: " + status.path("percent") + " %";
            case "filling" ->
                "The swarm is being given its sentences and agents"
                        + (status.path("percent").asInt() > 0 ? ": " + status.path("percent") + " %" : ".");
            case "running" -> "The swarm runs: " + agents + ".";
            case "stopped" -> "The swarm is stopped: " + agents + ". `./darm swarm start` lets it go on.";
            default -> "There is no swarm. `./darm swarm start <text>` starts one.";
        };
        return trouble.isEmpty() ? line : line + " (" + trouble + ")";
    }

    private static String bars(JsonNode histogram) {
        long most = 1;
        for (JsonNode bin : histogram) most = Math.max(most, bin.asLong());
        StringBuilder bars = new StringBuilder();
        for (JsonNode bin : histogram)
            bars.append(BARS.charAt((int) Math.ceilDiv(Math.max(0, bin.asLong()) * (BARS.length() - 1), most)));
        return bars.toString();
    }
}
