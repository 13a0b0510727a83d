package dev.darm.cli.sim;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.codec.Hash;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes a Maven project with simulated tests of actors that have nothing to do with DARM. */
@Command(
        name = "tests",
        mixinStandardHelpOptions = true,
        description = {
            "Writes a Maven project that tests an Akka application in the simulator, to put your own actors into. The simulator's jar lies in it,"
                    + " so it can be copied to anywhere. Replaces no file.",
            "docs/testing-your-actors.md tells what such tests can do."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm sim tests ../my-tests",
            "  ./darm sim tests --pekko ../my-tests",
            "  ./darm sim tests --parts ../my-parts",
            "  cd ../my-tests && mvn test"
        })
final class SimTestsCommand implements Callable<Integer> {

    private static final String SNAPSHOT = "0.1.0-SNAPSHOT";
    private static final int DIGITS = 12;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "FOLDER", description = "The folder to write, which is new or empty.")
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Option(names = "--pekko", description = "For Apache Pekko 1.x, not for Akka 2.8.")
    boolean pekko;

    @Option(
            names = "--parts",
            description =
                    "An example for each part of Akka: singleton, sharding, receptionist, routers, Distributed Data,"
                            + " event sourcing, streams, publish and subscribe, cluster client, classic actors.")
    boolean parts;

    @Override
    public Integer call() {
        Path home = Deployment.home();
        String artefact = pekko ? "darm-sim-pekko" : "darm-sim";
        Path jar = home.resolve("target").resolve(artefact + ".jar");
        if (!Files.exists(jar)) throw new Failure(ExitCode.UNAVAILABLE, jar + " is not there; ./darm prepare makes it");
        try {
            if (Files.exists(folder) && !isEmpty(folder))
                throw new Failure(ExitCode.USAGE, folder + " is not empty; expected a new folder");
            // Maven keeps a jar that it has once seen, so another build needs another version
            String version = SNAPSHOT.replace(
                    "SNAPSHOT", Hash.of(Files.readAllBytes(jar)).hex().substring(0, DIGITS));
            copy(home.resolve("examples").resolve(parts ? "ten-mistakes" : "three-mistakes"), folder, version);
            Path lib = folder.resolve("lib/dev/darm").resolve(artefact).resolve(version);
            Files.createDirectories(lib);
            Files.copy(jar, lib.resolve(artefact + "-" + version + ".jar"));
            Path pom = home.resolve("target/simulator").resolve(pekko ? "pom-pekko.xml" : "pom.xml");
            Files.writeString(
                    lib.resolve(artefact + "-" + version + ".pom"),
                    Files.readString(pom).replace(SNAPSHOT, version));
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot write " + folder + ": " + Reason.of(e));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("Wrote " + folder + "; its README.md says what the tests find.");
        out.println("Run them: cd " + folder + " && mvn test");
        out.flush();
        return ExitCode.OK.code();
    }

    private static String forPekko(Path file, String text) {
        if (file.endsWith("pom.xml")) return PekkoNames.ofPom(text);
        return file.endsWith("README.md") ? text.replace("in Akka", "in Apache Pekko") : PekkoNames.of(text);
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) return false;
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private void copy(Path from, Path to, String version) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !from.relativize(file).startsWith("target"))
                    .toList();
        }
        for (Path file : files) {
            Path copy = to.resolve(from.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            String text = Files.readString(file).replace(SNAPSHOT, version);
            Files.writeString(copy, pekko ? forPekko(file, text) : text);
        }
    }
}
