package dev.darm.cli.deployment;

import dev.darm.node.ExitCode;
import dev.darm.node.NodeAddress;
import dev.darm.node.NodeContact;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link Deployment} that a command needs to talk to its nodes.
 *
 * @param nodes at least one, in the order of their file names
 */
record Contacts(List<NodeContact> nodes) {

    static Contacts load(Path folder) {
        return new Contacts(
                Deployment.nodeFiles(folder).stream().map(NodeContact::load).toList());
    }

    List<String> addresses() {
        return nodes.stream().map(NodeContact::httpAddress).toList();
    }

    /** All nodes of the cluster, also those that have no file in the folder. */
    List<NodeAddress> listed() {
        return nodes.getFirst().cluster().nodes();
    }

    Optional<String> token() {
        for (NodeContact node : nodes) {
            try {
                if (Files.isReadable(node.tokenFile()))
                    return Optional.of(Files.readString(node.tokenFile()).strip());
            } catch (IOException e) {
                throw new Failure(
                        ExitCode.NO_PERMISSION, "cannot read the token in " + node.tokenFile() + ": " + Reason.of(e));
            }
        }
        return Optional.empty();
    }
}
