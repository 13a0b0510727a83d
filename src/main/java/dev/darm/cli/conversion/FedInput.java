package dev.darm.cli.conversion;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.memory.claim.AgentSource;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file to feed, or the standard input.
 *
 * @param uri what its document is known by
 * @param named whether the user named it, and not a folder that holds it
 */
public record FedInput(Path path, String uri, boolean named) {

    private static final Path DASH = Path.of("-");

    /** A name in a Maildir begins with the second of delivery. Where it cannot have a colon before its flags, another sign stands for that. */
    private static final Pattern MAIL = Pattern.compile("(\\d{9,}[._][^:;!]+)(?:[:;!]2,[A-Za-z]*)?");

    /** The standard input, a document of its own each time: two notes are not two versions of one. */
    public static FedInput standard(Instant now) {
        return new FedInput(DASH, "stdin/" + now.truncatedTo(ChronoUnit.MILLIS), true);
    }

    /** A document is known by its path below DARM's folder, or else by its whole path. */
    public static FedInput of(Path file, boolean named) {
        Path absolute = file.toAbsolutePath().normalize();
        Path home = Deployment.home();
        Path name = lastingName(absolute);
        return new FedInput(absolute, (name.startsWith(home) ? home.relativize(name) : name).toString(), named);
    }

    /** The path itself, but for a mail of a Maildir: that leaves {@code new} for {@code cur} when it is seen, and gets flags when it is read or answered. */
    public static Path lastingName(Path file) {
        Path folder = file.getParent();
        if (folder == null || !folder.endsWith("new") && !folder.endsWith("cur")) return file;
        Matcher mail = MAIL.matcher(String.valueOf(file.getFileName()));
        return mail.matches() && FolderFiles.isMaildir(folder.resolveSibling(""))
                ? folder.resolveSibling(mail.group(1))
                : file;
    }

    /** The files of the folder {@code path}; those of its folders that cannot be read are named on {@code err}. */
    public static FolderFiles below(Path path, PrintWriter err) {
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

    /** The file {@code path}, or the files {@linkplain #below below} it. */
    public static List<FedInput> allAt(Path path, PrintWriter err) {
        if (Files.isRegularFile(path)) return List.of(of(path, true));
        return below(path, err).files().keySet().stream()
                .map(file -> of(file, false))
                .toList();
    }

    /** The name by which the nodes know {@code source}: itself, unless no document has it and it is a path that was fed from here. */
    public static String source(String source, NodeApi api) {
        return fedAs(source).filter(any -> isUnknown(source, api)).orElse(source);
    }

    /** Whether no document is {@code source} or lies in it. */
    public static boolean isUnknown(String source, NodeApi api) {
        String below = "/darm/documents?limit=1&below=" + URLEncoder.encode(source, StandardCharsets.UTF_8);
        return api.get(below, Duration.ofSeconds(30)).path("documents").isEmpty();
    }

    /** The name that the path {@code source} gets when it is fed; empty where that is the same, or it is no path here. */
    public static Optional<String> fedAs(String source) {
        if (source.isEmpty() || source.startsWith(AgentSource.SCHEME) || !Files.exists(Path.of(source)))
            return Optional.empty();
        return Optional.of(of(Path.of(source), true).uri())
                .filter(fed -> !fed.isEmpty() && !Path.of(fed).equals(Path.of(source)));
    }

    public boolean standard() {
        return path.equals(DASH);
    }
}
