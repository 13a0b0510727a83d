package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import dev.darm.scenario.report.Markup;
import dev.darm.swarm.census.MullerPlot;
import dev.darm.swarm.genome.Lineage;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the tree of the living agents. */
@Command(
        name = "lineage",
        mixinStandardHelpOptions = true,
        description =
                "Prints the tree of the living agents and of the ancestors at which their lines part; of more than 20,000, that of a sample.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm swarm lineage",
            "  ./darm swarm lineage --newick > swarm.nwk",
            "  ./darm swarm lineage --html > swarm.html"
        })
final class SwarmLineageCommand extends SwarmSubcommand {

    @Option(names = "--newick", description = "In the Newick format, which programs for phylogenies read.")
    boolean newick;

    @Option(names = "--json", description = "As JSON.")
    boolean json;

    @Option(names = "--html", description = "As a page with a Muller plot.")
    boolean html;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        if (newick && json || html && (newick || json))
            throw new Failure(ExitCode.USAGE, "expected one of --newick, --json and --html");
        JsonNode tree = swarm.get("/lineage");
        if (newick) out.println(tree.path("newick").asText());
        else if (json) out.println(tree.toPrettyString());
        else out.println(html ? page(tree) : text(tree));
    }

    private static String text(JsonNode tree) {
        StringJoiner lines = new StringJoiner("\n");
        if (tree.path("sample").asBoolean()) lines.add("Of a sample; the numbers are estimates.");
        JsonNode clades = tree.path("clades");
        int[] depths = new int[clades.size()];
        for (int i = 0; i < depths.length; i++) {
            JsonNode clade = clades.get(i);
            JsonNode agent = clade.path("agent");
            if (i > 0) depths[i] = depths[clade.path("parent").asInt()] + 1;
            String own = agent.isObject()
                    ? String.format(
                            Locale.ROOT,
                            "  fitness %.2f on %s",
                            agent.path("fitness").asDouble(),
                            agent.path("device").asText())
                    : "";
            lines.add("  ".repeat(depths[i])
                    + clade.path("lineage").asText()
                    + own
                    + (clade.path("living").asLong() > 1 ? "  (" + clade.path("living") + " living)" : ""));
        }
        return lines.toString();
    }

    private static String legend(List<MullerPlot.Band> escaped) {
        StringJoiner legend = new StringJoiner(" &nbsp; ");
        for (MullerPlot.Band band : escaped)
            legend.add("<span style=\"color: %s\">■</span>&nbsp;%s"
                    .formatted(
                            band.colour(),
                            band.lineage().equals(Lineage.FOUNDER.brief())
                                    ? "lineages that stayed small"
                                    : band.lineage()));
        return legend.toString();
    }

    private static String page(JsonNode tree) {
        List<MullerPlot.Band> bands = new ArrayList<>();
        for (JsonNode band : tree.path("muller"))
            bands.add(new MullerPlot.Band(
                    Markup.escape(band.path("lineage").asText()),
                    Markup.escape(band.path("colour").asText()),
                    Markup.escape(band.path("points").asText())));
        return """
                <!DOCTYPE html>
                <html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark">
                <meta name="viewport" content="width=device-width, initial-scale=1"><title>Lineages of a swarm</title>
                <body style="font-family: sans-serif; max-width: 60em; margin: auto; padding: 1em">
                <h1>Lineages of a swarm</h1>
                %s
                <p>Time runs to the right, since the start of the node. The height of a band is the share of a lineage, drawn within its ancestor.</p>
                <p>%s</p>
                <pre style="overflow: auto">%s</pre></body></html>""".formatted(new MullerPlot(bands).svg(), legend(bands), Markup.escape(text(tree)));
    }
}
