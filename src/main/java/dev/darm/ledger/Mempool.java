package dev.darm.ledger;

import dev.darm.codec.Hash;
import dev.darm.ledger.block.Payload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Payloads that wait for a block, in the order of arrival: each once, by its hash, bounded by number and bytes of content.
 * It also remembers the hashes of the payloads last committed, so that a payload that is gossiped late is not committed
 * again; that memory is bounded too and only spares work: what a second copy means is for the payload's owner.
 */
public final class Mempool {

    /**
     * Bounds.
     *
     * @param payloads that wait at one time, 1 or more
     * @param bytes of their content, 1 or more
     * @param remembered hashes of committed payloads, 0 or more
     */
    public record Limits(int payloads, long bytes, int remembered) {}

    /** The result of adding a payload. */
    public enum Added {
        WAITS,
        /** It waits or stands in a block already. */
        KNOWN,
        /** Too much waits. */
        FULL
    }

    /** The part of what waits that one other node told of. */
    private static final class Share {
        int payloads;
        long bytes;
    }

    /** In the place of a node's name: the payload was submitted here. */
    static final String OWN = "";

    private final Limits limits;
    private final Map<String, Share> shares = new HashMap<>();
    private final Map<Hash, Share> charged = new HashMap<>();
    private final LinkedHashMap<Hash, Payload> waiting = new LinkedHashMap<>();
    private final Map<Hash, Boolean> committed;
    private long bytes;

    public Mempool(Limits limits) {
        this.limits = limits;
        this.committed = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Hash, Boolean> eldest) {
                return size() > limits.remembered();
            }
        };
    }

    /** Adds a payload of this node's own. */
    public Added add(Payload payload) {
        return add(payload, OWN);
    }

    /** Adds a payload that the node {@code from} told of. No other node gets more room than it leaves, so none can keep out the rest. */
    Added add(Payload payload, String from) {
        Hash hash = payload.hash();
        // who submits it here is promised that this node keeps at it, though another has told of it first
        if (from.equals(OWN)) release(hash, payload.size());
        if (knows(hash)) return Added.KNOWN;
        if (waiting.size() >= limits.payloads() || bytes + payload.size() > limits.bytes()) return Added.FULL;
        if (!from.equals(OWN)) {
            Share share = shares.computeIfAbsent(from, any -> new Share());
            if (share.payloads >= limits.payloads() - waiting.size() || share.bytes >= limits.bytes() - bytes)
                return Added.FULL;
            share.payloads++;
            share.bytes += payload.size();
            charged.put(hash, share);
        }
        waiting.put(hash, payload);
        bytes += payload.size();
        return Added.WAITS;
    }

    /** The refusal of a payload that comes when too much waits. */
    String full() {
        return "too much waits for a block already: " + waiting.size() + " payloads of " + bytes + " bytes";
    }

    /** The first payloads, at most {@code maxPayloads} of together at most {@code maxBytes} of content. They stay. */
    public List<Payload> first(int maxPayloads, long maxBytes) {
        return first(maxPayloads, maxBytes, _ -> true);
    }

    /** The same of those that were submitted here. */
    List<Payload> firstOwn(int maxPayloads, long maxBytes) {
        return first(maxPayloads, maxBytes, this::isOwn);
    }

    private List<Payload> first(int maxPayloads, long maxBytes, Predicate<Hash> wanted) {
        List<Payload> chosen = new ArrayList<>();
        long size = 0;
        for (Map.Entry<Hash, Payload> one : waiting.entrySet()) {
            if (!wanted.test(one.getKey())) continue;
            Payload payload = one.getValue();
            if (chosen.size() == maxPayloads || size + payload.size() > maxBytes) break;
            chosen.add(payload);
            size += payload.size();
        }
        return chosen;
    }

    /** Drops what stands in a block now, whether it waited or not. */
    public void committed(List<Payload> payloads) {
        for (Payload payload : payloads) {
            Hash hash = payload.hash();
            remove(hash);
            committed.put(hash, true);
        }
    }

    /** Drops what waits and must not stand in a block any more. */
    public void drop(Predicate<Payload> which) {
        for (Payload payload : List.copyOf(waiting.values())) if (which.test(payload)) remove(payload.hash());
    }

    private void remove(Hash hash) {
        Payload waited = waiting.remove(hash);
        if (waited == null) return;
        bytes -= waited.size();
        release(hash, waited.size());
    }

    /** It counts no longer among what another node has told of. */
    private void release(Hash hash, long size) {
        Share share = charged.remove(hash);
        if (share == null) return;
        share.payloads--;
        share.bytes -= size;
    }

    /** Whether the waiting payload of this hash was submitted here. */
    boolean isOwn(Hash hash) {
        return !charged.containsKey(hash);
    }

    /** Whether a payload of this hash waits. */
    public boolean waits(Hash hash) {
        return waiting.containsKey(hash);
    }

    /** Whether a payload of this hash waits, or stands in one of the blocks that are remembered. */
    public boolean knows(Hash hash) {
        return waiting.containsKey(hash) || committed.containsKey(hash);
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    public int size() {
        return waiting.size();
    }

    /** Bytes of content that wait. */
    public long bytes() {
        return bytes;
    }
}
