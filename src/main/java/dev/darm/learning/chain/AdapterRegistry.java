package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.Payload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The adapters that a chain has agreed on, and which of them each base is deployed with. The same on every node at one height. For one thread at a time. */
public final class AdapterRegistry implements Canonical {

    private static final int KIND = 0xC1;
    private static final int VERSION = 1;

    /** A record that took effect, with the height of its block. */
    public record Decided(long height, AdapterRecord record) implements Canonical {

        public Motion motion() {
            return record.motion();
        }

        @Override
        public void write(ByteWriter to) {
            record.write(to.i64(height));
        }
    }

    private final List<Decided> history = new ArrayList<>();
    private final Map<Hash, Decided> adapters = new LinkedHashMap<>();
    private final SortedMap<Hash, Motion> latest = new TreeMap<>();
    /** By base: the adapter in use last, and before it those that a rollback leads to. */
    private final Map<Hash, List<Hash>> deployments = new HashMap<>();

    private long height;
    /** The height of the last block with a tombstone. */
    private long forgottenAt;

    /** Takes in the block after {@link #height}, and returns the records of it that took effect. */
    public List<Decided> apply(BlockContent block) {
        if (block.height() != height + 1)
            throw new IllegalArgumentException("expected block " + (height + 1) + ", found " + block.height());
        height++;
        if (block.payloads().stream().anyMatch(payload -> payload.kind() == Payload.TOMBSTONE)) forgottenAt = height;
        List<Decided> effective = new ArrayList<>();
        for (Payload payload : block.payloads()) {
            if (payload.kind() != Payload.ADAPTER) continue;
            Decided decided = new Decided(height, AdapterRecord.of(payload));
            if (apply(decided)) effective.add(decided);
        }
        return effective;
    }

    private boolean apply(Decided decided) {
        Motion motion = decided.motion();
        if (objection(motion).isPresent()) return false;
        Hash base = motion.base().file();
        history.add(decided);
        latest.put(base, motion);
        if (motion.adapter().isPresent()) adapters.putIfAbsent(motion.file(), decided);
        List<Hash> deployed = deployments.computeIfAbsent(base, _ -> new ArrayList<>());
        switch (motion.action()) {
            case KEEP -> {}
            case DEPLOY -> deployed.add(motion.file());
            case ROLL_BACK ->
                deployed.subList(deployed.lastIndexOf(motion.file()) + 1, deployed.size())
                        .clear();
        }
        return true;
    }

    /** Why {@code motion} would have no effect now; empty when it would. */
    public Optional<String> objection(Motion motion) {
        Hash base = motion.base().file();
        if (!motion.follows().equals(last(base)))
            return Optional.of("another change of this base's adapters came first");
        if (motion.height() < forgottenAt)
            return Optional.of("something was forgotten while the heads examined it; try again");
        Motion before = latest.get(base);
        // only the description of a base that can be run is checked against its file, so only that is for good
        if (before != null && before.runnable() && !motion.runnable())
            return Optional.of("the chain knows that this base can be run");
        Decided known = adapters.get(motion.file());
        if (known != null
                && (!known.motion().adapter().equals(motion.adapter())
                        || !known.motion().base().equals(motion.base())))
            return Optional.of("the chain has this adapter since block " + known.height);
        if (motion.action() == Motion.Action.KEEP)
            return Optional.ofNullable(known).map(one -> "the chain has this adapter since block " + one.height);
        if (deployed(base).equals(motion.file()))
            return Optional.of(
                    known == null
                            ? "no adapter is deployed for " + motion.base().name()
                            : "this adapter is deployed already");
        boolean earlier = motion.adapter().isEmpty() || deployments(base).contains(motion.file());
        return motion.action() == Motion.Action.DEPLOY || earlier
                ? Optional.empty()
                : Optional.of("this adapter was not deployed before the present one");
    }

    /** Of the last block that it has taken in. */
    public long height() {
        return height;
    }

    /** The height of the last block that forgot something; 0 for none. */
    public long forgottenAt() {
        return forgottenAt;
    }

    /** The hash that the next motion on a base must follow. */
    public Hash last(Hash base) {
        Motion motion = latest.get(base);
        return motion == null ? Hash.ZERO : motion.hash();
    }

    /** The latest motion on each base. */
    public List<Motion> bases() {
        return List.copyOf(latest.values());
    }

    /** The adapter in use; {@link Hash#ZERO} for none. */
    public Hash deployed(Hash base) {
        List<Hash> deployed = deployments(base);
        return deployed.isEmpty() ? Hash.ZERO : deployed.getLast();
    }

    /** The adapter in use last, and before it those that a rollback leads to. */
    public List<Hash> deployments(Hash base) {
        return List.copyOf(deployments.getOrDefault(base, List.of()));
    }

    /** The record that brought an adapter. */
    public Optional<Decided> find(Hash file) {
        return Optional.ofNullable(adapters.get(file));
    }

    /** The records that brought adapters, the oldest first. */
    public List<Decided> adapters() {
        return List.copyOf(adapters.values());
    }

    /** All that took effect, the oldest first. */
    public List<Decided> history() {
        return Collections.unmodifiableList(history);
    }

    /** Whether every node is to keep this file. */
    public boolean names(Hash file) {
        Motion onBase = latest.get(file);
        return adapters.containsKey(file) || onBase != null && onBase.runnable();
    }

    public static AdapterRegistry read(ByteReader from) {
        from.expect("registry of adapters", KIND, VERSION);
        AdapterRegistry registry = new AdapterRegistry();
        registry.height = from.i64();
        from.list(one -> new Decided(one.i64(), AdapterRecord.read(one))).forEach(registry::apply);
        registry.forgottenAt = from.i64();
        return registry;
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION).i64(height).list(history).i64(forgottenAt);
    }
}
