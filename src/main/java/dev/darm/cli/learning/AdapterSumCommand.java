package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.codec.Hash;
import dev.darm.learning.file.AdapterFile;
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
                "Has the fleet keep the sum of adapters of one base, such as those for two tasks. Its rank is the sum of theirs. An adapter holds what its parent has learned already. `./darm adapter deploy` puts the sum in use.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm adapter sum 3fa2 91c0")
final class AdapterSumCommand extends AdapterCommands.Deciding {

    @Parameters(paramLabel = "ADAPTER", arity = "2..*", description = AdapterCommands.ADAPTER)
    List<String> adapters = new ArrayList<>();

    @Override
    protected JsonNode ask(NodeApi api) {
        List<AdapterFile> all = new ArrayList<>();
        long bytes = 0;
        for (String name : adapters) {
            byte[] one = FileTransfer.download(
                    api, AdapterCommands.details(api, name).at("/adapter/hash").asText());
            bytes += one.length;
            // the sum may have 32 bits where they have 16
            if (2 * bytes > AdapterImportCommand.MOST_BYTES)
                throw new Failure(
                        ExitCode.DATA,
                        "expected adapters of at most " + AdapterImportCommand.MOST_BYTES / 2 + " bytes in all, found "
                                + bytes + " or more");
            all.add(AdapterFile.read(one));
        }
        byte[] file = sum(all);
        return follow(
                FileTransfer.upload(target, api, file),
                "/darm/adapters/import",
                object().put("adapter", Hash.of(file).hex()));
    }

    private static byte[] sum(List<AdapterFile> all) {
        try {
            return AdapterFile.sum(all).bytes();
        } catch (IllegalArgumentException e) {
            throw new Failure(ExitCode.DATA, "these adapters have no sum: " + e.getMessage());
        }
    }
}
