package dev.darm.cli.swarm;

import dev.darm.cli.deployment.Confirmation;
import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stops the swarm. */
@Command(
        name = "stop",
        mixinStandardHelpOptions = true,
        description =
                "Stops the swarm on all nodes. It keeps its agents and memories, and `swarm start` lets it go on.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm swarm stop", "  ./darm swarm stop --wipe"})
final class SwarmStopCommand extends SwarmSubcommand {

    @Option(names = "--wipe", description = "Delete its agents and memories, for good.")
    boolean wipe;

    @Option(names = "--yes", description = "Do not ask before that.")
    boolean yes;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        if (wipe && !yes && !Confirmation.given("Delete all agents and memories of the swarm?", out))
            throw new Failure(ExitCode.USAGE, "nothing was deleted; expected yes, or --yes");
        boolean hadOne = !swarm.status().path("phase").asText().equals("none");
        swarm.post("/stop", SwarmApi.object().put("wipe", wipe));
        out.println(
                wipe && hadOne
                        ? "The agents and memories of the swarm are deleted; nodes that are away follow when they come back."
                        : SwarmStatusCommand.headline(swarm.status()));
    }
}
