package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.node.NodeContact;
import dev.darm.node.keys.KeyFolder;
import dev.darm.node.keys.UnusableKey;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Nodes that run well and yet have no vote, since their signing key is not that of their seat: its file was lost, and another one made. */
final class LostVotes {

    private LostVotes() {}

    /** A sentence for each, with what to do, as far as this machine can read the keys. */
    static List<String> of(List<NodeContact> nodes, JsonNode status) {
        List<String> lost = new ArrayList<>();
        for (NodeContact node : nodes) {
            String name = node.name();
            if (!Files.isReadable(node.validatorFile())) continue;
            for (JsonNode seat : status.path("validators"))
                if (seat.path("name").asText().equals(name)
                        && !seat.path("key").asText().equals(key(node)))
                    lost.add(
                            "%s has no vote: %s is not the key of its seat. Run ./darm validators join %1$s, or put the old file back if the node still has its data folder"
                                    .formatted(name, node.validatorFile()));
        }
        return lost;
    }

    private static String key(NodeContact node) {
        try {
            return KeyFolder.validatorKey(node.keysFolder(), node.name())
                    .publicKey()
                    .hex();
        } catch (UnusableKey e) {
            // the node itself says so when it starts
            return "";
        }
    }
}
