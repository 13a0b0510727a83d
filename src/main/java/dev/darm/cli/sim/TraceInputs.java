package dev.darm.cli.sim;

import dev.darm.node.files.FileHash;
import dev.darm.scenario.Plan;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The documents and the files of a swarm that a run reads, which its trace only names. Their hashes stand in the trace as comments of its scenario, so that a replay can tell which has changed. */
final class TraceInputs {

    private static final String MARK = "# SHA-256 of an input: ";

    private TraceInputs() {}

    static String comments(Scenario scenario, Plan plan) throws IOException {
        Set<Path> files = new TreeSet<>();
        scenario.swarm().ifPresent(swarm -> files.addAll(swarm.files()));
        for (var timed : plan.work())
            if (timed.work() instanceof Work.Ingest ingest && ingest.body() instanceof Work.InFile(Path file))
                files.add(file);
        StringBuilder comments = new StringBuilder();
        for (Path file : files) {
            String name = (file.startsWith(scenario.home()) ? scenario.home().relativize(file) : file).toString();
            // the rest of such a name would be no comment
            if (name.lines().count() == 1)
                comments.append("\n" + MARK + FileHash.of(file).hex() + " " + name);
        }
        return comments + "\n";
    }

    /** Of those in {@code text}, the files that are no longer as they were; as they are named there. */
    static List<String> changed(String text, Path home) throws IOException {
        List<String> changed = new ArrayList<>();
        for (String line : text.lines().filter(one -> one.startsWith(MARK)).toList()) {
            String[] hashAndName = line.substring(MARK.length()).split(" ", 2);
            Path file = home.resolve(hashAndName[hashAndName.length - 1]);
            if (!Files.isRegularFile(file) || !FileHash.of(file).hex().equals(hashAndName[0]))
                changed.add(hashAndName[hashAndName.length - 1]);
        }
        return changed;
    }
}
