package dev.darm.cli;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A file to feed, or the standard input.
 *
 * @param uri what its document is known by
 * @param named whether the user named it, and not a folder that holds it
 */
record FedInput(Path path, String uri, boolean named) {

    private static final Path DASH = Path.of("-");

    /** The standard input, a document of its own each time: two notes are not two versions of one. */
    static FedInput standard(Instant now) {
        return new FedInput(DASH, "stdin/" + now.truncatedTo(ChronoUnit.MILLIS), true);
    }

    /** A document is known by its path below DARM's folder, or else by its whole path. */
    static FedInput of(Path file, boolean named) {
        Path absolute = file.toAbsolutePath().normalize();
        Path home = Deployment.home();
        return new FedInput(
                absolute, (absolute.startsWith(home) ? home.relativize(absolute) : absolute).toString(), named);
    }

    /** The files of the folder {@code path}; those of its folders that cannot be read are named on {@code err}. */
    static FolderFiles below(Path path, PrintWriter err) {
        if (!Files.isDirectory(path))
            throw new Failure(
                    ExitCode.NO_INPUT,
                    Files.exists(path)
                            ? path + " is neither a file nor a folder; '-' reads the standard input"
                            : "no file or folder " + path.toAbsolutePath());
        FolderFiles there = FolderFiles.below(path);
        there.passedOver().forEach((folder, why) -> err.println("darm: " + folder + " is left out: " + why + "."));
        return there;
    }

    /** The name by which the nodes know {@code source}: itself, unless no document has it and it is a path that was fed from here. */
    static String source(String source, NodeApi api) {
        return fedAs(source).filter(any -> isUnknown(source, api)).orElse(source);
    }

    /** Whether no document is {@code source} or lies in it. */
    static boolean isUnknown(String source, NodeApi api) {
        String below = "/darm/documents?limit=1&below=" + URLEncoder.encode(source, StandardCharsets.UTF_8);
        return api.get(below, Duration.ofSeconds(30)).path("documents").isEmpty();
    }

    /** The name that the path {@code source} gets when it is fed; empty where that is the same, or it is no path here. */
    static Optional<String> fedAs(String source) {
        if (source.isEmpty() || source.indexOf(':') >= 0 || !Files.exists(Path.of(source))) return Optional.empty();
        return Optional.of(of(Path.of(source), true).uri())
                .filter(fed -> !fed.isEmpty() && !Path.of(fed).equals(Path.of(source)));
    }

    boolean standard() {
        return path.equals(DASH);
    }
}
