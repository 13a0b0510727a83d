package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Studies whether the training of a team settles. */
@Command(
        name = "study",
        mixinStandardHelpOptions = true,
        description =
                "Trains copies of a team for long, a round for each hour, and says whether their prompts settle and their quality holds. No copy is kept.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm team study helpdesk.conf tasks.jsonl --hours 10,50,100 --tokens 50000000"})
final class TeamStudyCommand extends TeamSubcommand {

    @Mixin
    TeamTrainCommand.Lessons lessons = new TeamTrainCommand.Lessons();

    @Option(
            names = "--hours",
            paramLabel = "H",
            split = ",",
            defaultValue = "100,500,1000",
            description = "After which it measures (default: ${DEFAULT-VALUE}).")
    List<Integer> hours = List.of();

    @Option(names = "--runs", paramLabel = "N", description = "Copies, 1 to 30 (default: ${DEFAULT-VALUE}).")
    int runs = 3;

    @Override
    protected JsonNode ask(NodeApi api) {
        ObjectNode request = lessons.request(api, 1).put("runs", runs);
        hours.forEach(request.putArray("hours")::add);
        return follow(api, "/darm/teams/train", request);
    }

    @Override
    protected void print(JsonNode report, PrintWriter out) {
        String row = "%4s  %4s  %-22s  %-25s  %s%n";
        out.printf(
                row,
                "hour",
                "runs",
                "quality (95 %)",
                "from the start, by " + report.path("measure").asText(),
                "divergence");
        for (JsonNode hour : report.path("hours"))
            out.printf(
                    row,
                    hour.path("hour"),
                    hour.path("runs"),
                    estimate(hour.path("quality"), "%.2f"),
                    estimate(hour.path("distance"), "%.3f"),
                    estimate(hour.path("divergence"), "%.4f"));
        out.println("  contraction  "
                + (report.hasNonNull("contraction")
                        ? estimate(report.path("contraction"), "%.2f")
                                + "; below 1 each change is smaller than the one before"
                        : "unknown: no run kept two changes"));
        out.println("  oscillating  " + report.path("oscillating") + " of the runs");
        out.println("  declining    " + report.path("declining") + " of the runs");
        out.println("  cost         " + cost(report.path("cost")));
        if (!report.path("halted").asText().isEmpty())
            out.println("  stopped      " + report.path("halted").asText());
    }

    @Override
    protected ExitCode outcome(JsonNode report) {
        return TeamTrainCommand.outcomeOf(report);
    }

    private static String estimate(JsonNode one, String number) {
        return String.format(
                Locale.ROOT,
                one.hasNonNull("from") ? number + " (" + number + " to " + number + ")" : number,
                one.path("mean").asDouble(),
                one.path("from").asDouble(),
                one.path("to").asDouble());
    }
}
