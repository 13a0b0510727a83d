package dev.darm.cli.deployment;

import dev.darm.node.NodeContact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The nodes that still go by a token whose file was deleted or replaced while they ran. Each that starts later has another, so commands work at some nodes only. */
public final class StaleTokens {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private StaleTokens() {}

    /** A line for people; empty where all nodes that answer take the token of their file. */
    public static Optional<String> of(Deployment deployment) {
        List<NodeContact> stale = deployment.contacts().stream()
                .filter(StaleTokens::refusesItsToken)
                .toList();
        if (stale.isEmpty()) return Optional.empty();
        return Optional.of(
                "The token in %s is gone, or not that of %s: nothing can be fed there. After `./darm down %s` and this command all nodes have the same."
                        .formatted(
                                stale.getFirst().tokenFile(),
                                String.join(
                                        ", ",
                                        stale.stream().map(NodeContact::name).toList()),
                                deployment.folder()));
    }

    /** The request feeds nothing: a node looks at its token first, and then refuses its type. */
    private static boolean refusesItsToken(NodeContact node) {
        NodeApi api = new NodeApi(List.of(node.httpAddress()), new Contacts(List.of(node)).token());
        try {
            return api.call("POST", "/darm/ingest", "", "text/plain", PATIENCE).status() == 401;
        } catch (Failure silent) {
            return false;
        }
    }
}
