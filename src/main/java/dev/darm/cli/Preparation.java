package dev.darm.cli;

import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.gateway.port.Plural;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.GenesisFile;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.block.ValidatorSet.Member;
import dev.darm.node.ExitCode;
import dev.darm.node.GenesisRules;
import dev.darm.node.NodeAddress;
import dev.darm.node.NodeConfig;
import dev.darm.node.NodeSettings.Role;
import dev.darm.node.files.Reason;
import dev.darm.node.keys.KeyFolder;
import dev.darm.node.keys.NodeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** The preparation of a deployment before its first start: keys for each node and the genesis that enrols the heads. */
final class Preparation {

    private Preparation() {}

    /** Makes what is missing and tells what it made, a line each; touches nothing that is there. */
    static List<String> of(Deployment deployment) {
        List<String> told = new ArrayList<>(keys(deployment));
        if (!Files.exists(deployment.nodes().get(0).genesisFile())) told.add(genesis(deployment));
        return told;
    }

    /** Makes the keys that are missing. */
    static List<String> keys(Deployment deployment) {
        List<NodeIdentity> nodes = new ArrayList<>();
        for (NodeConfig node : deployment.nodes()) {
            NodeAddress address = node.cluster().node(node.node().name());
            nodes.add(new NodeIdentity(address.name(), List.of(address.host())));
        }
        Path folder = deployment.nodes().get(0).keysFolder();
        try {
            KeyFolder.Report report = KeyFolder.createMissing(folder, nodes, new SecureRandom(), Instant.now());
            List<String> told = new ArrayList<>();
            if (!report.created().isEmpty())
                told.add("Made " + report.created().size() + " key files in " + folder + ".");
            return told;
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_PERMISSION, "cannot make keys in " + folder + ": " + Reason.of(e));
        }
    }

    /** Writes the genesis, or puts back that of the chain which nodes have; refuses to replace one. */
    static String genesis(Deployment deployment) {
        Path file = deployment.nodes().get(0).genesisFile();
        if (Files.exists(file))
            throw new Failure(
                    ExitCode.USAGE,
                    file + " exists; a chain keeps its genesis (delete the data folders to start anew)");
        return GenesisCopies.putBack(deployment).orElseGet(() -> newGenesis(deployment));
    }

    private static String newGenesis(Deployment deployment) {
        NodeConfig first = deployment.nodes().get(0);
        Path file = first.genesisFile();
        RuleSections rules = rules(deployment);
        List<Member> members = new ArrayList<>();
        try {
            for (NodeConfig node : deployment.nodes()) {
                if (!node.node().has(Role.HEAD)) continue;
                String name = node.node().name();
                members.add(new Member(
                        name, KeyFolder.validatorKey(node.keysFolder(), name).publicKey(), 1));
            }
            if (members.isEmpty())
                throw new Failure(ExitCode.CONFIG, "no node of " + deployment.folder() + " has the role head");
            Genesis genesis = Genesis.of(
                    first.cluster().name(),
                    Instant.now().truncatedTo(ChronoUnit.MILLIS),
                    new ValidatorSet(members),
                    rules);
            Files.writeString(file, GenesisFile.write(genesis));
            return "Wrote the genesis %s: chain '%s', %s, hash %s."
                    .formatted(
                            file,
                            genesis.chainId(),
                            Plural.of(members.size(), "validator"),
                            genesis.hash().brief());
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_PERMISSION, "cannot write " + file + ": " + Reason.of(e));
        }
    }

    /** The rules of the chain that the node files ask for, all alike. */
    private static RuleSections rules(Deployment deployment) {
        NodeConfig first = deployment.nodes().get(0);
        for (NodeConfig node : deployment.nodes())
            GenesisRules.differences(first, node).forEach((key, values) -> {
                throw new Failure(
                        ExitCode.CONFIG,
                        "%s is a rule of the chain and must be equal on all nodes; found %s".formatted(key, values));
            });
        return GenesisRules.asked(first);
    }
}
