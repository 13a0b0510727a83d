package dev.darm.memory.shortterm;

import dev.darm.codec.Hash;
import dev.darm.world.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The claims of a shard that may be nominated, in the order in which they are: salient ones first, then documents in turn, so
 * that a small document need not wait for the rest of a large one, then the oldest. Taking the first costs the same however
 * many wait, but for those that are passed over.
 */
final class NominationQueue {

    /** Claims of one document that go together before the next document has its turn. */
    private static final int TURN = 32;

    /** @param turn how many turns of its document come before */
    private record Place(boolean salient, int turn, Instant createdAt, Hash id, String document) {}

    private static final Comparator<Place> ORDER = Comparator.comparing((Place place) -> !place.salient)
            .thenComparingInt(Place::turn)
            .thenComparing(Place::createdAt)
            .thenComparing(Place::id);

    private final double least;
    private final double salient;
    private final TreeSet<Place> order = new TreeSet<>(ORDER);
    private final Map<Hash, Place> places = new HashMap<>();
    private final Map<String, Waiting> documents = new HashMap<>();

    /** Of one document, how many claims wait, and how many have since it last had none. */
    private static final class Waiting {
        int waiting;
        int queued;
    }

    /**
     * @param least the salience from which a claim may be nominated
     * @param salient the salience from which it goes first
     */
    NominationQueue(double least, double salient) {
        this.least = least;
        this.salient = salient;
    }

    /** Takes in an entry as it is now. */
    void put(StmEntry entry) {
        boolean waits = entry.state() == StmEntry.State.PENDING && entry.salience() >= least;
        Place before = places.get(entry.id());
        if (before != null && waits && before.salient == entry.salience() >= salient) return;
        remove(entry.id());
        if (!waits) return;
        String uri = entry.sources().getFirst().uri();
        Waiting document = documents.computeIfAbsent(uri, unused -> new Waiting());
        Place place =
                new Place(entry.salience() >= salient, document.queued++ / TURN, entry.createdAt(), entry.id(), uri);
        document.waiting++;
        places.put(entry.id(), place);
        order.add(place);
    }

    void remove(Hash id) {
        Place place = places.remove(id);
        if (place == null) return;
        order.remove(place);
        documents.computeIfPresent(place.document, (unused, document) -> --document.waiting == 0 ? null : document);
    }

    int size() {
        return order.size();
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    /** The first {@code max} claims that are at least {@code minAge} old, passing over {@code without}. */
    List<Hash> first(int max, Duration minAge, Set<Hash> without, Instant now) {
        List<Hash> found = new ArrayList<>();
        for (Place place : order) {
            if (found.size() >= max) break;
            if (!without.contains(place.id)
                    && Deadline.after(place.createdAt, minAge).isOver(now)) found.add(place.id);
        }
        return found;
    }
}
