package dev.darm.cli.fabric;

import dev.darm.cli.deployment.NodeApi;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;

/** Sends a node away for maintenance. */
@Command(
        name = "drain",
        mixinStandardHelpOptions = true,
        description = {
            "Has a node take no new work, finish what it has begun, leave its cluster in order and stay away until it is started (`./darm up`,"
                    + " systemctl start) or woken. Ctrl-C ends only the wait.",
            "Refused with 64 when the fleet would be below its quorum without it."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm fabric drain node-4", "  ./darm fabric wake node-4"})
public final class DrainCommand extends OneNodeCommand {

    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final Duration LOOK = Duration.ofSeconds(6);

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        long single = api().getFrom(target.address(node), "/darm/status", LOOK)
                .map(status -> status.path("counts").path("documents here only").asLong())
                .orElse(0L);
        Farewell.await(api(), NodeApi.JSON.createObjectNode(), PATIENCE, out);
        out.printf(
                "%s has left and stays away. `./darm up%2$s` or `systemctl start darm@%1$s` on its machine brings it back; if that is off, `./darm fabric wake %1$s%3$s`.%n",
                node, target.asArgument(), target.asOption());
        if (single > 0)
            out.printf(
                    "It had the only copy of %s: leave its data alone, and bring it back soon.%n",
                    Plural.of(single, "document"));
        return ExitCode.OK.code();
    }
}
