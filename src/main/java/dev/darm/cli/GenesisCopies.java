package dev.darm.cli;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.ledger.block.BadGenesis;
import dev.darm.ledger.block.GenesisFile;
import dev.darm.ledger.chain.Chain;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/** The copies of the genesis beside the chains of a deployment. A chain is of no use without its genesis, and one that is made anew is another. */
final class GenesisCopies {

    private static final String NAME = "genesis.copy.json";

    private GenesisCopies() {}

    /** Gives a copy to each node that has a chain here. They must be ready, which they are only with the genesis of that chain; one that read it before it changed gets none. */
    static void keep(Deployment deployment) {
        for (int at = 0; at < deployment.nodes().size(); at++) {
            NodeConfig node = deployment.nodes().get(at);
            if (!hasAChain(node) || deployment.processes().get(at).startedBefore(node.genesisFile())) continue;
            Path copy = node.dataFolder().resolve(NAME);
            try {
                if (Files.notExists(copy) || Files.mismatch(node.genesisFile(), copy) >= 0)
                    Files.copy(node.genesisFile(), copy, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException untold) {
                // the next start tries again, and a disk that is full is told of
            }
        }
    }

    /**
     * Puts a missing genesis back, and says so; empty where no node has a chain.
     *
     * @throws Failure where one has, and none has a copy
     */
    static Optional<String> putBack(Deployment deployment) {
        List<NodeConfig> withChains =
                deployment.nodes().stream().filter(GenesisCopies::hasAChain).toList();
        if (withChains.isEmpty()) return Optional.empty();
        Path file = deployment.nodes().getFirst().genesisFile();
        Path copy = withChains.stream()
                .map(node -> node.dataFolder().resolve(NAME))
                .filter(GenesisCopies::isWhole)
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ExitCode.NO_INPUT,
                        ("the genesis %s is missing, and a new one would not be that of the chain in %s. Put it back: other machines of the deployment have it,"
                                        + " as has a folder of `./darm chain backup`, and a node that runs gives it at /darm/chain/genesis."
                                        + " Or lose all memory, and start anew: ./darm down %s --wipe")
                                .formatted(file, withChains.getFirst().dataFolder(), deployment.folder())));
        try {
            Files.copy(copy, file);
            return Optional.of("The genesis %s was missing, and is put back from %s.".formatted(file, copy));
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_PERMISSION, "cannot write " + file + ": " + Reason.of(e));
        }
    }

    private static boolean hasAChain(NodeConfig node) {
        return Files.isDirectory(node.dataFolder().resolve(Chain.FOLDER));
    }

    private static boolean isWhole(Path copy) {
        try {
            GenesisFile.read(copy.toString(), Files.readString(copy));
            return true;
        } catch (IOException | BadGenesis e) {
            return false;
        }
    }
}
