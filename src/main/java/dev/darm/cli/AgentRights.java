package dev.darm.cli;

import dev.darm.cli.deployment.Failure;
import dev.darm.gateway.port.Right;
import dev.darm.node.ExitCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The rights that a command gives to an agent, an option that several share. */
final class AgentRights {

    @Option(
            names = "--rights",
            split = ",",
            paramLabel = "RIGHT",
            defaultValue = "read,write",
            description =
                    "What the agent may do: read, write (in its own name), forget (also what others and documents said) and manage (teams and models), parted by commas"
                            + " (default: ${DEFAULT-VALUE}).")
    private List<Right> rights = List.of();

    Set<Right> given() {
        if (rights.contains(Right.OPERATE))
            throw new Failure(ExitCode.USAGE, "no agent may operate; expected read, write, forget or manage");
        if (!rights.contains(Right.READ))
            throw new Failure(
                    ExitCode.USAGE,
                    "an agent that may not read cannot even begin a session; expected read beside its other rights");
        if (rights.contains(Right.MANAGE) && !rights.contains(Right.WRITE))
            throw new Failure(
                    ExitCode.USAGE, "who may manage must follow the jobs that it begins; expected write beside manage");
        return EnumSet.copyOf(rights);
    }
}
