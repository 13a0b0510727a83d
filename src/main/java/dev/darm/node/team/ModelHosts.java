package dev.darm.node.team;

import com.typesafe.config.Config;
import dev.darm.model.ModelEntry;
import dev.darm.settings.ShippedProfile;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The machines of the fleet as hosts of models (DARM-ANN 3.0 §11.1), as far as {@code darm.cluster.nodes} names their devices.
 *
 * @param nodes the entries of that list
 */
record ModelHosts(List<? extends Config> nodes) {

    /** At four bits a weight, with room for a short context. Chosen. */
    private static final double MIB_A_BILLION = 640;

    /** For the system and the node, which leaves a Raspberry Pi 3 nothing. Chosen. */
    private static final double MIB_OF_NODE = 1_024;

    static ModelHosts of(Config darm) {
        return new ModelHosts(darm.getConfigList("cluster.nodes"));
    }

    /** Why the machine at the address of {@code model} can hardly carry it; empty where it can, is of no known kind, or has only a part of it. */
    Optional<String> warning(ModelEntry model) {
        if (model.node().contains(",")) return Optional.empty();
        return nodes.stream()
                .filter(node -> node.hasPath("device")
                        && node.getString("host").equalsIgnoreCase(model.url().getHost()))
                .findFirst()
                .flatMap(node -> warning(model, node.getString("name"), node.getString("device")));
    }

    private static Optional<String> warning(ModelEntry model, String node, String device) {
        return ShippedProfile.read("devices", device)
                .map(profile -> (profile.getDouble("memory-mib.value") - MIB_OF_NODE) / MIB_A_BILLION)
                .filter(most -> model.billions() > most)
                .map(most ->
                        "its server is on the machine of %s, and beside its node the usual %s has the memory for %s"
                                .formatted(
                                        node,
                                        device,
                                        most > 0
                                                ? String.format(Locale.ROOT, "about %.0f billion parameters", most)
                                                : "no model"));
    }
}
