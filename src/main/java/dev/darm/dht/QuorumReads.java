package dev.darm.dht;

import static java.util.Objects.requireNonNull;

import dev.darm.codec.SplitMix64;
import dev.darm.dht.Dht.Match;
import dev.darm.dht.DhtMessage.Read;
import dev.darm.dht.DhtMessage.Seen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The finds of this node, and the owner's side of them. A find searches the shelves at hand, and asks few other nodes for the rest of each
 * quorum; they search only where their digest differs. Of a key that is not at hand one node searches, and another gives its digest alone, which counts if it is the same (the digest
 * reads of Cassandra). When that gives no quorum, it asks all owners. A node without a cluster answers at once from what it holds.
 */
final class QuorumReads {

    private static final int MOST_WAITING = 65_536;

    private static final class Finding {
        final PackedVector vector;
        final int k;
        final BiConsumer<List<Match>, Boolean> asker;
        final List<Sought> keys = new ArrayList<>();
        final List<Neighbour> neighbours = new ArrayList<>();
        long deadline;
        long again;
        int rounds;
        int awaited;

        Finding(PackedVector vector, int k, BiConsumer<List<Match>, Boolean> asker) {
            this.vector = vector;
            this.k = k;
            this.asker = asker;
        }
    }

    /** One key of a find: who has answered, and the digest of the first shelf that was searched. */
    private static final class Sought {
        final int key;
        final List<String> nodes = new ArrayList<>(2);
        int copies;
        long searched = Digests.NONE;
        long agreed = Digests.NONE;

        /** The word of a node that did not search, until that of one that did has come. */
        @Nullable
        Unsearched unsearched;

        Sought(int key) {
            this.key = key;
        }
    }

    private record Unsearched(String node, long digest) {}

    private final DhtHost host;
    private final ShelfRepair repair;
    private final HotKeys hot;
    private final ShelfSearch search = new ShelfSearch();
    private final Map<Long, Finding> waiting = new LinkedHashMap<>();
    private long finds;
    private long calls;
    private long rounds;

    QuorumReads(DhtHost host, ShelfRepair repair, HotKeys hot) {
        this.host = host;
        this.repair = repair;
        this.hot = hot;
    }

    void find(PackedVector vector, int k, BiConsumer<List<Match>, Boolean> asker) {
        finds++;
        if (waiting.size() >= MOST_WAITING) {
            asker.accept(List.of(), false);
            return;
        }
        Finding find = new Finding(vector, k, asker);
        // deadlines are looked at once a tick, and a timer rings a little late
        find.deadline = host.nanos + host.settings.findTimeout().toNanos() - 3 * DhtCore.TICK.toNanos() / 2;
        for (int key : host.keys.keysNear(vector)) {
            find.keys.add(new Sought(key));
            hot.asked(key);
        }
        if (host.roster.standsAlone() && host.nanos >= DhtCore.START_NANOS) {
            List<Shelf> all = new ArrayList<>();
            for (Sought sought : find.keys) all.addAll(host.shelves.under(sought.key));
            asker.accept(Neighbour.nearest(search.nearest(all, vector, k), k), false);
            return;
        }
        long ticket = host.ticket();
        waiting.put(ticket, find);
        round(ticket, find);
    }

    private void round(long ticket, Finding find) {
        if (!host.roster.isOpen()) return;
        searchHere(find);
        Map<String, Digests> reads = new TreeMap<>();
        List<String> searching = new ArrayList<>();
        for (Sought sought : find.keys) {
            if (isMet(sought)) continue;
            List<String> others = new ArrayList<>(host.nodesOf(sought.key));
            others.remove(host.self);
            others.removeAll(sought.nodes);
            int wanted = find.rounds > 0 ? others.size() : host.settings.readQuorum() - sought.nodes.size();
            boolean away = find.rounds == 0 && sought.searched == Digests.NONE;
            for (int asked = 0; asked < wanted && !others.isEmpty(); asked++) {
                boolean searches = away && asked == 0;
                String node =
                        others.remove(preferred(others, searches ? searching : List.of(), reads.keySet(), ticket));
                if (searches && !searching.contains(node)) searching.add(node);
                reads.computeIfAbsent(node, none -> new Digests())
                        .add(sought.key, away && asked == 1 ? Digests.UNSEARCHED : sought.searched);
            }
        }
        reads.forEach((node, keys) -> host.send(node, new Read(ticket, find.vector, find.k, keys)));
        calls += reads.size();
        if (!reads.isEmpty()) rounds++;
        find.rounds++;
        find.awaited = reads.size();
        find.again = host.nanos + host.settings.findTimeout().toNanos() / 4;
        if (isMet(find)) finish(ticket, find);
    }

