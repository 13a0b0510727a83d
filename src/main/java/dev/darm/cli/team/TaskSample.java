package dev.darm.cli.team;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import dev.darm.node.ExitCode;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The number of tasks to take from a file, an option that several commands share. */
final class TaskSample {

    @Option(
            names = "--most",
            paramLabel = "N",
            description = "Take so many of the tasks, the same ones each time (default: all).")
    int most = Integer.MAX_VALUE;

    /** A request with so many of the {@code tasks} of a file or folder. */
    ObjectNode request(Path tasks) {
        if (most < 1) throw new Failure(ExitCode.USAGE, "--most is " + most + "; expected 1 or more");
        return NodeSubcommand.object().set("tasks", NodeApi.JSON.valueToTree(TaskFiles.read(tasks, most)));
    }
}
