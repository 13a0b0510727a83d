package dev.darm.cli.swarm;

import dev.darm.cli.deployment.Failure;
import dev.darm.node.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The commands for the swarm of dividing agents. */
@Command(
        name = "swarm",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a swarm of tiny neural agents that answer with the sentences of a text, divide, and are selected by your feedback.",
            "No quorum validates their answers; `darm ask` is the memory that nodes agree on."
        },
        subcommands = {
            SwarmStartCommand.class,
            SwarmAskCommand.class,
            SwarmFeedbackCommand.class,
            SwarmForgetCommand.class,
            SwarmStatusCommand.class,
            SwarmTopCommand.class,
            SwarmLineageCommand.class,
            SwarmKeepCommand.class,
            SwarmExportCommand.class,
            SwarmImportCommand.class,
            SwarmStopCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm swarm start examples/corpus --set threshold=20",
            "  ./darm swarm ask \"What does the episodic buffer hold?\"",
            "  ./darm swarm status"
        })
public final class SwarmCommands implements Callable<Integer> {

    @Override
    public Integer call() {
        throw new Failure(
                ExitCode.USAGE,
                "expected one of: darm swarm start, ask, feedback, forget, status, top, lineage, keep, export, import, stop");
    }
}
