package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Interruption;
import dev.darm.cli.deployment.OutputFile;
import dev.darm.node.ExitCode;
import dev.darm.node.swarm.SavedSwarm;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves the swarm in a file. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description =
                "Saves the founder, all agents and the memories of the DHT in a file. A swarm that runs is stopped meanwhile, so that the file is of one moment.",
        footerHeading = "%nExamples:%n",
        footer = "  ./darm swarm export saved.swarm")
final class SwarmExportCommand extends SwarmSubcommand {

    @Parameters(paramLabel = "FILE", description = "The file to write.")
    Path file = Path.of("");

    @Option(names = "--partial", description = "Save also when nodes are out of reach, without their agents.")
    boolean partial;

    @Option(names = "--force", description = "Replace the file where it exists.")
    boolean force;

    @Override
    void run(SwarmApi swarm, PrintWriter out) {
        OutputFile.requireNew("FILE", file, force);
        JsonNode before = swarm.status();
        String phase = before.path("phase").asText();
        boolean runs = phase.equals("running");
        if (!runs && !phase.equals("stopped"))
            throw new Failure(ExitCode.UNAVAILABLE, "nothing to export. " + SwarmStatusCommand.headline(before));
        // before anybody's question is refused for it
        if (!partial) SwarmFile.requireAllInReach(swarm.get("/export"));
        try (Interruption interruption = Interruption.listen(out, "`./darm swarm start` lets the swarm go on")) {
            save(swarm, runs, out, interruption);
        }
    }

    private void save(SwarmApi swarm, boolean runs, PrintWriter out, Interruption interruption) {
        if (runs) swarm.post("/stop", SwarmApi.object());
        try {
            SavedSwarm.Contents saved = new SwarmFile(file).write(swarm, partial, out, interruption);
            out.printf(
                    Locale.ROOT, "Saved %,d agents and %,d memories in %s.%n", saved.agents(), saved.memories(), file);
        } finally {
            if (runs) swarm.post("/start", SwarmApi.object());
        }
    }
}
