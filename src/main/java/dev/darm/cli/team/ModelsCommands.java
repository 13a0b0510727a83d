package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.encoder.ServeCommand;
import dev.darm.gateway.port.Plural;
import dev.darm.model.ModelRequest;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands on the language models of a fleet. */
@Command(
        name = "models",
        mixinStandardHelpOptions = true,
        description =
                "Lists, adds and tries the language models of the fleet, and says which one a question would go to.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ModelsCommands.Listing.class,
            ModelsCommands.Add.class,
            ModelsCommands.Remove.class,
            ModelsCommands.Probe.class,
            ModelsCommands.Route.class,
            ModelsTeachCommand.class,
            ServeCommand.class,
            ModelFileCommand.Share.class,
            ModelFileCommand.Pull.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm models add qwen2.5:3b http://127.0.0.1:11434 --billions 3",
            "  ./darm models route \"Who is the treasurer?\""
        })
public final class ModelsCommands {

    /** A command whose reply is the models. */
    abstract static class Table extends TeamSubcommand {

        @Override
        protected void print(JsonNode reply, PrintWriter out) {
            if (reply.path("models").isEmpty()) {
                out.println("The fleet has no model, and answers by quoting memory. `./darm models add` gives it one.");
                return;
            }
            String row = "%-" + width(reply) + "s  %-6s  %8s  %7s  %5s  %8s  %5s  %7s  %s%n";
            out.printf(row, "model", "grade", "billions", "price/M", "watts", "tokens/s", "calls", "answers", "server");
            for (JsonNode model : reply.path("models")) {
                out.printf(
                        row,
                        model.path("name").asText(),
                        model.path("grade").asText(),
                        plain(model.path("billions")),
                        plain(model.path("price")),
                        plain(model.path("watts")),
                        model.has("tokensASecond")
                                ? String.format(
                                        Locale.ROOT,
                                        "%.1f",
                                        model.path("tokensASecond").asDouble())
                                : "-",
                        model.path("calls"),
                        model.path("answers").asLong(),
                        model.path("url").asText());
                if (model.has("sure"))
                    out.println("  a reply goes on to a larger model where it is less sure than "
                            + plain(model.path("sure")));
                if (model.has("trouble"))
                    out.println("  " + model.path("trouble").asText());
                if (model.has("warning"))
                    out.println("  warning: " + model.path("warning").asText());
            }
            JsonNode routed = reply.path("routed");
            if (reply.path("models").size() > 1 && routed.path("dearest").asDouble() > 0)
                out.printf(
                        Locale.ROOT,
                        "Of %s since this node's start, %s went on to a dearer model. They cost %.2f of always asking the dearest.%n",
                        Plural.of(routed.path("requests").asLong(), "request"),
                        routed.path("escalated"),
                        routed.path("cost").asDouble() / routed.path("dearest").asDouble());
            JsonNode chosen = reply.at("/curve/chosen");
            if (chosen.isObject())
                out.printf(
                        Locale.ROOT,
                        "By what was taught, a team's call costs %.2f of the dearest model's, at %.1f points less than the best.%n",
                        chosen.path("cost").asDouble(),
                        100 * chosen.path("loss").asDouble());
            else if (reply.path("models").size() > 1)
                out.println(
                        "What routing among just these models, at these prices, loses is not known; `./darm models teach` measures it.");
        }

        private static String plain(JsonNode number) {
            return number.decimalValue().stripTrailingZeros().toPlainString();
        }
    }

