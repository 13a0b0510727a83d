package dev.darm.dht;

import static java.util.Objects.requireNonNull;

import dev.darm.codec.SplitMix64;
import dev.darm.dht.DhtMessage.Ask;
import dev.darm.dht.DhtMessage.Branches;
import dev.darm.dht.DhtMessage.Mend;
import dev.darm.dht.DhtMessage.Offer;
import dev.darm.dht.DhtMessage.Root;
import dev.darm.dht.DhtMessage.Taken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Hand-off, read repair and anti-entropy (DeCandia et al. 2007), which are one exchange with three causes: a shelf is offered, and an owner
 * whose digest differs pulls it.
 *
 * <p>A shelf whose device has just become an owner is <em>filling</em>: it takes writes, but counts for no read quorum until it has what
 * the others offer. A shelf whose device is no owner is <em>stray</em>: it is dropped when all owners have confirmed it as it is.
 */
final class ShelfRepair {

    private static final long AGAIN_NANOS = Duration.ofSeconds(2).toNanos();

    /** A key that moved less long ago may still lie with any of its earlier owners. */
    private static final long CALM_NANOS = Duration.ofMinutes(2).toNanos();

    /** So many new shelves, as when a node goes, want about a third of all entries: then to look through those at hand is cheaper than to be sent them. */
    private static final int MANY_SHELVES = 64;

    private final DhtHost host;
    private final HotKeys hot;
    private final ShelfPulls pulls;

    /** The nodes whose offer each filling shelf still waits for. */
    private final Map<Shelf, Set<String>> filling = new LinkedHashMap<>();

    /** The hand-off of a stray shelf to one set of owners, with the digest that each has confirmed. */
    private record Handing(long ticket, Map<String, Long> receipts) {}

    private final Map<Shelf, Handing> strays = new LinkedHashMap<>();

    private final long[] movedAt = new long[KeySpace.KEYS];
    private final BitSet doubted = new BitSet();
    private long again;

    ShelfRepair(DhtHost host, HotKeys hot) {
        this.host = host;
        this.hot = hot;
        this.pulls = new ShelfPulls(host, this::askAgain);
    }

    ShelfPulls pulls() {
        return pulls;
    }

    /** Whether an owner's shelf counts for a read quorum. */
    boolean isReady(Shelf shelf) {
        if (!host.roster.isOpen()) return false;
        Set<String> awaited = filling.isEmpty() ? null : filling.get(shelf);
        return awaited == null || awaited.isEmpty() && !pulls.isPulling(shelf);
    }

    private void askAgain(Shelf shelf, String node) {
        Set<String> awaited = filling.get(shelf);
        if (awaited != null) awaited.add(node);
    }

    /** The table has opened on this node: whatever it owns is to be filled, and the rest to be handed off. */
    void opened() {
        SortedMap<Integer, List<HashRing.Device>> all = new TreeMap<>();
        for (int key = 0; key < KeySpace.KEYS; key++) all.put(key, List.of());
        moved(all, List.of());
    }

    /** Keys have other owners than these, and the devices {@code came} are on again, with whatever they hold. */
    void moved(SortedMap<Integer, List<HashRing.Device>> former, List<String> came) {
        if (!isBusy()) again = host.nanos + AGAIN_NANOS;
        List<Shelf> fresh = new ArrayList<>();
        BitSet concerned = new BitSet();
        former.forEach((key, before) -> {
            for (Shelf shelf : host.owned(key)) {
                hot.dismiss(key);
                if (before.contains(new HashRing.Device(host.self, shelf.device))) continue;
                filling.put(shelf, holders(key, before));
                fresh.add(shelf);
            }
            movedAt[key] = host.nanos;
            concerned.set(key);
        });
        for (String device : came) for (Shelf shelf : host.shelves.on(device)) concerned.set(shelf.key);
        ask(fresh);
        // a device that returns may have what nobody else has
        offer(fresh.stream().filter(shelf -> shelf.size() > 0).toList());
        List<Shelf> empty = fresh.stream().filter(shelf -> shelf.size() == 0).toList();
        if (empty.size() >= MANY_SHELVES) host.shelves.stock(empty, host.keys);
        handOff(concerned);
    }

    private Set<String> holders(int key, List<HashRing.Device> before) {
        if (before.isEmpty() || host.nanos - movedAt[key] < CALM_NANOS) return new TreeSet<>(host.roster.heard());
        Set<String> nodes = new TreeSet<>(host.nodesOf(key));
        for (HashRing.Device device : before) nodes.add(device.node());
        return nodes;
    }

    private void ask(Collection<Shelf> shelves) {
        Map<String, Set<Integer>> asks = new TreeMap<>();
        for (Shelf shelf : shelves) {
            Set<String> awaited = requireNonNull(filling.get(shelf));
            awaited.removeIf(node -> !host.roster.knows(node));
            for (String node : awaited)
                asks.computeIfAbsent(node, none -> new TreeSet<>()).add(shelf.key);
        }
        asks.forEach((node, keys) -> host.send(node, new Ask(List.copyOf(keys))));
    }

    private void handOff(BitSet keys) {
        List<Shelf> found = new ArrayList<>();
        for (int key : keys.stream().toArray())
            for (Shelf shelf : List.copyOf(host.shelves.under(key))) {
                // receipts count for one set of owners only: who confirmed may have handed the shelf on since
                strays.remove(shelf);
                if (isWanted(shelf)) continue;
                filling.remove(shelf);
                if (shelf.size() == 0) host.shelves.drop(shelf);
                else if (host.isOn(shelf)) found.add(shelf);
            }
        for (Shelf shelf : found) strays.put(shelf, new Handing(host.ticket(), new TreeMap<>()));
        offer(found);
    }

