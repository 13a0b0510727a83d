package dev.darm.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.codec.Canonical;
import dev.darm.node.ExitCode;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;

/** The way of an approved change of the ledger itself into a block. */
final class Submission {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private Submission() {}

    /** Gives {@code change} to a node, at the {@code path} of its kind. */
    static void post(NodeApi api, String path, Canonical change) {
        ObjectNode body = NodeApi.JSON.createObjectNode();
        body.put("change", HexFormat.of().formatHex(change.bytes()));
        api.post(path, body, Duration.ofSeconds(30));
    }

    static Failure overtaken() {
        return new Failure(ExitCode.UNAVAILABLE, "another change came first, so this one has no effect; make it anew");
    }

    /**
     * Waits until a block has taken the change.
     *
     * @param decided asks the node; empty until the change is in a block
     * @throws Failure when none takes it within a minute
     */
    static <T> T await(Supplier<Optional<T>> decided) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            Optional<T> answer = decided.get();
            if (answer.isPresent()) return answer.get();
            Thread.sleep(300);
        }
        throw new Failure(
                ExitCode.UNAVAILABLE,
                "no block has taken the change within " + PATIENCE.toSeconds() + " s; it waits, see: ./darm status");
    }
}
