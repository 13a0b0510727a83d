package dev.darm.cli.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands on adapters. */
@Command(
        name = "adapter",
        mixinStandardHelpOptions = true,
        description =
                "Has the heads learn LoRA adapters from long-term memory, and agree on them and on those that were trained elsewhere.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            AdapterCommands.Train.class,
            AdapterCommands.ListAll.class,
            AdapterCommands.Show.class,
            AdapterCommands.Try.class,
            AdapterCommands.Verify.class,
            AdapterCommands.Deploy.class,
            AdapterCommands.Rollback.class,
            AdapterExportCommand.class,
            AdapterImportCommand.class,
            AdapterSumCommand.class,
            BaseCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm adapter train notes/", "  ./darm adapter export 3fa2 out/"})
public final class AdapterCommands {

    static final String ADAPTER = "The beginning of its hash, as `./darm adapter list` shows it.";
    private static final String BASE =
            "The name, hash or file of a base (default: the one that has a deployed adapter).";

    /** A command whose job ends with blocks. */
    abstract static class Deciding extends NodeSubcommand {

        @Override
        protected void print(JsonNode decisions, PrintWriter out) {
            decisions.forEach(one -> out.println(AdapterWords.decision(one)));
        }
    }

    /** A command that brings a new adapter. */
    abstract static class Bringing extends Deciding {

        @Option(
                names = "--task",
                paramLabel = "WORDS",
                description = "What it is for, which `./darm adapter list` shows. It stays in the chain for good.")
        String task = "";

        ObjectNode request() {
            return task.isEmpty() ? object() : object().put("task", task);
        }

        /** Brings a head the file of an adapter, and has the fleet keep it. */
        JsonNode keep(NodeApi api, byte[] file, ObjectNode request) {
            return follow(
                    FileTransfer.upload(target, api, file),
                    "/darm/adapters/import",
                    request.put("adapter", Hash.of(file).hex()));
        }
    }

    /** A base as nodes know it: a file by its hash. */
    private static String named(String base) {
        Path file = Path.of(base);
        return Files.isRegularFile(file)
                ? FileTransfer.reading(file, () -> BaseOnDisk.of(file))
                        .model()
                        .file()
                        .hex()
                : base;
    }

    static JsonNode details(NodeApi api, String adapter) {
        return api.get("/darm/adapters/" + URLEncoder.encode(adapter, UTF_8), NodeSubcommand.PATIENCE);
    }

    @Command(
            name = "train",
            mixinStandardHelpOptions = true,
            description =
                    "Has each head train on its share of what memory holds. A round is deployed when the heads find it better on claims that none has learned. Losses are in nats a byte.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ./darm adapter train",
                "  ./darm adapter train minutes/ --rounds 5 --task minutes",
                "  ./darm adapter train --feedback"
            })
    static final class Train extends Bringing {

        @Parameters(
                paramLabel = "DOCUMENT",
                arity = "0..*",
                description = "Documents or folders that were fed, named as answers name them (default: all).")
        List<String> sources = new ArrayList<>();

        @Option(names = "--feedback", description = "Learn the claims behind answers that got a thumb up.")
        boolean feedback;

        @Option(
                names = "--base",
                paramLabel = "BASE",
                description =
                        "The name or hash of a base, or a file that `./darm adapter base` has made (default: the built-in one, tiny).")
        String base = "";

        @Option(names = "--rounds", paramLabel = "N", description = "Rounds of training and averaging (default: 3).")
        @Nullable
        Integer rounds;

        @Option(
                names = "--steps",
                paramLabel = "N",
                description = "Steps of each head in a round (default: darm.learning.steps).")
        @Nullable
        Integer steps;

        @Option(
                names = "--rank",
                paramLabel = "R",
                description =
                        "1 to 64 (default: that of the deployed adapter, or else the least that is measured to do).")
        @Nullable
        Integer rank;

        @Option(names = "--nf4", description = "Keep the base in four bits while training (QLoRA).")
        boolean nf4;

        @Override
        protected JsonNode ask(NodeApi api) {
            ObjectNode request =
                    request().put("feedback", feedback).put("nf4", nf4).put("base", base);
            sources.forEach(request.putArray("sources")::add);
            if (rounds != null) request.put("rounds", rounds);
            if (steps != null) request.put("steps", steps);
            if (rank != null) request.put("rank", rank);
            if (!Files.isRegularFile(Path.of(base))) return follow(api, "/darm/adapters/train", request);
            byte[] file = FileTransfer.reading(
                    Path.of(base), () -> BaseOnDisk.of(Path.of(base)).runnable());
            return follow(
                    FileTransfer.upload(target, api, file),
                    "/darm/adapters/train",
                    request.put("base", Hash.of(file).hex()));
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the adapters that the chain has, the oldest first.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm adapter list")
    static final class ListAll extends NodeSubcommand {

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.get("/darm/adapters", PATIENCE).path("adapters");
        }

        @Override
        protected void print(JsonNode adapters, PrintWriter out) {
            if (adapters.isEmpty()) out.println("No adapters yet; `./darm adapter train` makes one.");
            adapters.forEach(one -> out.println(AdapterWords.line(one)));
        }
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Says who trained an adapter on what. With --json it names each example and its block.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm adapter show 3fa2")
    static final class Show extends NodeSubcommand {

        @Parameters(paramLabel = "ADAPTER", description = ADAPTER)
        String adapter = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return details(api, adapter);
        }

        @Override
        protected void print(JsonNode details, PrintWriter out) {
            AdapterWords.details(details, out);
            out.println(AdapterWords.decision(details.at("/adapter/decision")));
        }
    }

    @Command(
            name = "try",
            mixinStandardHelpOptions = true,
            description =
                    "Shows how surprised the model is at a text and how it goes on, with the deployed adapter and without.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm adapter try \"The code of the gate\"")
    static final class Try extends NodeSubcommand {

        @Parameters(paramLabel = "TEXT", description = "The beginning of a sentence, or a whole one.")
        String text = "";

        @Option(names = "--base", paramLabel = "BASE", description = BASE)
        String base = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return api.post("/darm/adapters/try", object().put("text", text).put("base", named(base)), PATIENCE);
        }

        @Override
        protected void print(JsonNode trial, PrintWriter out) {
            line("base alone", trial.path("lossAlone"), trial.path("continuedAlone"), out);
            if (trial.path("adapter").asText().isEmpty()) out.println("No adapter is deployed.");
            else line(AdapterWords.brief(trial.path("adapter")), trial.path("loss"), trial.path("continued"), out);
        }

        private void line(String model, JsonNode loss, JsonNode continued, PrintWriter out) {
            out.printf(
                    Locale.ROOT,
                    "%-12s  %.3f nats a byte  %s%s%n",
                    model,
                    loss.asDouble(),
                    text,
                    continued.asText().replaceAll("\\p{C}", " "));
        }
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description =
                    "Has every node hash its files of adapters and bases against the chain, and fetch those that fail.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm adapter verify")
    static final class Verify extends NodeSubcommand {

        @Override
        protected JsonNode ask(NodeApi api) {
            ArrayNode nodes = NodeApi.JSON.createArrayNode();
            for (String address : target.addresses()) {
                try {
                    nodes.add(target.api(address).post("/darm/adapters/verify", object(), PATIENCE));
                } catch (Failure e) {
                    nodes.addObject().put("node", address).put("failure", e.getMessage());
                }
            }
            return nodes;
        }

        @Override
        protected void print(JsonNode nodes, PrintWriter out) {
            for (JsonNode node : nodes) {
                long good = Collections.frequency(node.findValuesAsText("state"), "verified");
                out.printf(
                        "%s: %s%n",
                        node.path("node").asText(),
                        node.has("failure") ? node.path("failure").asText() : Plural.of(good, "file") + " verified");
                for (JsonNode file : node.path("files"))
                    if (!is(file, "verified") && !is(file, "deleted"))
                        out.printf(
                                "  %s %s was missing or damaged, and %s%n",
                                file.path("kind").asText(),
                                AdapterWords.brief(file.path("hash")),
                                is(file, "mended")
                                        ? "is fetched again"
                                        : "could not be fetched; the node's log says why");
            }
        }

        private static boolean is(JsonNode file, String state) {
            return file.path("state").asText().equals(state);
        }

        @Override
        protected ExitCode outcome(JsonNode nodes) {
            if (nodes.findValuesAsText("state").contains("missing")) return ExitCode.DATA;
            return nodes.findValue("failure") == null ? ExitCode.OK : ExitCode.UNAVAILABLE;
        }
    }

    @Command(
            name = "deploy",
            mixinStandardHelpOptions = true,
            description =
                    "Puts an adapter in use, if the heads find it better than the deployed one on held-out claims.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm adapter deploy 3fa2")
    static final class Deploy extends Deciding {

        @Parameters(paramLabel = "ADAPTER", description = ADAPTER)
        String adapter = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return follow(api, "/darm/adapters/deploy", object().put("adapter", adapter));
        }
    }

    @Command(
            name = "rollback",
            mixinStandardHelpOptions = true,
            description = "Goes back, by a block, to an adapter that was deployed earlier.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm adapter rollback", "  ./darm adapter rollback base"})
    static final class Rollback extends Deciding {

        @Parameters(
                paramLabel = "TO",
                arity = "0..1",
                description = "An adapter, or `base` for none (default: the one before the present).")
        String to = "";

        @Option(names = "--base", paramLabel = "BASE", description = BASE)
        String base = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return follow(api, "/darm/adapters/rollback", object().put("to", to).put("base", named(base)));
        }
    }
}
