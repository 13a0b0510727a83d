package dev.darm.cli.deployment;

import dev.darm.node.ExitCode;
import dev.darm.node.NodeAddress;
import dev.darm.node.NodeContact;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which deployment a command talks to, and with which token: options that several commands share. */
public final class Target {

    @Option(
            names = {"-d", "--deployment"},
            paramLabel = "FOLDER",
            defaultValue = Deployment.DEFAULT,
            description = "The deployment's folder; gives the addresses and the token (default: ${DEFAULT-VALUE}).")
    public Path folder = Path.of(Deployment.DEFAULT);

    @Option(
            names = {"-n", "--node"},
            paramLabel = "HOST:PORT",
            split = ",",
            description = "HTTP addresses of nodes instead of the deployment's; several fail over.")
    @Nullable
    List<String> nodes;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "The token for changing requests (default: $DARM_TOKEN, or the one in the data folder).")
    @Nullable
    String token;

    private @Nullable Deployment loaded;
    private @Nullable Contacts contacts;

    private Contacts contacts() {
        if (contacts == null) contacts = Contacts.load(folder);
        return contacts;
    }

    /** The folder as it follows {@code ./darm up} in a hint, with a space before it; empty for the usual one. */
    public String asArgument() {
        return Deployment.isUsual(Deployment.resolve(folder)) ? "" : " " + folder;
    }

    /** The same as an option. */
    public String asOption() {
        return asArgument().isEmpty() ? "" : " -d" + asArgument();
    }

    public List<NodeContact> nodesOfTheFolder() {
        return contacts().nodes();
    }

    /** All that the node files say, which takes longer to read than most commands do. */
    public Deployment deployment() {
        if (loaded == null) loaded = Deployment.load(folder);
        return loaded;
    }

    public List<String> addresses() {
        List<String> named = nodes;
        return named != null && !named.isEmpty() ? named : contacts().addresses();
    }

    /** The error when none of {@link #addresses} answers. */
    public Failure silence() {
        return new Failure(
                ExitCode.UNAVAILABLE,
                "no node answers at " + String.join(", ", addresses()) + "; is the deployment up (`./darm up`)?");
    }

    /** The HTTP address of the node {@code name}, which the deployment lists; the first of the named addresses where there are some. */
    public String address(String name) {
        if (nodes != null && !nodes.isEmpty()) return nodes.getFirst();
        List<NodeAddress> listed = contacts().listed();
        return listed.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .map(NodeAddress::httpAddress)
                .orElseThrow(() -> new Failure(
                        ExitCode.USAGE,
                        "there is no node '%s' in %s; expected one of %s"
                                .formatted(
                                        name,
                                        Deployment.resolve(folder),
                                        String.join(
                                                ", ",
                                                listed.stream()
                                                        .map(NodeAddress::name)
                                                        .toList()))));
    }

    /** The node of the deployment at {@code address}, as a process of this machine. */
    public Optional<NodeProcess> process(String address) {
        return isOfTheFolder(address)
                ? Optional.of(deployment().processes().get(addresses().indexOf(address)))
                : Optional.empty();
    }

    /** Whether it has a {@link #process}; told without reading all of the node files. */
    public boolean isOfTheFolder(String address) {
        return (nodes == null || nodes.isEmpty()) && addresses().contains(address);
    }

    public NodeApi api() {
        return new NodeApi(
                addresses(), token(), new HangingNodes(StateFolder.path().resolve("hanging")));
    }

    /** The node at {@code address} alone; the token is for those of {@link #addresses} and is not shown to another. */
    public NodeApi api(String address) {
        boolean named = addresses().stream().map(NodeApi::withScheme).anyMatch(NodeApi.withScheme(address)::equals);
        return new NodeApi(List.of(address), named ? token() : Optional.empty());
    }

    /** The token that requests bear: the one that was named, or the nodes' own; empty when there is none. */
    public Optional<String> token() {
        if (token != null) return Optional.of(token);
        String fromEnvironment = System.getenv("DARM_TOKEN");
        if (fromEnvironment != null && !fromEnvironment.isBlank()) return Optional.of(fromEnvironment.strip());
        if (nodes != null && !Files.isDirectory(Deployment.resolve(folder))) return Optional.empty();
        return contacts().token();
    }

    /** The {@link #token} of now, where it is another than {@code known}; empty also while its file is being written, or cannot be read. */
    public Optional<String> tokenOtherThan(Optional<String> known) {
        try {
            return token().filter(now -> !now.isEmpty() && !known.equals(Optional.of(now)));
        } catch (Failure e) {
            return Optional.empty();
        }
    }

    /** The node that gave the answer {@code id}, which begins with its name: no other remembers it. With {@code --node}, or for another id, as {@link #api()}. */
    public NodeApi authorOf(String id) {
        if (nodes != null && !nodes.isEmpty()) return api();
        return contacts().listed().stream()
                .filter(node -> id.matches(Pattern.quote(node.name()) + "-a\\d+-[0-9a-z]+"))
                .findFirst()
                .map(node -> api(node.httpAddress()))
                .orElseGet(this::api);
    }
}
