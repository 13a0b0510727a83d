package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.Examination;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a team, or only holds it against one agent. */
@Command(
        name = "train",
        mixinStandardHelpOptions = true,
        description =
                "Has a critic turn wrong answers into changes of prompts, and keeps those that gain on held-out tasks. A third of the tasks is for the critic, a third is held out, and on the last third the team is compared with one agent.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm team train helpdesk.conf tasks.jsonl --rounds 10 --time 2h"})
final class TeamTrainCommand extends TeamSubcommand {

    @Mixin
    Lessons lessons = new Lessons();

    @Option(names = "--rounds", paramLabel = "N", description = "1 to 200 (default: ${DEFAULT-VALUE}).")
    int rounds = 5;

    /** The arguments of both commands. */
    static final class Lessons {

        @Parameters(index = "0", paramLabel = "TEAM", description = TEAM)
        String team = "";

        @Parameters(
                index = "1",
                paramLabel = "TASKS",
                description =
                        "Lines such as {\"task\": \"…\", \"answer\": \"…\"}; where the answer is left out, a model judges. Or a file or folder of MMLU, BIG-Bench Hard, GSM8K or MATH.")
        Path tasks = Path.of("");

        @Mixin
        TaskSample sample = new TaskSample();

        @Mixin
        BudgetOptions budget = new BudgetOptions();

        ObjectNode request(NodeApi api, int rounds) {
            ObjectNode request = sample.request(tasks).put("rounds", rounds);
            return budget.in(request.put("team", stored(api, team)));
        }
    }

    @Override
    protected JsonNode ask(NodeApi api) {
        if (rounds < 1) throw new Failure(ExitCode.USAGE, "--rounds is " + rounds + "; expected 1 to 200");
        return follow(api, "/darm/teams/train", lessons.request(api, rounds));
    }

    @Override
    protected void print(JsonNode report, PrintWriter out) {
        List<String> qualities = new ArrayList<>();
        report.path("qualities")
                .forEach(quality -> qualities.add(String.format(Locale.ROOT, "%.2f", quality.asDouble())));
        out.printf("Version %s counts now.%n", report.path("version"));
        if (!qualities.isEmpty())
            out.printf(
                    "  held out  %s, judged by %s%n",
                    String.join(" → ", qualities), report.path("judge").asText());
        report.path("warnings").forEach(warning -> out.println("  warning   " + warning.asText()));
        out.println("  cost      " + cost(report.path("cost")));
        if (!report.path("halted").asText().isEmpty())
            out.println("  stopped   " + report.path("halted").asText());
        if (report.has("control")) control(report.path("control"), out);
    }

    @Override
    protected ExitCode outcome(JsonNode report) {
        return outcomeOf(report);
    }

    static ExitCode outcomeOf(JsonNode report) {
        return report.findValuesAsText("halted").stream()
                        .anyMatch(why -> why.startsWith(Examination.NO_MODEL) || why.startsWith(Examination.NO_VERDICT))
                ? ExitCode.UNAVAILABLE
                : ExitCode.OK;
    }

    private static void control(JsonNode control, PrintWriter out) {
        out.println("Beside one agent, " + words(control) + ".");
        if (!control.path("halted").asText().isEmpty())
            out.println("  stopped   " + control.path("halted").asText());
    }

    @Command(
            name = "compare",
            mixinStandardHelpOptions = true,
            description =
                    "Has a team, and one agent with as many tokens, do the same tasks, and says which is better. It takes a hundred tasks to tell.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team compare helpdesk.conf tasks.jsonl"})
    static final class Compare extends TeamSubcommand {

        @Mixin
        Lessons lessons = new Lessons();

        @Override
        protected JsonNode ask(NodeApi api) {
            return follow(api, "/darm/teams/train", lessons.request(api, 0));
        }

        @Override
        protected void print(JsonNode control, PrintWriter out) {
            control(control, out);
        }

        @Override
        protected ExitCode outcome(JsonNode control) {
            return outcomeOf(control);
        }
    }
}
