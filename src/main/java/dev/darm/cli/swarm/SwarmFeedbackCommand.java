package dev.darm.cli.swarm;

import dev.darm.cli.deployment.Failure;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.node.ExitCode;
import dev.darm.settings.Checked;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says whether an answer of the swarm was good. */
@Command(
        name = "feedback",
        mixinStandardHelpOptions = true,
        description =
                "Tells the swarm whether an answer was good: it remembers that for the question, and the agents that were right grow fitter.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm swarm feedback node-1-s4FZ0K2QA up",
            "  ./darm swarm feedback --undo \"Who keeps the keys?\""
        })
final class SwarmFeedbackCommand extends SwarmSubcommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "ANSWER-ID", description = "The answer's id.")
    Optional<String> answer = Optional.empty();

    @Parameters(index = "1", arity = "0..1", paramLabel = "up|down", description = "Good or bad.")
    Optional<GatewayPort.Vote> vote = Optional.empty();

    @Option(
            names = "--undo",
            paramLabel = "QUESTION",
            description = "Take back the thumbs down on the answers to this question.")
    Optional<String> undo = Optional.empty();

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        if (undo.isPresent() ? answer.isPresent() : vote.isEmpty())
            throw new Failure(ExitCode.USAGE, "expected an answer's id and up or down; or --undo with a question");
        if (undo.isPresent()) {
            swarm.post("/feedback", SwarmApi.object().put("undo", undo.get()));
            out.println("What was voted down may answer this question again.");
            return;
        }
        String word = Checked.word(vote.orElseThrow());
        swarm.post(
                "/feedback",
                SwarmApi.object().put("answer", answer.orElseThrow()).put("vote", word));
        out.println("Thank you: " + word + " for " + answer.orElseThrow() + ".");
    }
}
