package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.agent.team.TeamResult;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.model.ModelRequest;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a team work on one task. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description =
                "Has a team work on a task, and prints its answer with sources, cost and why it stopped. Ends with 69 when no model replied, the node has no room for its agents, or is lost; then it prints what the team had.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm team run helpdesk.conf \"How many heads must agree?\"",
            "  ./darm team run digest \"What was decided?\" --with minutes.txt --tokens 20000"
        })
final class TeamRunCommand extends TeamSubcommand {

    @Parameters(index = "0", paramLabel = "TEAM", description = TEAM)
    String team = "";

    @Parameters(index = "1", paramLabel = "TASK", description = "What it is to do.")
    String task = "";

    @Option(
            names = "--with",
            paramLabel = "FILE",
            description = "A text that belongs to the task; a layer with count = auto splits a long one.")
    @Nullable
    Path text;

    @Option(
            names = "--difficulty",
            paramLabel = "0..1",
            description = "How hard it is, for the choice of models (default: ${DEFAULT-VALUE}).")
    double difficulty = ModelRequest.USUAL;

    @Mixin
    BudgetOptions budget = new BudgetOptions();

    @Override
    protected JsonNode ask(NodeApi api) {
        // each piece of a long text gets the first paragraph
        String whole = text == null ? task : task.strip().replaceAll("\\R\\s*\\R", "\n") + "\n\n" + TeamFile.text(text);
        return follow(
                api,
                "/darm/teams/run",
                budget.in(object().put("team", stored(api, team))
                        .put("task", whole)
                        .put("difficulty", difficulty)));
    }

    @Override
    protected void print(JsonNode result, PrintWriter out) {
        String answer = printable(result.path("answer"));
        out.println(answer.isEmpty() ? "No answer." : answer);
        String doubt = result.at("/verdict/doubt").asText();
        if (result.hasNonNull("withheld"))
            out.println("  withheld “" + printable(result.path("withheld")) + "”: " + doubt);
        else if (answer.isEmpty()) reasons(result).ifPresent(reasons -> out.println("  said     " + reasons));
        if (result.path("doubtful").asBoolean()) out.println("  doubtful " + doubt);
        result.path("sources").forEach(source -> out.println("  source   " + source.asText()));
        if (!answer.isEmpty() && result.path("sources").isEmpty())
            out.println("  source   none was cited: this is the word of models");
        out.printf(
                Locale.ROOT,
                "  cost     %s, %.1f s%n",
                cost(result.path("cost")),
                result.path("seconds").asDouble());
        if (!result.path("layers").isEmpty()) printSizes(result, out);
        out.println("  stopped  " + result.path("why").asText());
        if (result.has("id"))
            out.println("  id       " + result.path("id").asText() + ", for `./darm explain` and `feedback`");
    }

    private static String printable(JsonNode words) {
        return words.asText().replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "");
    }

    private static void printSizes(JsonNode result, PrintWriter out) {
        JsonNode messages = result.path("messages");
        out.printf(
                Locale.ROOT,
                "  messages %,d sent; each to each: %,d within layers, %,d between them, %,d by the paper's sum%n",
                messages.path("sent").asLong(),
                messages.path("within").asLong(),
                messages.path("between").asLong(),
                messages.path("paper").asLong());
        out.printf(
                Locale.ROOT,
                "  width    the task has %,d characters, and a piece for one agent %,d%n",
                result.path("taskLength").asLong(),
                result.path("capacity").asLong());
        if (messages.hasNonNull("widest"))
            out.printf(
                    Locale.ROOT,
                    "           beyond %,d agents a layer's messages take longer than its models%n",
                    messages.path("widest").asLong());
    }

    /** Why an agent of the last layer could not tell, in one line. */
    private static Optional<String> reasons(JsonNode result) {
        JsonNode layers = result.path("layers");
        JsonNode last = layers.path(layers.size() - 1);
        return Stream.concat(
                        Stream.of(last.path("synthesis")),
                        StreamSupport.stream(last.path("answers").spliterator(), false))
                .filter(one -> one.path("answer").asText().isEmpty())
                .map(one -> one.path("reasons")
                        .asText()
                        .replaceAll("[\\p{Cc}\\s]+", " ")
                        .strip())
                .filter(reasons -> !reasons.isEmpty())
                .findFirst();
    }

    @Override
    protected ExitCode outcome(JsonNode result) {
        return switch (TeamResult.Stop.valueOf(result.path("stop").asText())) {
            case NO_MODEL, NO_ROOM, NODE_LOST -> ExitCode.UNAVAILABLE;
            case TOO_LONG -> ExitCode.BAD_INPUT;
            case DONE, CACHED, TOKENS, CALLS, JOULES, TIME, CANCELLED -> ExitCode.OK;
        };
    }
}
