package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists what was fed and never became memory. */
@Command(
        name = "archive",
        mixinStandardHelpOptions = true,
        description =
                "Lists where the sentences stand that nodes read and let go again without the heads' agreement, each with the reason. They answer nothing.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm memory archive"})
final class MemoryArchiveCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        List<String> addresses = target.addresses();
        List<Optional<JsonNode>> archives =
                target.api().getFromAll(addresses, "/darm/memory/archive", PATIENCE, PATIENCE);
        if (archives.stream().allMatch(Optional::isEmpty)) throw target.silence();
        PrintWriter out = spec.commandLine().getOut();
        Set<String> shown = new HashSet<>();
        for (int i = 0; i < addresses.size(); i++) {
            if (archives.get(i).isEmpty())
                out.println(addresses.get(i) + " does not answer; what it let go is missing here.");
            else if (archives.get(i).get().path("full").asBoolean())
                out.println("The archive of " + addresses.get(i)
                        + " is full: the oldest give way. Their documents are kept.");
            for (JsonNode claim :
                    archives.get(i).map(archive -> archive.path("claims")).orElse(NodeApi.JSON.createArrayNode())) {
                if (!shown.add(claim.path("id").asText())) continue;
                for (JsonNode source : claim.path("sources"))
                    out.printf(
                            "%s, line %d: %s%n",
                            source.path("uri").asText(),
                            source.path("line").asInt(),
                            why(claim.path("why").asText()));
            }
        }
        if (shown.isEmpty()) out.println("Nothing was let go.");
        out.flush();
        return ExitCode.OK.code();
    }

    private static String why(String reason) {
        return switch (reason) {
            case "REJECTED" -> "the heads voted against it";
            case "EVICTED" -> "short-term memory was full";
            default -> "it faded before the heads agreed on it";
        };
    }
}