    private boolean isWanted(Shelf shelf) {
        return host.ring.owns(shelf.device, shelf.key) || hot.guest(shelf.key) == shelf;
    }

    private void offer(Collection<Shelf> shelves) {
        Map<String, List<Root>> offers = new TreeMap<>();
        for (Shelf shelf : shelves)
            for (String node : host.nodesOf(shelf.key))
                offers.computeIfAbsent(node, none -> new ArrayList<>()).add(root(shelf));
        offers.forEach((node, roots) -> host.send(node, new Offer(roots, List.of())));
    }

    private Root root(Shelf shelf) {
        Handing handing = strays.get(shelf);
        return new Root(shelf.key, shelf.device, shelf.digest(), handing == null ? 0 : handing.ticket());
    }

    void onAsk(String from, List<Integer> keys) {
        host.send(from, new Offer(roots(keys), keys));
    }

    private List<Root> roots(List<Integer> keys) {
        List<Root> roots = new ArrayList<>();
        for (int key : keys)
            for (Shelf shelf : host.shelves.under(key))
                if (shelf.size() > 0 && host.isOn(shelf)) roots.add(root(shelf));
        return roots;
    }

    void onOffer(String from, Offer offer) {
        for (Root root : offer.roots()) {
            Shelf guest = hot.guest(root.key());
            for (Shelf shelf : guest != null ? List.of(guest) : host.owned(root.key()))
                pulls.offered(shelf, from, root);
        }
        for (int key : offer.answered())
            for (Shelf shelf : host.owned(key)) {
                Set<String> awaited = filling.get(shelf);
                if (awaited != null) awaited.remove(from);
            }
    }

    void onTaken(Taken taken) {
        Shelf shelf = host.shelves.find(taken.source().key(), taken.source().device());
        Handing handing = shelf == null ? null : strays.get(shelf);
        if (shelf == null
                || handing == null
                || handing.ticket() != taken.source().handOff()
                || !host.isOn(shelf)) return;
        Map<String, Long> receipts = handing.receipts();
        receipts.put(taken.owner(), taken.source().digest());
        for (HashRing.Device owner : host.ring.owners(shelf.key))
            if (receipts.getOrDefault(owner.name(), Digests.NONE) != shelf.digest()) return;
        strays.remove(shelf);
        host.shelves.drop(shelf);
    }

    /** A find saw copies differ. They are compared a little later: most often a write was under way. */
    void doubt(int key) {
        doubted.set(key);
    }

    void onMend(List<Integer> keys) {
        offer(keys.stream().flatMap(key -> host.owned(key).stream()).toList());
    }

    /** A round of anti-entropy with {@code peer} and among this node's own devices; guests are chosen and brought up to date. */
    void compareWith(String peer) {
        if (!peer.equals(host.self)) host.send(peer, new Branches(branches(peer)));
        for (int key = 0; key < KeySpace.KEYS && host.ring.nodes() < host.settings.replicas(); key++) {
            List<Shelf> owned = host.owned(key);
            for (Shelf shelf : owned) if (shelf.digest() != owned.getFirst().digest()) doubt(key);
        }
        BitSet guests = hot.choose();
        handOff(guests);
        tellOwners(guests, Ask::new);
    }

    /** In place of such a round: guests that nobody brings up to date must not be read. */
    void dismissGuests() {
        handOff(hot.dismissAll());
    }

    private List<Long> branches(String peer) {
        long[] branches = new long[DhtMessage.FAN_OUT];
        for (int key : sharedWith(peer))
            branches[key % branches.length] +=
                    SplitMix64.at(host.owned(key).getFirst().digest(), key);
        return Arrays.stream(branches).boxed().toList();
    }

    private List<Integer> sharedWith(String peer) {
        List<Integer> shared = new ArrayList<>();
        for (int key = 0; key < KeySpace.KEYS; key++) {
            List<String> nodes = host.nodesOf(key);
            if (nodes.contains(peer) && nodes.contains(host.self)) shared.add(key);
        }
        return shared;
    }

    void onBranches(String from, List<Long> theirs) {
        List<Long> own = branches(from);
        if (own.equals(theirs)) return;
        List<Integer> keys = sharedWith(from);
        keys.removeIf(key -> own.get(key % own.size()).equals(theirs.get(key % own.size())));
        host.send(from, new Offer(roots(keys), List.of()));
    }

    private void tellOwners(BitSet keys, Function<List<Integer>, DhtMessage> message) {
        Map<String, List<Integer>> byNode = new TreeMap<>();
        for (int key : keys.stream().toArray())
            for (String node : host.nodesOf(key))
                byNode.computeIfAbsent(node, none -> new ArrayList<>()).add(key);
        byNode.forEach((node, its) -> host.send(node, message.apply(its)));
    }

    void tick() {
        pulls.tick();
        filling.keySet().removeIf(this::isReady);
        if (host.nanos < again) return;
        again = host.nanos + AGAIN_NANOS;
        ask(filling.keySet());
        strays.keySet().removeIf(shelf -> !host.isOn(shelf));
        offer(strays.keySet());
        tellOwners(doubted, Mend::new);
        doubted.clear();
    }

    boolean isBusy() {
        return !filling.isEmpty() || !strays.isEmpty() || !doubted.isEmpty() || pulls.isBusy();
    }
}
