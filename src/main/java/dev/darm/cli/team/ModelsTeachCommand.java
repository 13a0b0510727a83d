package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.model.RoutingCurve;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Teaches the router which model answers what. */
@Command(
        name = "teach",
        mixinStandardHelpOptions = true,
        description =
                "Has every model do the same tasks, and shows how many each got right and at what cost. The routers of all nodes learn from that whom to ask; some hundred tasks like your own will do. Ends with 69 when a model did not reply.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm models teach tasks.jsonl --most 300 --time 2h"})
final class ModelsTeachCommand extends TeamSubcommand {

    @Parameters(
            paramLabel = "TASKS",
            description =
                    "Lines such as {\"task\": \"…\", \"answer\": \"…\"}. Or a file or folder of MMLU, BIG-Bench Hard, GSM8K or MATH.")
    Path tasks = Path.of("");

    @Mixin
    TaskSample sample = new TaskSample();

    @Mixin
    BudgetOptions budget = new BudgetOptions();

    @Override
    protected JsonNode ask(NodeApi api) {
        return follow(api, "/darm/teams/teach", budget.in(sample.request(tasks)));
    }

    @Override
    protected void print(JsonNode report, PrintWriter out) {
        for (JsonNode one : report.path("models")) {
            int done = one.path("tasks").asInt();
            int right = one.path("right").asInt();
            out.printf(
                    Locale.ROOT,
                    "%s: %d of %d right (%.0f %%); %s%n",
                    one.path("model").asText(),
                    right,
                    done,
                    100.0 * right / Math.max(1, done),
                    cost(one.path("cost")));
            if (!one.path("trouble").asText().isEmpty())
                out.println("  stopped  " + one.path("trouble").asText());
        }
        if (report.has("curve")) printCurve(report.path("curve"), out);
        else
            out.println(
                    "From " + RoutingCurve.TASKS_NEEDED
                            + " tasks on that all models did, this also shows what routing saves, and aims it at darm.model.router.loss.");
        if (report.hasNonNull("misrouted"))
            out.printf(
                    Locale.ROOT,
                    "Misrouted at that point: %.1f %% too low (wrong, though a larger grade was right), %.1f %% too high (a smaller one was right).%n",
                    100 * report.at("/misrouted/tooLow").asDouble(),
                    100 * report.at("/misrouted/tooHigh").asDouble());
        if (!report.path("halted").asText().isEmpty())
            out.println("It ended early: " + report.path("halted").asText());
    }

    @Override
    protected ExitCode outcome(JsonNode report) {
        boolean taught = report.path("models").findValues("tasks").stream().anyMatch(tasks -> tasks.asInt() > 0);
        return taught && report.findValuesAsText("trouble").stream().allMatch(String::isEmpty)
                ? ExitCode.OK
                : ExitCode.UNAVAILABLE;
    }

    private static void printCurve(JsonNode curve, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "Routed before it had learned from them, %,d tasks gave:%n  cost  points lost%n",
                curve.path("tasks").asLong());
        String before = "";
        for (JsonNode point : curve.path("points")) {
            String line = String.format(
                    Locale.ROOT,
                    "  %4.2f  %11.1f",
                    point.path("cost").asDouble(),
                    100 * point.path("loss").asDouble());
            if (point.equals(curve.path("chosen"))) out.println(line + "  <- teams go by this");
            else if (!line.equals(before)) out.println(line);
            before = line;
        }
        out.printf(
                Locale.ROOT,
                "The cost is beside always asking the dearest model, the points beside the best. darm.model.router.loss accepts %.1f; the fewer the tasks, the less the choice follows them.%n",
                100 * curve.path("accepted").asDouble());
    }
}
