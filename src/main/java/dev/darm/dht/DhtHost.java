package dev.darm.dht;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that the parts of a {@link DhtCore} share: this node's view and shelves, the time of the step, and the way out. */
final class DhtHost {

    /** A message on its way to a node, which may be this one. */
    record Addressed(String to, DhtMessage message) {}

    private record Placement(int revision, List<String> nodes, List<Shelf> owned) {}

    final String self;
    final KeySpace keys;
    final DhtSettings settings;
    final HashRing ring;
    final Roster roster;
    final Shelves shelves;
    final ArrayDeque<Addressed> outbox = new ArrayDeque<>();

    /** Messages that leave when all changes so far are durable. */
    final List<Addressed> promises = new ArrayList<>();

    /** The date, for the age of entries. */
    Instant now = Instant.EPOCH;

    /** Nanoseconds since the start, for all waiting. */
    long nanos;

    private final @Nullable Placement[] placements = new Placement[KeySpace.KEYS];
    private long ticket;

    DhtHost(String self, KeySpace keys, DhtSettings settings, List<EntryRow> stored, long firstTicket) {
        this.self = self;
        this.keys = keys;
        this.settings = settings;
        this.ring = new HashRing(settings.replicas(), settings.virtualNodes());
        this.roster = new Roster(ring);
        this.shelves = new Shelves(settings, stored);
        this.ticket = firstTicket;
    }

    long ticket() {
        return ticket++;
    }

    void send(String node, DhtMessage message) {
        outbox.add(new Addressed(node, message));
    }

    void sendWhenDurable(String node, DhtMessage message) {
        promises.add(new Addressed(node, message));
    }

    boolean isOn(Shelf shelf) {
        return roster.devicesOf(self).contains(shelf.device);
    }

    /** The shelves of those owners of {@code key} that this node hosts. */
    List<Shelf> owned(int key) {
        return placement(key).owned();
    }

    /** The nodes that host the owners of {@code key}, each once. */
    List<String> nodesOf(int key) {
        return placement(key).nodes();
    }

    private Placement placement(int key) {
        Placement known = placements[key];
        // equal owners may follow others, under whom a shelf was dropped
        if (known != null && known.revision() == ring.revision(key)) return known;
        List<HashRing.Device> owners = ring.owners(key);
        List<String> nodes = new ArrayList<>(owners.size());
        List<Shelf> owned = new ArrayList<>(1);
        for (HashRing.Device owner : owners) {
            if (!nodes.contains(owner.node())) nodes.add(owner.node());
            if (owner.node().equals(self)) owned.add(shelves.open(key, owner.name()));
        }
        Placement found = new Placement(ring.revision(key), List.copyOf(nodes), List.copyOf(owned));
        placements[key] = found;
        return found;
    }
}
