package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.Confirmation;
import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has the swarm forget sentences. */
@Command(
        name = "forget",
        mixinStandardHelpOptions = true,
        description = {
            "Has the swarm forget a sentence, or all of a document or folder, with the votes on them. Only a new swarm can learn them again.",
            "A question that it was asked is forgotten in the same way, and is not kept again.",
            "`darm forget` and `darm withdraw` do this too, for what memory has as well."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm swarm forget \"The hut has a dog.\"", "  ./darm swarm forget --source notes/old/"})
final class SwarmForgetCommand extends SwarmSubcommand {

    @Parameters(
            paramLabel = "SENTENCE",
            arity = "0..1",
            description = "The whole sentence, as `swarm ask` shows it, or question.")
    Optional<String> sentence = Optional.empty();

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            description = "A document or folder, as answers name their topic.")
    Optional<String> source = Optional.empty();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    boolean yes;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        if (sentence.isPresent() == source.isPresent())
            throw new Failure(ExitCode.USAGE, "expected either a sentence or --source");
        if (!yes && !Confirmation.given("Have the swarm forget this, for good?", out))
            throw new Failure(ExitCode.USAGE, "nothing was forgotten; expected yes, or --yes");
        JsonNode done = sentence.isPresent() ? forget(swarm, "sentence", sentence.get()) : forget(swarm, source.get());
        SwarmLoss.tell(done, out);
        if (done.path("sentences").asInt() == 0)
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    "no swarm in reach has that, or it is forgotten already; expected a whole sentence or a topic, as `./darm swarm ask` shows them");
    }

    /** A path is taken by its whole name where the swarm has nothing under the one given. */
    private static JsonNode forget(SwarmApi swarm, String source) {
        JsonNode done = forget(swarm, "source", source);
        return FedInput.fedAs(source)
                .filter(any -> done.path("sentences").asInt() == 0)
                .map(whole -> forget(swarm, "source", whole))
                .orElse(done);
    }

    private static JsonNode forget(SwarmApi swarm, String field, String what) {
        return swarm.post("/forget", SwarmApi.object().put(field, what));
    }
}
