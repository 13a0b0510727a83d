package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Target;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that follow long-term memory from thing to thing. */
@Command(
        name = "graph",
        mixinStandardHelpOptions = true,
        description =
                "Follows long-term memory from thing to thing: how two are connected, what lies around one, and whether a statement follows.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            GraphCommand.Between.class,
            GraphCommand.Around.class,
            GraphCommand.Examine.class,
            GraphCommand.Laws.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm graph path Ada Husum", "  ./darm graph audit \"Bo is a child of Ada.\""})
final class GraphCommand {

    /** Asks a node one thing, and prints its reply. */
    abstract static class Asking implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Option(names = "--json", description = "Print the node's reply as JSON.")
        boolean json;

        @Mixin
        Target target = new Target();

        /** Below {@code /darm/graph/}, with its query. */
        abstract String request();

        abstract void print(JsonNode reply, PrintWriter out);

        @Override
        public Integer call() {
            JsonNode reply = target.api().get("/darm/graph/" + request(), Duration.ofSeconds(60));
            PrintWriter out = spec.commandLine().getOut();
            if (json) out.println(reply.toPrettyString());
            else {
                for (JsonNode name : reply.path("unknown"))
                    out.printf(
                            "No claim joins “%s” to anything. Names count in full, as the claims write them: `./darm recall` shows those.%n",
                            name.asText());
                if (reply.path("unknown").isEmpty()) print(reply, out);
            }
            out.flush();
            return ExitCode.OK.code();
        }

        static String encoded(String words) {
            return URLEncoder.encode(words.strip(), StandardCharsets.UTF_8);
        }

        static void claims(JsonNode path, PrintWriter out) {
            for (JsonNode claim : path.path("claims")) {
                String heading = claim.at("/sources/0/heading").asText("");
                out.printf(
                        "  %s  (%s; %s%s)%n",
                        AskCommand.text(claim),
                        claim.path("support").asText(),
                        claim.at("/sources/0/uri").asText(),
                        heading.isEmpty() ? "" : ", " + heading);
                for (JsonNode past : path.path("past"))
                    if (past.path("id").equals(claim.path("id")))
                        out.println(
                                past.hasNonNull("outdatedBy")
                                        ? "    outdated by " + AskCommand.text(past.path("outdatedBy"))
                                        : "    its document calls itself "
                                                + past.path("status").asText());
            }
        }

        static void paths(JsonNode reply, PrintWriter out) {
            for (JsonNode path : reply.path("paths")) {
                out.println(path.path("said").asText());
                claims(path, out);
            }
        }
    }

    @Command(
            name = "path",
            mixinStandardHelpOptions = true,
            description = "Shows the claims that lead from one thing to another: those that are trusted most.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm graph path Ada Husum")
    static final class Between extends Asking {

        @Parameters(index = "0", paramLabel = "FROM", description = "The name of a thing.")
        String from = "";

        @Parameters(index = "1", paramLabel = "TO", description = "The name of another.")
        String to = "";

        @Option(names = "--shortest", description = "The fewest claims instead.")
        boolean shortest;

        @Override
        String request() {
            return "path?from=%s&to=%s&by=%s".formatted(encoded(from), encoded(to), shortest ? "steps" : "trust");
        }

        @Override
        void print(JsonNode reply, PrintWriter out) {
            if (reply.path("paths").isEmpty())
                out.println("Memory knows both, and no claims that lead from one to the other.");
            paths(reply, out);
        }
    }

    @Command(
            name = "around",
            mixinStandardHelpOptions = true,
            description = "Lists the things that are nearest to one, each with the claims that lead there.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm graph around Ada -k 20")
    static final class Around extends Asking {

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of a thing.")
        String name = "";

        @Option(names = "-k", paramLabel = "N", description = "How many, 1 to 100 (default: ${DEFAULT-VALUE}).")
        int most = 10;

        @Override
        String request() {
            return "around?name=" + encoded(name) + "&k=" + most;
        }

        @Override
        void print(JsonNode reply, PrintWriter out) {
            paths(reply, out);
        }
    }

    @Command(
            name = "audit",
            mixinStandardHelpOptions = true,
            description =
                    "Says whether a statement on two things follows from memory or is contradicted by it, also under other names and the other way round.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm graph audit \"Bo is a child of Ada.\"")
    static final class Examine extends Asking {

        @Parameters(index = "0", paramLabel = "STATEMENT", description = "One plain sentence.")
        String claim = "";

        @Override
        String request() {
            return "audit?claim=" + encoded(claim);
        }

        @Override
        void print(JsonNode reply, PrintWriter out) {
            if (reply.path("supporting").isEmpty()
                    && reply.path("contradicting").isEmpty())
                out.println(
                        "No path of memory speaks for or against it. In other words it may stand there all the same: `./darm recall` looks.");
            reply.path("supporting").forEach(path -> evidence("Follows from", path, out));
            reply.path("contradicting").forEach(path -> evidence("Contradicted by", path, out));
        }

        private static void evidence(String verdict, JsonNode path, PrintWriter out) {
            out.println(verdict + (path.path("past").isEmpty() ? ":" : " what no longer holds:"));
            claims(path, out);
            if (!path.path("said").asText().isEmpty())
                out.println("  for " + path.path("said").asText());
        }
    }

    @Command(
            name = "laws",
            mixinStandardHelpOptions = true,
            description = "Lists what holds of relations: what darm.knowledge declares, and what memory shows.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm graph laws")
    static final class Laws extends Asking {

        @Override
        String request() {
            return "laws";
        }

        @Override
        void print(JsonNode reply, PrintWriter out) {
            for (JsonNode law : reply.path("laws")) out.println(law.path("said").asText());
        }
    }
}
