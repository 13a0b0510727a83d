package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.cli.team.BudgetOptions;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Deception;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Asks a question. */
@Command(
        name = "ask",
        mixinStandardHelpOptions = true,
        description = {
            "Asks the swarm and prints the answer with its sources, its confidence, the memory tier that served it and"
                    + " the time it took. Where no answer is sure it says so and shows up to three sentences that come nearest.",
            "An answer that memory contradicts is shown with the other side, and so is another value of the same. Ends with 124 when no answer came in time."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm ask \"How many traces does the episodic buffer hold?\"",
            "  ./darm ask --json \"Who votes on a nomination?\"",
            "  ./darm ask --source notes/ \"When do we sow?\"",
            "  ./darm ask --as-of 2026-11-01 \"Who is the treasurer?\"",
            "  ./darm ask --session boat \"Who built the Ald bridge?\" && ./darm ask --session boat \"How long is it?\"",
            "  ./darm ask --node 127.0.0.1:8552,127.0.0.1:8553 \"What is a block?\""
        })
final class AskCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "QUESTION", arity = "1..*", description = "The question; several words are joined.")
    List<String> words = List.of();

    @Option(
            names = "--session",
            paramLabel = "NAME",
            description =
                    "Remember the questions of this conversation, so that the next may say \"it\" or \"the router\".")
    @Nullable
    String session;

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            description = "Answer only from this document or folder, or from what this agent told (agent:NAME).")
    Optional<String> source = Optional.empty();

    @Option(
            names = "--project",
            paramLabel = "NAME",
            description = "Answer only from what agents told who worked on this project.")
    Optional<String> project = Optional.empty();

    @Option(names = "--json", description = "Print the node's answer as JSON.")
    boolean json;

    @Option(
            names = "--difficulty",
            paramLabel = "0..1",
            description = "How hard it is, for the choice of a language model (default: 0.5).")
    Optional<Double> difficulty = Optional.empty();

    @Mixin
    BudgetOptions budget = new BudgetOptions();

    @Mixin
    PastOptions past = new PastOptions();

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        String question = String.join(" ", words).strip();
        if (question.isEmpty())
            throw new Failure(ExitCode.USAGE, "the question is empty; expected a question of at least one word");
        ObjectNode body = NodeApi.JSON.createObjectNode();
        body.put("question", question);
        project.ifPresent(one -> body.put("project", one));
        past.into(body);
        difficulty.ifPresent(one -> body.put("difficulty", one));
        budget.in(body);
        Conversation conversation = session == null ? null : new Conversation(session);
        if (conversation != null) conversation.questions().forEach(body.putArray("after")::add);
        PrintWriter out = spec.commandLine().getOut();
        try {
            source.ifPresent(one -> body.put("source", FedInput.source(one, target.api())));
            JsonNode answer = target.api().post("/darm/ask", body, Duration.ofSeconds(150));
            if (conversation != null) conversation.add(question, answer.has("understood"));
            if (json) out.println(answer.toPrettyString());
            else {
                past.words().ifPresent(out::println);
                if (answer.has("understood"))
                    out.println("Understood as: " + answer.path("understood").asText());
                boolean abstained = answer.path("abstained").asBoolean();
                Optional<String> unknown =
                        source.filter(one -> abstained && answer.path("nearest").isEmpty() && isUnknown(one));
                // what memory holds is not known then
                if (unknown.isPresent())
                    out.println("No answer: No document's name begins with '" + unknown.get()
                            + "', so nothing was searched. They are named by their whole paths, as answers show them.");
                else {
                    print(answer, out);
                    if (abstained) narrowed().ifPresent(out::println);
                    if (abstained) past.whyNot().ifPresent(out::println);
                }
            }
            return ExitCode.OK.code();
        } catch (Failure e) {
            if (!json) throw e;
            out.println(error(e).toPrettyString());
            return e.exitCode().code();
        } finally {
            out.flush();
        }
    }

    private boolean isUnknown(String name) {
        return !name.startsWith(AgentSource.SCHEME)
                && FedInput.isUnknown(FedInput.source(name, target.api()), target.api());
    }

    /** Says that not all of memory was searched. */
    private Optional<String> narrowed() {
        return source.map(one -> "Only " + one + " was searched.")
                .or(() -> project.map(one -> "Only what was told for the project " + one + " was searched."));
    }

    /** The form in which nodes tell errors. */
    private static ObjectNode error(Failure failure) {
        ObjectNode body = NodeApi.JSON.createObjectNode();
        body.putObject("error")
                .put("code", failure.exitCode() == ExitCode.LATE ? "timeout" : "no-answer")
                .put("message", failure.getMessage());
        return body;
    }

    private static void print(JsonNode answer, PrintWriter out) {
        if (answer.path("abstained").asBoolean()) {
            JsonNode nearest = answer.path("nearest");
            String reason = answer.path("reason").asText("memory holds nothing that supports one");
            if (nearest.isEmpty())
                out.println("No answer: " + reason
                        + (reason.endsWith("has the words of the question.") ? " `./darm recall` shows where." : ""));
            else
                out.println("Not sure. "
                        + (reason.replaceFirst("^Not sure[^.]*\\.? ?", "") + (reason.endsWith("”") ? "\n" : " ")
                                        + "These come nearest:")
                                .strip());
            for (JsonNode near : nearest) side(near, "  ", out);
            surroundings(answer, "The first of them in its source:", out);
            if (answer.has("unvalidated"))
                out.printf(
                        "From its own text, which no quorum has validated, the swarm guesses:%n  %s%n    topic       %s%s%n    feedback    ./darm swarm feedback %s up|down%n",
                        answer.at("/unvalidated/text").asText(),
                        answer.at("/unvalidated/topic").asText(),
                        inBrackets(answer.at("/unvalidated/heading").asText()),
                        answer.at("/unvalidated/id").asText());
        } else {
            side(answer, "", out);
            surroundings(answer, "In its source:", out);
            if (!answer.path("path").isEmpty()) out.println("Because:");
            for (JsonNode step : answer.path("path")) side(step, "  ", out);
            if (!answer.path("nearest").isEmpty()) out.println("Also:");
            for (JsonNode near : answer.path("nearest")) side(near, "  ", out);
            if (answer.path("before").isObject()) {
                out.println("Earlier it was:");
                side(answer.path("before"), "  ", out);
            }
            for (JsonNode other : answer.path("otherwise")) {
                out.println(otherwise(other.path("age").asText()));
                side(other, "  ", out);
            }
            if (answer.has("contested")) contested(answer.path("contested"), out);
            if (!answer.path("reason").asText("").isEmpty())
                out.println("  note        " + answer.path("reason").asText());
            date(answer).ifPresent(date -> out.println("  date        " + date));
            out.println("  support     " + answer.path("support").asText());
            out.printf(
                    Locale.ROOT,
                    "  confidence  %.2f%n",
                    answer.path("confidence").asDouble());
            out.printf(
                    "  tier        %s%n",
                    tier(
                            answer.path("tier").asText(""),
                            answer.path("inference").asText("")));
        }
        out.printf(
                Locale.ROOT,
                "  latency     %.2f ms on %s%n  answer id   %s%n",
                answer.path("latencyMs").asDouble(),
                answer.path("node").asText(),
                answer.path("id").asText());
    }

    private static void surroundings(JsonNode answer, String title, PrintWriter out) {
        if (!answer.has("surroundings")) return;
        out.println(title);
        text(answer.path("surroundings")).lines().forEach(line -> out.println("  | " + line));
    }

    private static Optional<String> date(JsonNode answer) {
        if (answer.hasNonNull("said"))
            return Optional.of(answer.path("said").asText().replace('T', ' ') + ", by its source");
        return Optional.ofNullable(answer.path("learned").textValue())
                .map(time -> "its source has none; learned on "
                        + LocalDate.ofInstant(Instant.parse(time), ZoneId.systemDefault()));
    }

    private static String otherwise(String age) {
        return switch (age) {
            case "NEWER" -> "But another source says otherwise, and is newer:";
            case "OLDER" -> "But another source says otherwise, and is older:";
            default -> "But another source says otherwise, and nothing tells which is newer:";
        };
    }

    private static void side(JsonNode side, String indent, PrintWriter out) {
        out.println(indent + text(side));
        sources(side, indent + "  ", out);
    }

    /** The words of a claim, without characters that do not show, and with the node's warning where they give orders to a model. */
    static String text(JsonNode claim) {
        return Deception.shown(claim.path("text").asText()) + caution(claim);
    }

    /** The node's warning of {@code said}, to stand behind its words; empty where there is none. */
    static String caution(JsonNode said) {
        return said.has("caution")
                ? "  [quoted matter that " + said.path("caution").asText() + "]"
                : "";
    }

    static void sources(JsonNode side, String indent, PrintWriter out) {
        for (JsonNode source : side.path("sources")) {
            String heading = source.path("heading").asText("");
            out.printf(
                    "%ssource      %s%s%n",
                    indent,
                    SourceRef.words(
                            source.path("uri").asText(),
                            source.path("line").asInt(),
                            source.path("page").asInt()),
                    inBrackets(heading));
        }
    }

    private static String inBrackets(String heading) {
        return heading.isEmpty() ? "" : " (" + heading + ")";
    }

    private static void contested(JsonNode other, PrintWriter out) {
        out.println(
                "Contested: this contradicts it, was agreed on as well, and evidence has not decided between them:");
        if (other.has("text")) side(other, "  ", out);
        else out.println("  a claim that the node which answered does not know; another node may");
    }

    private static String tier(String tier, String inference) {
        return switch (tier) {
            case "RRC" -> "RRC (rapid retrieval cache)";
            case "STM" -> "inference over STM (" + inference + "); not agreed on yet";
            case "LTM" -> "inference over LTM (" + inference + ")";
            default -> tier;
        };
    }
}