    /** A node that searches anyway, or one that is called anyway, or else the first in an order that changes from find to find. */
    private static int preferred(List<String> nodes, List<String> searching, Collection<String> called, long ticket) {
        for (int i = 0; i < nodes.size(); i++) if (searching.contains(nodes.get(i))) return i;
        int best = 0;
        for (int i = 0; i < nodes.size(); i++) {
            if (called.contains(nodes.get(i))) return i;
            if (SplitMix64.at(ticket, nodes.get(i).hashCode())
                    < SplitMix64.at(ticket, nodes.get(best).hashCode())) best = i;
        }
        return best;
    }

    private void searchHere(Finding find) {
        List<Shelf> shelves = new ArrayList<>();
        Digests ready = new Digests();
        for (Sought sought : find.keys) {
            if (isMet(sought)) continue;
            Shelf guest = hot.guest(sought.key);
            if (guest != null && sought.searched == Digests.NONE) {
                shelves.add(guest);
                sought.searched = guest.digest();
            }
            gather(sought.key, sought.searched, shelves, ready);
        }
        count(find, host.self, ready, search.nearest(shelves, find.vector, find.k));
    }

    void onRead(String from, Read read) {
        List<Shelf> shelves = new ArrayList<>();
        Digests ready = new Digests();
        for (int i = 0; i < read.keys().size(); i++)
            gather(read.keys().key(i), read.keys().digest(i), shelves, ready);
        host.send(from, new Seen(read.ticket(), ready, search.nearest(shelves, read.vector(), read.k())));
    }

    private void gather(int key, long searched, List<Shelf> toSearch, Digests ready) {
        long last = searched;
        if (searched == Digests.UNSEARCHED) ready.add(key, searched);
        for (Shelf shelf : host.owned(key)) {
            if (searched != Digests.UNSEARCHED && shelf.digest() != last && shelf.size() > 0) toSearch.add(shelf);
            last = shelf.digest();
            if (repair.isReady(shelf)) ready.add(key, shelf.digest());
        }
    }

    void onSeen(String from, Seen seen) {
        Finding find = waiting.get(seen.ticket());
        if (find == null) return;
        count(find, from, seen.shelves(), seen.neighbours());
        if (isMet(find)) finish(seen.ticket(), find);
        else if (--find.awaited == 0 && find.rounds == 1) round(seen.ticket(), find);
    }

    private void count(Finding find, String node, Digests shelves, List<Neighbour> neighbours) {
        find.neighbours.addAll(neighbours);
        for (Sought sought : find.keys) {
            count(sought, node, shelves);
            Unsearched word = sought.unsearched;
            if (word == null || sought.searched == Digests.NONE) continue;
            sought.unsearched = null;
            if (word.digest() == sought.searched) credit(sought, word.node(), 1);
            else repair.doubt(sought.key);
        }
    }

    private void count(Sought sought, String node, Digests shelves) {
        int copies = 0;
        boolean searched = true;
        for (int i = 0; i < shelves.size(); i++) {
            if (shelves.key(i) != sought.key) continue;
            long digest = shelves.digest(i);
            if (digest == Digests.UNSEARCHED) searched = false;
            else if (!searched) sought.unsearched = new Unsearched(node, digest);
            else {
                copies++;
                if (sought.searched == Digests.NONE) sought.searched = digest;
                if (sought.agreed == Digests.NONE) sought.agreed = digest;
                else if (sought.agreed != digest) repair.doubt(sought.key);
            }
        }
        if (copies > 0) credit(sought, node, copies);
    }

    private static void credit(Sought sought, String node, int copies) {
        if (!sought.nodes.contains(node)) {
            sought.nodes.add(node);
            sought.copies += copies;
        } else sought.copies = Math.max(sought.copies, copies + sought.nodes.size() - 1);
    }

    private boolean isMet(Sought sought) {
        return host.roster.suffice(sought.copies, sought.nodes.size(), host.settings.readQuorum());
    }

    private boolean isMet(Finding find) {
        for (Sought sought : find.keys) if (!isMet(sought)) return false;
        return true;
    }

    private void finish(long ticket, Finding find) {
        waiting.remove(ticket);
        find.asker.accept(Neighbour.nearest(find.neighbours, find.k), isMet(find));
    }

    void tick() {
        for (long ticket : List.copyOf(waiting.keySet())) {
            Finding find = requireNonNull(waiting.get(ticket));
            if (host.nanos >= find.deadline) finish(ticket, find);
            else if (host.nanos >= find.again) round(ticket, find);
        }
    }

    boolean isBusy() {
        return !waiting.isEmpty();
    }

    long finds() {
        return finds;
    }

    long calls() {
        return calls;
    }

    long rounds() {
        return rounds;
    }
}
