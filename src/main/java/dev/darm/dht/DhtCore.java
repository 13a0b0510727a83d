package dev.darm.dht;

import static java.util.Objects.requireNonNull;

import dev.darm.actor.Bundles;
import dev.darm.dht.Dht.Match;
import dev.darm.dht.DhtMessage.Ask;
import dev.darm.dht.DhtMessage.Branches;
import dev.darm.dht.DhtMessage.Bundle;
import dev.darm.dht.DhtMessage.Copies;
import dev.darm.dht.DhtMessage.Mend;
import dev.darm.dht.DhtMessage.Offer;
import dev.darm.dht.DhtMessage.Pull;
import dev.darm.dht.DhtMessage.Read;
import dev.darm.dht.DhtMessage.Roll;
import dev.darm.dht.DhtMessage.Root;
import dev.darm.dht.DhtMessage.Seen;
import dev.darm.dht.DhtMessage.Taken;
import dev.darm.dht.DhtMessage.WantRoll;
import dev.darm.dht.DhtMessage.Write;
import dev.darm.dht.DhtMessage.Written;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of the table, without actors, clock or disk. A step is {@link #at}, one input, and {@link #settle}; after it the
 * caller writes {@link #beginCommit} to the store if the core {@link #wantsCommit}, and sees to a {@link #tick} at {@link #nextTick}.
 * Only acknowledgements wait for the store; finds go on meanwhile.
 */
final class DhtCore {

    /** So often deadlines are looked at while anything is under way. */
    static final Duration TICK = Duration.ofMillis(100);

    /** So long a start waits to hear all members of the cluster. */
    static final long START_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long ROLL_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

    /** Queries that came together. */
    private static final class Asking {
        final List<Dht.Found> untold = new ArrayList<>();
        final Consumer<List<Dht.Found>> asker;
        int awaited;

        Asking(int queries, Consumer<List<Dht.Found>> asker) {
            this.awaited = queries;
            this.asker = asker;
        }

        void tell() {
            if (untold.isEmpty()) return;
            asker.accept(List.copyOf(untold));
            untold.clear();
        }
    }

    private final DhtHost host;
    private final QuorumWrites writes;
    private final QuorumReads reads;
    private final ShelfRepair repair;
    private final BooleanSupplier sparing;
    private final Consumer<String> warn;
    private final Bundles<DhtMessage> ofFinds =
            new Bundles<>(message -> message instanceof Seen seen ? seen.valueBytes() : 0, Bundle::new);

    /** The oldest first, which is mostly the next to end. */
    private final ArrayDeque<Asking> askings = new ArrayDeque<>();

    private final Set<String> warnedOf = new TreeSet<>();

    /** The nodes in reach whose whole roll is wanted. */
    private final Set<String> unheard = new TreeSet<>();

    private List<String> peers = List.of();
    private @Nullable List<DhtHost.Addressed> committing;
    private boolean opened;
    private long rollAgain;
    private long upkeepAt;
    private int upkeeps;
    private long refused;

    /**
     * @param firstTicket random, so that an answer to an earlier start is not taken for one to this
     * @param sparing whether the battery is low: then this node begins no round of anti-entropy and copies no hot keys, and still answers the rounds of others
     */
    DhtCore(
            String self,
            KeySpace keys,
            DhtSettings settings,
            List<EntryRow> stored,
            long firstTicket,
            BooleanSupplier sparing,
            Consumer<String> warn) {
        this.host = new DhtHost(self, keys, settings, stored, firstTicket);
        HotKeys hot = new HotKeys(host);
        this.repair = new ShelfRepair(host, hot);
        this.writes = new QuorumWrites(host);
        this.reads = new QuorumReads(host, repair, hot);
        this.sparing = sparing;
        this.warn = warn;
        this.upkeepAt = settings.antiEntropy().toNanos();
    }

    /** Begins a step at the date {@code now}, so many nanoseconds after the start. */
    void at(Instant now, long nanos) {
        host.now = now;
        host.nanos = nanos;
    }

    /** Ends a step: what this node says to itself is done at once, and the rest is given to {@code send}. */
    void settle(BiConsumer<String, DhtMessage> send) {
        if (!opened && host.roster.isOpen()) {
            opened = true;
            repair.opened();
        }
        while (!host.outbox.isEmpty()) {
            DhtHost.Addressed next = host.outbox.removeFirst();
            if (next.to().equals(host.self)) on(host.self, next.message());
            else if (Bundle.takes(next.message())) ofFinds.add(next.to(), next.message(), send);
            else send.accept(next.to(), next.message());
        }
        ofFinds.flush(send);
    }

    /** The members of the cluster, in reach or not. */
    void clusterIs(Set<String> nodes) {
        host.roster.expect(nodes.contains(host.self) ? Set.copyOf(nodes) : Set.of());
    }

    /** The nodes whose table is in reach, and those of them that are new or have started anew. */
    void inReach(SortedSet<String> nodes, SortedSet<String> arrived) {
        peers = nodes.stream().filter(node -> !node.equals(host.self)).toList();
        for (String node : host.roster.heard())
            if (!node.equals(host.self) && !nodes.contains(node)) moved(host.roster.forget(node), List.of());
        unheard.retainAll(peers);
        for (String node : arrived) {
            tellRoll(node);
            wantRoll(node);
        }
    }

    void devicesAre(SortedSet<String> online) {
        if (!areOf(host.self, online)) return;
        boolean first = !host.roster.knows(host.self);
        Set<String> before = host.roster.devicesOf(host.self);
        List<String> came = without(online, before);
        List<String> went = without(before, new HashSet<>(online));
        if (!first && came.isEmpty() && went.isEmpty()) return;
        SortedMap<Integer, List<HashRing.Device>> former = host.roster.change(host.self, came, went);
        for (String peer : peers) host.send(peer, new Roll(first, came, went, host.roster.sumOf(host.self)));
        moved(former, came);
    }

    private static List<String> without(Collection<String> all, Set<String> some) {
        return all.stream().filter(name -> !some.contains(name)).toList();
    }

    private void moved(SortedMap<Integer, List<HashRing.Device>> former, List<String> came) {
        if (opened) repair.moved(former, came);
    }

    void put(List<DhtEntry> entries, Consumer<Optional<String>> asker) {
        if (entries.size() <= Dht.MOST_ENTRIES) writes.put(entries, asker);
        else {
            String why = "a put has at most " + Dht.MOST_ENTRIES + " entries, not " + entries.size();
            refuse(host.self, why);
            asker.accept(Optional.of(why));
        }
    }

    void find(float[] vector, int k, BiConsumer<List<Match>, Boolean> asker) {
        PackedVector packed;
        try {
            Dht.checkK(k);
            packed = PackedVector.of(vector);
        } catch (IllegalArgumentException e) {
            refuse(host.self, String.valueOf(e.getMessage()));
            asker.accept(List.of(), false);
            return;
        }
        reads.find(packed, k, asker);
    }

    /** Has {@code asker} told when all are over, and at each tick before that of those that are: one that waits for a silent node keeps no other waiting. */
    void find(List<Dht.Query> queries, Consumer<List<Dht.Found>> asker) {
        if (queries.isEmpty()) return;
        Asking asking = new Asking(queries.size(), asker);
        askings.add(asking);
        for (Dht.Query query : queries)
            find(query.vector(), query.k(), (matches, complete) -> {
                asking.untold.add(new Dht.Found(query.request(), matches, complete));
                if (--asking.awaited > 0) return;
                askings.remove(asking);
                asking.tell();
            });
    }

    void heard(String from, long epoch, DhtMessage message) {
        if (epoch != host.keys.epoch()) {
            refuse(from, "its keys are of epoch " + epoch + ", and these of epoch " + host.keys.epoch());
            if (peers.contains(from) && host.roster.knows(from)) {
                moved(host.roster.forget(from), List.of());
                unheard.add(from);
            }
        } else if (peers.contains(from)) on(from, message);
    }

    private void on(String from, DhtMessage message) {
        switch (message) {
            case Read read -> reads.onRead(from, read);
            case Seen seen -> reads.onSeen(from, seen);
            case Bundle(List<DhtMessage> messages) -> {
                for (DhtMessage one : messages) on(from, one);
            }
            case Write write -> writes.onWrite(from, write);
            case Written written -> writes.onWritten(from, written);
            case Roll roll -> onRoll(from, roll);
            case WantRoll() -> tellRoll(from);
            case Branches(List<Long> digests) -> repair.onBranches(from, digests);
            case Mend(List<Integer> keys) -> repair.onMend(keys);
            case Ask(List<Integer> keys) -> {
                if (host.roster.knows(host.self)) repair.onAsk(from, keys);
            }
            case Offer offer -> {
                if (areOf(from, offer.roots().stream().map(Root::device).toList())) repair.onOffer(from, offer);
            }
            case Pull pull -> repair.pulls().onPull(from, pull);
            case Copies copies -> repair.pulls().onCopies(from, copies);
            case Taken taken -> {
                if (areOf(from, List.of(taken.owner()))) repair.onTaken(taken);
            }
        }
    }

    private void onRoll(String from, Roll roll) {
        if (!areOf(from, roll.came())) return;
        if (roll.whole()) {
            unheard.remove(from);
            List<String> went = without(host.roster.devicesOf(from), new HashSet<>(roll.came()));
            moved(host.roster.change(from, roll.came(), went), List.of());
        } else if (host.roster.knows(from)) {
            moved(host.roster.change(from, roll.came(), roll.went()), List.of());
            if (host.roster.sumOf(from) != roll.sum()) wantRoll(from);
        }
    }

    private void wantRoll(String node) {
        unheard.add(node);
        host.send(node, new WantRoll());
    }

    private void tellRoll(String node) {
        if (host.roster.knows(host.self))
            host.send(
                    node,
                    new Roll(
                            true,
                            List.copyOf(host.roster.devicesOf(host.self)),
                            List.of(),
                            host.roster.sumOf(host.self)));
    }

    /** Whether all {@code devices} are the node's own; it is refused if not. */
    private boolean areOf(String node, Collection<String> devices) {
        for (String device : devices)
            if (!Roster.hosts(node, device)) {
                refuse(node, "it speaks for the device " + device + ", which is not named after it");
                return false;
            }
        return true;
    }

    private void refuse(String node, String why) {
        refused++;
        if (warnedOf.add(node))
            warn.accept("The hash table refused a message of " + node + ": " + why + ". Further ones are only counted");
    }

    void tick() {
        if (host.nanos >= START_NANOS) host.roster.stopWaiting();
        writes.tick();
        reads.tick();
        askings.forEach(Asking::tell);
        repair.tick();
        if (host.nanos >= rollAgain) {
            rollAgain = host.nanos + ROLL_AGAIN_NANOS;
            for (String node : unheard) host.send(node, new WantRoll());
        }
        if (host.nanos < upkeepAt) return;
        upkeepAt = host.nanos + host.settings.antiEntropy().toNanos();
        if (!opened) return;
        for (String peer : peers) host.send(peer, new Roll(false, List.of(), List.of(), host.roster.sumOf(host.self)));
        if (sparing.getAsBoolean()) {
            repair.dismissGuests();
            return;
        }
        int turn = upkeeps++ + host.roster.heard().indexOf(host.self);
        repair.compareWith(peers.isEmpty() ? host.self : peers.get(Math.floorMod(turn, peers.size())));
    }

    /** The latest time for the next {@link #tick}, in nanoseconds since the start. */
    long nextTick() {
        if (reads.isBusy() || writes.isBusy() || repair.isBusy()) return host.nanos + TICK.toNanos();
        return opened && unheard.isEmpty() ? Math.max(upkeepAt, host.nanos) : host.nanos + ROLL_AGAIN_NANOS;
    }

    boolean wantsCommit() {
        return committing == null && (host.shelves.hasChanged() || !host.promises.isEmpty());
    }

    /** The rows to be written; {@link #committed} is to follow when they are durable. */
    List<EntryRow> beginCommit() {
        committing = List.copyOf(host.promises);
        host.promises.clear();
        return host.shelves.takeChanges();
    }

    void committed() {
        host.outbox.addAll(requireNonNull(committing));
        committing = null;
    }

    DhtHost host() {
        return host;
    }

    Dht.Statistics statistics() {
        return new Dht.Statistics(
                host.ring.devices(),
                host.shelves.entries(),
                reads.finds(),
                reads.calls(),
                reads.rounds(),
                refused,
                host.shelves.evicted());
    }
}
