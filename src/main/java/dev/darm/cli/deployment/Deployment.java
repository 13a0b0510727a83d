package dev.darm.cli.deployment;

import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import dev.darm.node.NodeContact;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder with one file a node (every {@code *.conf} but {@code deployment.conf}, which the others include).
 *
 * @param folder absolute
 * @param nodes in the order of their file names
 */
public record Deployment(Path folder, List<NodeConfig> nodes) {

    /** The deployment that commands use when none is named. */
    public static final String DEFAULT = "cluster-configs/local";

    public static Deployment load(Path folder) {
        return new Deployment(
                resolve(folder),
                nodeFiles(folder).stream().map(NodeConfig::load).toList());
    }

    /** At least one. */
    static List<Path> nodeFiles(Path folder) {
        Path absolute = resolve(folder);
        if (!Files.isDirectory(absolute))
            throw new Failure(
                    ExitCode.NO_INPUT,
                    "no deployment folder " + absolute + "; expected a folder with one .conf file a node, such as "
                            + DEFAULT);
        List<Path> files = files(absolute);
        if (files.isEmpty())
            throw new Failure(ExitCode.NO_INPUT, absolute + " holds no node files; expected one .conf file a node");
        return files;
    }

    /** A relative folder starts where the user is, or else in DARM's own folder. */
    public static Path resolve(Path folder) {
        Path here = folder.toAbsolutePath().normalize();
        if (folder.isAbsolute() || Files.exists(here)) return here;
        Path home = home().resolve(folder);
        return Files.exists(home) ? home.normalize() : here;
    }

    /** DARM's own folder: where the launcher is. */
    public static Path home() {
        return Path.of(System.getProperty("darm.home", "")).toAbsolutePath().normalize();
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().endsWith(".conf"))
                    .filter(file -> !file.getFileName().toString().equals("deployment.conf"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder + ": " + Reason.of(e), e);
        }
    }

    /** Where logs and process ids are: beside the first node's data folder. */
    public Path runFolder() {
        Path data = nodes.get(0).dataFolder();
        return Objects.requireNonNullElse(data.getParent(), data).resolve("run");
    }

    public List<NodeProcess> processes() {
        return nodes.stream()
                .map(node -> new NodeProcess(
                        node.node().name(),
                        new Program.Node(node.file(), node.node().limits()),
                        runFolder()))
                .toList();
    }

    /** The sentence encoder that nodes of this folder ask on this machine; empty where none does. */
    public Optional<NodeProcess> encoder() {
        return nodes.stream()
                .map(node -> EncodingSettings.of(node.all().getConfig("darm")).sentences())
                .flatMap(Optional::stream)
                .map(sentences -> sentences.url())
                .filter(url -> List.of("127.0.0.1", "localhost").contains(url.getHost()) && url.getPort() > 0)
                .findFirst()
                .map(url -> new NodeProcess("encoder", new Program.SentenceEncoder(url.getPort()), runFolder()));
    }

    /** @throws Failure where a node has the port of the {@link #encoder}, so that only one of the two could start */
    public void requireEncoderPort() {
        if (!(encoder().map(NodeProcess::program).orElse(null) instanceof Program.SentenceEncoder(int port))) return;
        for (NodeConfig node : nodes)
            if (node.network().listensOnLoopback(port))
                throw new Failure(
                        ExitCode.CONFIG,
                        "%s has port %d, which is that of the sentence encoder; give it another in darm.cluster.nodes, or the encoder another in darm.encoding.sentences.url (in %s)"
                                .formatted(node.node().name(), port, folder));
    }

    /** The nodes, and the sentence encoder beside them. */
    public List<NodeProcess> allProcesses() {
        return Stream.concat(processes().stream(), encoder().stream()).toList();
    }

    /** Nodes that were started from this folder and still run, though they were renamed or their file is gone. */
    public List<NodeProcess> strays() {
        List<String> known = processes().stream().map(NodeProcess::name).toList();
        return NodeProcess.startedFrom(folder, runFolder()).stream()
                .filter(node -> !known.contains(node.name()))
                .toList();
    }

    /** Where the nodes of this folder answer HTTP. */
    public List<String> addresses() {
        return new Contacts(contacts()).addresses();
    }

    /** The nodes' own token; empty while none of them has one on this machine. */
    public Optional<String> token() {
        return new Contacts(contacts()).token();
    }

    /** One for each of {@link #nodes}. */
    public List<NodeContact> contacts() {
        return nodes.stream().map(NodeConfig::contact).toList();
    }

    /** Whether a folder that is resolved already is the one that commands take where none is named. */
    public static boolean isUsual(Path resolved) {
        return resolved.equals(resolve(Path.of(DEFAULT)));
    }
}