    private static int width(JsonNode reply) {
        return Math.max(
                "model".length(),
                reply.findValuesAsText("name").stream()
                        .mapToInt(String::length)
                        .max()
                        .orElse(0));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "Lists the models with their size, price and watts, and their speed as the node that is asked has measured it.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm models list"})
    static final class Listing extends Table {

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.get("/darm/models", PATIENCE);
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description =
                    "Gives all nodes a model, or changes the one of that name, and tries it. Questions and the claims that answer them are sent to its server. One that needs a key belongs in darm.model.servers.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ./darm models add qwen2.5:3b http://127.0.0.1:11434 --billions 3",
                "  ./darm models add big http://10.0.0.2:8080/v1 --billions 70 --watts 350"
            })
    static final class Add extends Table {

        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "Its name, which its server is asked for unless --model says another.")
        String name = "";

        @Parameters(
                index = "1",
                paramLabel = "URL",
                description =
                        "Its server as every node reaches it: Ollama's, or one like OpenAI's, which ends with /v1.")
        String url = "";

        @Option(
                names = "--billions",
                required = true,
                paramLabel = "N",
                description = "Its parameters, such as 0.5 or 70.")
        double billions;

        @Option(names = "--model", paramLabel = "NAME", description = "Its name at its server.")
        String model = "";

        @Option(names = "--price", paramLabel = "N", description = "Of a million tokens.")
        double price;

        @Option(
                names = "--watts",
                paramLabel = "N",
                description =
                        "That it draws while it answers, on all machines that it is split over; by its size when left out, and 0 with a price.")
        @Nullable
        Double watts;

        @Option(
                names = "--context",
                paramLabel = "TOKENS",
                description = "As its server is set up (default: ${DEFAULT-VALUE}).")
        int context = 8_192;

        @Option(
                names = "--fed-by",
                paramLabel = "NODE",
                description =
                        "The node whose battery feeds its server, or several with commas between: the model is passed over while one is low, and not while that of the node which asks is.")
        String fedBy = "";

        @Option(
                names = "--sure",
                paramLabel = "0..1",
                description =
                        "A reply whose tokens have a lower mean probability goes on to a larger model. Its server must tell them (logprobs).")
        double sure;

        @Override
        protected JsonNode ask(NodeApi api) {
            ObjectNode entry = object().put("name", name)
                    .put("url", url)
                    .put("billions", billions)
                    .put("model", model)
                    .put("price", price)
                    .put("context", context)
                    .put("node", fedBy);
            // a node of an older build refuses the key
            if (sure != 0) entry.put("sure", sure);
            api.post("/darm/models", watts == null ? entry : entry.put("watts", watts), PATIENCE);
            return api.post("/darm/models/probe", object().put("name", name), PATIENCE);
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Takes a model that was added away from all nodes.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm models remove big"})
    static final class Remove extends Table {

        @Parameters(paramLabel = "NAME", description = "As `models list` shows it.")
        String name = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.post("/darm/models/remove", object().put("name", name), PATIENCE);
        }
    }

    @Command(
            name = "probe",
            mixinStandardHelpOptions = true,
            description =
                    "Has each model write a few words, and shows its speed or its trouble. Ends with 69 when one has trouble.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm models probe"})
    static final class Probe extends Table {

        @Parameters(paramLabel = "NAME", arity = "0..1", description = "This one only.")
        String name = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.post("/darm/models/probe", name.isEmpty() ? object() : object().put("name", name), PATIENCE);
        }

        @Override
        protected ExitCode outcome(JsonNode reply) {
            for (JsonNode model : reply.path("models"))
                if (model.has("trouble")
                        && (name.isEmpty() || name.equals(model.path("name").asText()))) return ExitCode.UNAVAILABLE;
            return ExitCode.OK;
        }
    }

    @Command(
            name = "route",
            mixinStandardHelpOptions = true,
            description = "Says which model a question would go to, which next, and why. No model is asked.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm models route \"Who is the treasurer?\""})
    static final class Route extends TeamSubcommand {

        @Parameters(paramLabel = "QUESTION", description = "As it would be asked.")
        String question = "";

        @Option(
                names = "--difficulty",
                paramLabel = "0..1",
                description = "How hard it is (default: ${DEFAULT-VALUE}).")
        double difficulty = ModelRequest.USUAL;

        @Option(names = "--team", description = "As the task of an agent in a team, which goes by what was taught.")
        boolean team;

        @Mixin
        BudgetOptions budget = new BudgetOptions();

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.post(
                    "/darm/models/route",
                    budget.in(object().put("question", question)
                            .put("difficulty", difficulty)
                            .put("team", team)),
                    PATIENCE);
        }

        @Override
        protected void print(JsonNode reply, PrintWriter out) {
            if (reply.path("models").isEmpty())
                out.println("To none: the fleet has no model, and answers by quoting memory.");
            int turn = 0;
            for (JsonNode one : reply.path("models"))
                out.printf(
                        Locale.ROOT,
                        "%2s %-" + width(reply) + "s  %3.0f %% likely, %.8f a call, %s%.1f s: %s%n",
                        one.path("asked").asBoolean() ? ++turn + "." : "-",
                        one.path("name").asText(),
                        100 * one.path("likely").asDouble(),
                        one.path("cost").asDouble(),
                        one.path("measured").asBoolean() ? "" : "by its size ",
                        one.path("seconds").asDouble(),
                        one.path("why").asText());
            JsonNode tiers = reply.path("tiers");
            if (tiers.size() > 1)
                out.printf(
                        Locale.ROOT,
                        "How likely each grade is the smallest that will do: %s.%nWith such shares a call costs %.8f in the mean; always asking the largest costs %.1f times as much.%n",
                        tiers.properties().stream()
                                .map(grade -> String.format(
                                        Locale.ROOT,
                                        "%s %.0f %%",
                                        grade.getKey(),
                                        100 * grade.getValue().asDouble()))
                                .collect(Collectors.joining(", ")),
                        reply.path("expectedCost").asDouble(),
                        reply.path("speedUp").asDouble());
        }
    }
}
