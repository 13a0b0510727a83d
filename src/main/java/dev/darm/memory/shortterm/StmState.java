package dev.darm.memory.shortterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of a shard of short-term memory. Stored events change it through {@link #apply} alone; the clock, the
 * states PENDING and VOTING, and the version of a vector also change without an event, because they are worth nothing
 * after a restart or made anew.
 */
final class StmState {

    private final int archiveCapacity;
    private final TreeMap<Hash, StmEntry> live = new TreeMap<>();
    private final Map<String, TreeSet<Hash>> byWording = new HashMap<>();
    private final LinkedHashMap<Hash, List<String>> archive = new LinkedHashMap<>();
    private final LinkedHashMap<Hash, StmLapsed> lapsed = new LinkedHashMap<>();
    private final NominationQueue nominable;
    private int voting;
    private long clockMillis;

    StmState(MemorySettings settings) {
        this.archiveCapacity = settings.shortTerm().shardCapacity();
        this.nominable = new NominationQueue(
                settings.shortTerm().nominateSalience(), settings.decay().prioritySalience());
    }

    void restore(StmSnapshot snapshot) {
        advanceTo(snapshot.clockMillis());
        snapshot.entries().forEach(this::put);
        snapshot.archive().forEach(archived -> archive.put(archived.id(), archived.uris()));
        snapshot.lapsed().forEach(one -> lapsed.put(one.id(), one));
    }

    StmSnapshot snapshot() {
        List<StmSnapshot.Archived> archived = new ArrayList<>(archive.size());
        archive.forEach((id, uris) -> archived.add(new StmSnapshot.Archived(id, uris)));
        return new StmSnapshot(clockMillis, List.copyOf(live.values()), archived, lapsed());
    }

    void apply(StmEvent event) {
        switch (event) {
            case StmRemembered(StmEntry entry) -> {
                advanceTo(entry.bornMillis());
                lapsed.remove(entry.id());
                put(entry);
            }
            case StmReinforced change -> find(change.id()).ifPresent(entry -> put(entry.with(change)));
            case StmMarked marked -> marked.ids().forEach(id -> mark(id, marked.state(), marked.at()));
            case StmForgotten(List<Hash> ids, StmForgotten.Reason reason) -> {
                for (Hash id : ids) {
                    if (reason == StmForgotten.Reason.WITHDRAWN) {
                        archive.remove(id);
                        lapsed.remove(id);
                    } else find(id).ifPresent(entry -> lapse(entry, reason == StmForgotten.Reason.EVICTED));
                    remove(id);
                }
            }
            case StmClock clock -> advanceTo(clock.millis());
        }
    }

    private void mark(Hash id, StmEntry.State state, Instant at) {
        find(id).ifPresent(entry -> {
            switch (state) {
                case CONSENSUS -> archive(entry);
                case REJECTED -> put(entry.in(state, at, entry.retries() + 1));
                case EXPIRED -> remove(id);
                case PENDING, VOTING -> put(entry.in(state, at, entry.retries()));
            }
        });
    }

    /** A change of state that no event stands for. */
    void turn(StmEntry entry, StmEntry.State state, Instant now) {
        put(entry.in(state, now, entry.retries()));
    }

    /** The entry with another vector; no event stands for that either. */
    void reembed(StmEntry entry) {
        put(entry);
    }

    void advanceTo(long millis) {
        clockMillis = Math.max(clockMillis, millis);
    }

    long clockMillis() {
        return clockMillis;
    }

    Duration age(StmEntry entry) {
        return Duration.ofMillis(Math.max(0, clockMillis - entry.bornMillis()));
    }

    Optional<StmEntry> find(Hash id) {
        return Optional.ofNullable(live.get(id));
    }

    /** The entries, by claim id. */
    Collection<StmEntry> entries() {
        return Collections.unmodifiableCollection(live.values());
    }

    int size() {
        return live.size();
    }

    int archived() {
        return archive.size();
    }

    /** True when the claim went to long-term memory and the document {@code uri} had said it by then. */
    boolean archivedFrom(Hash id, String uri) {
        return archive.getOrDefault(id, List.of()).contains(uri);
    }

    boolean isArchived(Hash id) {
        return archive.containsKey(id);
    }

    /** The entries of this wording, by claim id. */
    Collection<Hash> worded(String wording) {
        return Collections.unmodifiableCollection(byWording.getOrDefault(wording, new TreeSet<>()));
    }

    /** The first {@code max} entries that may be nominated and are at least {@code minAge} old. */
    List<StmEntry> nominable(int max, Duration minAge, Set<Hash> without, Instant now) {
        return nominable.first(max, minAge, without, now).stream()
                .flatMap(id -> find(id).stream())
                .toList();
    }

    /** The number of entries that give way to no other: those that may be nominated, or are. */
    int awaited() {
        return nominable.size() + voting;
    }

    boolean anyWaits() {
        return !nominable.isEmpty();
    }

    private void put(StmEntry entry) {
        nominable.put(entry);
        StmEntry before = live.put(entry.id(), entry);
        if (entry.state() == StmEntry.State.VOTING) voting++;
        if (before != null && before.state() == StmEntry.State.VOTING) voting--;
        if (before == null)
            byWording
                    .computeIfAbsent(Wording.key(entry.claim()), key -> new TreeSet<>())
                    .add(entry.id());
    }

    private void remove(Hash id) {
        StmEntry gone = live.remove(id);
        if (gone == null) return;
        if (gone.state() == StmEntry.State.VOTING) voting--;
        nominable.remove(id);
        String wording = Wording.key(gone.claim());
        byWording.computeIfPresent(wording, (key, ids) -> {
            ids.remove(id);
            return ids.isEmpty() ? null : ids;
        });
    }

    private void lapse(StmEntry entry, boolean evicted) {
        lapsed.put(entry.id(), StmLapsed.of(entry, evicted));
        if (lapsed.size() > archiveCapacity) lapsed.pollFirstEntry();
    }

    /** The claims that left without being promoted, the oldest first. */
    List<StmLapsed> lapsed() {
        return List.copyOf(lapsed.values());
    }

    Optional<StmLapsed> lapsed(Hash id) {
        return Optional.ofNullable(lapsed.get(id));
    }

    private void archive(StmEntry entry) {
        remove(entry.id());
        TreeSet<String> uris = new TreeSet<>(archive.getOrDefault(entry.id(), List.of()));
        entry.sources().forEach(source -> uris.add(source.uri()));
        archive.remove(entry.id());
        archive.put(entry.id(), List.copyOf(uris));
        while (archive.size() > archiveCapacity) archive.pollFirstEntry();
    }
}
