package dev.darm.ledger;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The part of a ledger that reads blocks for other nodes. A request names its sender, and the name is open to all until its node
 * has shown its pass ({@link dev.darm.actor.Introductions}); so what one name and all together are served between two ticks is
 * bounded, and only nodes in reach are. What is too much waits for the next tick, one request a name.
 */
final class Serving {

    /** Answers to one name between two ticks. */
    static final int PER_PEER = 32;

    /** Answers to all together between two ticks. */
    static final int TOTAL = 96;

    private final LongSupplier height;
    private final BiConsumer<String, Said.BlocksFrom> send;
    private final TreeMap<String, Integer> served = new TreeMap<>();
    private final TreeMap<String, Said.BlocksFrom> waiting = new TreeMap<>();

    /** The bytes that each peer takes in the answer to its next request. */
    private final TreeMap<String, Integer> sizes = new TreeMap<>();

    private SortedSet<String> connected = Collections.emptySortedSet();
    private int total;

    /** @param height how far the own chain reaches */
    Serving(LongSupplier height, BiConsumer<String, Said.BlocksFrom> send) {
        this.height = height;
        this.send = send;
    }

    void connected(SortedSet<String> peers) {
        connected = peers;
        sizes.keySet().retainAll(peers);
    }

    /** See {@link PeerMessage.Takes}. */
    void takes(String peer, int bytes) {
        if (connected.contains(peer)) sizes.put(peer, Math.clamp(bytes, CatchUp.LEAST_BYTES, CatchUp.MOST_BYTES));
    }

    /** {@code peer} asks for the blocks from {@code first} on. */
    void asked(String peer, long first) {
        serve(peer, new Said.BlocksFrom(first, Objects.requireNonNullElse(sizes.remove(peer), CatchUp.MOST_BYTES)));
    }

    /** Sends a few of them unasked; it will ask for the rest, at its own pace. */
    void offer(String peer, long first) {
        serve(peer, new Said.BlocksFrom(first, CatchUp.LEAST_BYTES));
    }

    private void serve(String peer, Said.BlocksFrom blocks) {
        if (blocks.first() < 1 || blocks.first() > height.getAsLong() || !connected.contains(peer)) return;
        if (total >= TOTAL || served.getOrDefault(peer, 0) >= PER_PEER) {
            waiting.put(peer, blocks);
            return;
        }
        total++;
        served.merge(peer, 1, Integer::sum);
        send.accept(peer, blocks);
    }

    /** Another interval begins; what waited for it is served. */
    void tick() {
        TreeMap<String, Said.BlocksFrom> due = new TreeMap<>(waiting);
        waiting.clear();
        served.clear();
        total = 0;
        due.forEach(this::serve);
    }
}
