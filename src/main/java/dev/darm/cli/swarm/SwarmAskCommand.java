package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the swarm. */
@Command(
        name = "ask",
        mixinStandardHelpOptions = true,
        description =
                "Asks some agents of the swarm, and prints the sentence that most of their fitness stands behind.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm swarm ask \"What does the episodic buffer hold?\"")
final class SwarmAskCommand extends SwarmSubcommand {

    @Parameters(paramLabel = "QUESTION", arity = "1..*", description = "The question; several words are joined.")
    List<String> words = List.of();

    @Option(names = "--json", description = "Print the answer as JSON.")
    boolean json;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        JsonNode answer = swarm.post("/ask", SwarmApi.object().put("question", String.join(" ", words)));
        String heading = answer.path("heading").asText();
        if (json) out.println(answer.toPrettyString());
        else if (answer.path("text").asText().isEmpty())
            out.println("No answer: no sentence of the swarm comes near this, or all that do were voted down.");
        else
            out.printf(
                    Locale.ROOT,
                    """
                %s
                  topic       %s%s
                  support     unvalidated; similarity to the question %.2f; %d agents were asked
                  latency     %.1f ms
                  feedback    ./darm swarm feedback %s up|down
                """,
                    answer.path("text").asText(),
                    answer.path("topic").asText(),
                    heading.isEmpty() ? "" : " (" + heading + ")",
                    answer.path("similarity").asDouble(),
                    answer.path("agents").asInt(),
                    answer.path("latencyMs").asDouble(),
                    answer.path("id").asText());
        if (!json && answer.path("partial").asBoolean())
            out.println("Some devices did not answer: they may have a better sentence, or a vote against this one.");
    }
}
