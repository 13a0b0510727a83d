package dev.darm.cli;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Target;
import dev.darm.node.NodeConfig;
import dev.darm.node.StartFailure;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Disks of a deployment that have no room left. A node cannot say so there: neither its log nor its supervisor's word can be written. */
final class FullDisks {

    /** A start writes less than this. */
    private static final long LEAST_BYTES = 4 << 20;

    private FullDisks() {}

    /** A sentence for each, with what to do. */
    static List<String> of(Deployment deployment) {
        return among(
                Stream.concat(
                                Stream.of(deployment.runFolder()),
                                deployment.nodes().stream().map(NodeConfig::dataFolder))
                        .toList(),
                LEAST_BYTES);
    }

    /** The same for the nodes that a command has asked in vain; none where it was given their addresses, or their files cannot be read. */
    static List<String> of(Target target) {
        try {
            return target.isOfTheFolder(target.addresses().getFirst()) ? of(target.deployment()) : List.of();
        } catch (Failure | StartFailure unread) {
            // the command has said what kept it from its work; this would only have been a reason for that
            return List.of();
        }
    }

    /** The same for the disks of {@code folders}, which need not be there yet, with less than {@code leastBytes} free. */
    static List<String> among(List<Path> folders, long leastBytes) {
        Set<FileStore> seen = new HashSet<>();
        List<String> full = new ArrayList<>();
        for (Path folder : folders) {
            Path there = folder.toAbsolutePath();
            while (there.getParent() != null && !Files.exists(there)) there = there.getParent();
            try {
                FileStore disk = Files.getFileStore(there);
                // some file systems of the network tell no sizes at all
                if (seen.add(disk) && disk.getTotalSpace() > 0 && disk.getUsableSpace() < leastBytes)
                    full.add(
                            "The disk of %s is full (%,d kB free), and a node that cannot write stops: make room there."
                                    .formatted(folder, disk.getUsableSpace() / 1_000));
            } catch (IOException untold) {
                // a node that cannot use the folder says why
            }
        }
        return full;
    }
}
