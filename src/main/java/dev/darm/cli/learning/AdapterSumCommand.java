package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.learning.file.AdapterFile;
import dev.darm.neural.Lora;
import dev.darm.node.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command that makes one adapter of several. */
@Command(
        name = "sum",
        mixinStandardHelpOptions = true,
        description =
                "Has the fleet keep the sum of adapters of one base, such as those for two tasks. Its rank is the sum of theirs; nodes go on training it up to rank 64, on small bases less. An adapter holds what its parent has learned already. `./darm adapter deploy` puts the sum in use.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm adapter sum 3fa2 91c0")
final class AdapterSumCommand extends AdapterCommands.Bringing {

    @Parameters(paramLabel = "ADAPTER", arity = "2..*", description = AdapterCommands.ADAPTER)
    List<String> adapters = new ArrayList<>();

    @Override
    protected JsonNode ask(NodeApi api) {
        List<AdapterFile> all = new ArrayList<>();
        ObjectNode request = request();
        for (String name : adapters) {
            JsonNode one = AdapterCommands.details(api, name).path("adapter");
            if (one.has("tier")) request.set("tier", one.path("tier"));
            all.add(AdapterFile.read(FileTransfer.download(api, one.path("hash").asText())));
            long bytes = bytesOfSum(all.stream().map(AdapterFile::lora).toList());
            if (bytes > AdapterImportCommand.MOST_BYTES)
                throw new Failure(
                        ExitCode.DATA,
                        "expected a sum of at most " + AdapterImportCommand.MOST_BYTES + " bytes, found one of " + bytes
                                + " or more");
        }
        return keep(api, sum(all), request);
    }

    private static byte[] sum(List<AdapterFile> all) {
        try {
            return AdapterFile.sum(all).bytes();
        } catch (IllegalArgumentException e) {
            throw new Failure(ExitCode.DATA, "these adapters have no sum: " + e.getMessage());
        }
    }

    /** Each matrix that one of them changes gets the ranks of all. */
    private static long bytesOfSum(List<Lora> all) {
        long eachRank = Lora.parametersOfARank(all.stream()
                .flatMap(one -> one.projections().stream())
                .distinct()
                .toList());
        return Float.BYTES * eachRank * all.stream().mapToLong(Lora::rank).sum();
    }
}
