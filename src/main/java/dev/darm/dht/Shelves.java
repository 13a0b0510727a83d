package dev.darm.dht;

import dev.darm.codec.Hash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The shelves of all devices of this node, on or off, and which entries changed since the store was last written. */
final class Shelves {

    private final DhtSettings settings;
    private final TreeMap<Hash, Shelved> entries = new TreeMap<>();
    private final List<List<Shelf>> byKey =
            Stream.<List<Shelf>>generate(ArrayList::new).limit(KeySpace.KEYS).toList();
    private final Map<String, Set<Shelf>> byDevice = new HashMap<>();
    private Map<Hash, Shelved> changed = new LinkedHashMap<>();
    private long evicted;

    Shelves(DhtSettings settings, List<EntryRow> stored) {
        this.settings = settings;
        for (EntryRow row : stored) {
            Shelved shelved = new Shelved(row.entry());
            entries.put(row.entry().id(), shelved);
            for (EntryRow.Spot spot : row.spots())
                open(spot.key(), spot.device()).add(shelved);
        }
    }

    List<Shelf> under(int key) {
        return byKey.get(key);
    }

    Set<Shelf> on(String device) {
        return byDevice.getOrDefault(device, Set.of());
    }

    @Nullable
    Shelf find(int key, String device) {
        for (Shelf shelf : under(key)) if (shelf.device.equals(device)) return shelf;
        return null;
    }

    /** The shelf, which is made when there is none. */
    Shelf open(int key, String device) {
        Shelf shelf = find(key, device);
        if (shelf != null) return shelf;
        shelf = new Shelf(key, device, settings.lifetime());
        under(key).add(shelf);
        byDevice.computeIfAbsent(device, none -> new LinkedHashSet<>()).add(shelf);
        return shelf;
    }

    /** Whether {@code entry} can be added without a live one being over the capacity. */
    boolean hasRoom(Shelf shelf, DhtEntry entry, Instant now) {
        if (entry.pinned() || shelf.unpinned() < settings.capacity() || !isLive(shelf.leastWorth(), now)) return true;
        Shelved known = entries.get(entry.id());
        return known != null && known.liesOn(shelf);
    }

    /** Lays the latest known version of {@code entry} on the shelf. A later version takes all places of the earlier, and spreads from there. */
    void add(Shelf shelf, DhtEntry entry) {
        Shelved shelved = entries.computeIfAbsent(entry.id(), none -> new Shelved(entry));
        if (entry.supersedes(shelved.entry)) {
            List<Shelved.Slot> places = List.copyOf(shelved.slots);
            shelved = new Shelved(entry);
            entries.put(entry.id(), shelved);
            changed.put(entry.id(), shelved);
            for (Shelved.Slot place : places) {
                place.shelf.remove(place);
                place.shelf.add(shelved);
            }
        }
        if (shelved.liesOn(shelf)) return;
        shelf.add(shelved);
        changed.put(entry.id(), shelved);
    }

    /** Lays on these shelves the pinned entries that this node holds under other keys, which nobody then has to send. Reads all entries. */
    void stock(List<Shelf> empty, KeySpace keys) {
        Map<Integer, List<Shelf>> wanting = new HashMap<>();
        for (Shelf shelf : empty)
            wanting.computeIfAbsent(shelf.key, none -> new ArrayList<>()).add(shelf);
        for (Shelved shelved : entries.values())
            if (shelved.entry.pinned())
                for (int key : keys.keysOf(shelved.entry))
                    for (Shelf shelf : wanting.getOrDefault(key, List.of())) add(shelf, shelved.entry);
    }

    /** Evicts what is over the capacity and live no longer, and what is unfit and over the capacity for that. */
    void trim(Shelf shelf, Instant now) {
        while (shelf.unfit() > settings.unfitCapacity()) {
            remove(shelf.oldestUnfit());
            evicted++;
        }
        while (shelf.unpinned() > settings.capacity() && !isLive(shelf.leastWorth(), now)) {
            remove(shelf.leastWorth());
            evicted++;
        }
    }

    private boolean isLive(Shelved.Slot slot, Instant now) {
        return slot.shelved.entry.liveUntil(settings.lifetime()) > now.getEpochSecond();
    }

    void drop(Shelf shelf) {
        while (shelf.size() > 0) remove(shelf.slot(shelf.size() - 1));
        under(shelf.key).remove(shelf);
        on(shelf.device).remove(shelf);
        if (on(shelf.device).isEmpty()) byDevice.remove(shelf.device);
    }

    private void remove(Shelved.Slot slot) {
        slot.shelf.remove(slot);
        changed.put(slot.shelved.entry.id(), slot.shelved);
        if (slot.shelved.slots.isEmpty()) entries.remove(slot.shelved.entry.id());
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** The rows that changed since this was last called. */
    List<EntryRow> takeChanges() {
        List<EntryRow> rows = new ArrayList<>(changed.size());
        for (Shelved shelved : changed.values()) {
            List<EntryRow.Spot> spots = new ArrayList<>(shelved.slots.size());
            for (Shelved.Slot slot : shelved.slots) spots.add(new EntryRow.Spot(slot.shelf.key, slot.shelf.device));
            rows.add(new EntryRow(shelved.entry, spots));
        }
        // clearing a table costs as much as its largest size
        changed = new LinkedHashMap<>();
        return rows;
    }

    List<DhtEntry> scan(Optional<Hash> after, int most) {
        List<DhtEntry> page = new ArrayList<>();
        Iterator<Shelved> rest = (after.isPresent() ? entries.tailMap(after.get(), false) : entries)
                .values()
                .iterator();
        while (page.size() < most && rest.hasNext()) page.add(rest.next().entry);
        return Collections.unmodifiableList(page);
    }

    int entries() {
        return entries.size();
    }

    long evicted() {
        return evicted;
    }
}
