package dev.darm.scenario.run;

import dev.darm.gateway.port.Refusal;
import dev.darm.node.swarm.SavedSwarm;
import dev.darm.node.swarm.SwarmDoor;
import dev.darm.scenario.SwarmOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Brings a saved swarm to a simulated node as {@code ./darm swarm import} does to a real one, piece by piece. A piece that a fault meets is sent again. */
final class SwarmImport implements AutoCloseable {

    /** Longer than a door waits for its host, so that only a node that is gone takes so long. */
    private static final long PATIENCE = 50_000_000_000L;

    private static final int BAD_INPUT = 400;

    private final SwarmOrigin.Saved saved;
    private final Map<String, String> settings;
    private final SwarmLine line;
    private final SimulatedNode node;
    private final Consumer<String> failed;
    private SavedSwarm.@Nullable Pieces pieces;

    /** The one that is due; empty behind the last. */
    private Optional<SavedSwarm.Piece> piece = Optional.empty();

    /** The moment until which the reply to a request is waited for. */
    private long awaited;

    /**
     * @param settings keys of {@code darm.swarm.start} that are to differ from the saved ones
     * @param failed is told why the nodes will never take it
     */
    SwarmImport(
            SwarmOrigin.Saved saved,
            Map<String, String> settings,
            SwarmLine line,
            SimulatedNode node,
            Consumer<String> failed) {
        this.saved = saved;
        this.settings = new TreeMap<>(settings);
        this.line = line;
        this.node = node;
        this.failed = failed;
        if (saved.ancestor().isEmpty()) this.settings.put("agents", String.valueOf(saved.agents()));
    }

    /** To be called while the node has no swarm. */
    void begin() {
        if (line.engine().now() < awaited) return;
        try {
            close();
            pieces = saved.swarm().pieces();
            piece = pieces.next();
            String charter = saved.swarm().charter();
            request(door -> door.restore(charter, saved.ancestor(), settings), () -> {});
        } catch (IOException e) {
            failed.accept(String.valueOf(e.getMessage()));
        }
    }

    /** To be called while the node waits for pieces. */
    void goOn() {
        if (line.engine().now() < awaited) return;
        // the memories stand before the agents
        piece.filter(due -> saved.ancestor().isEmpty() || due.agents() == 0)
                .ifPresentOrElse(
                        due -> request(door -> door.add(due.sealed(), due.first()), this::next),
                        () -> request(SwarmDoor::filled, () -> {}));
    }

    private void next() {
        try {
            if (pieces != null) piece = pieces.next();
            goOn();
        } catch (IOException e) {
            failed.accept(String.valueOf(e.getMessage()));
        }
    }

    private void request(Function<SwarmDoor, CompletionStage<?>> request, Runnable done) {
        long until = line.engine().now() + PATIENCE;
        awaited = until;
        line.call(node, request, (reply, failure) -> {
            if (awaited != until) return;
            awaited = 0;
            if (failure == null) done.run();
            else if (failure instanceof Refusal refusal && refusal.status() == BAD_INPUT)
                failed.accept("%s: %s; expected %s"
                        .formatted(saved.swarm().file().getFileName(), refusal.getMessage(), refusal.expected()));
        });
    }

    @Override
    public void close() {
        try {
            if (pieces != null) pieces.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
