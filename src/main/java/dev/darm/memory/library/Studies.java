package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The versions of documents that this node is to study, in their order, and those that it studies now. A look for the next
 * one costs the same however many wait. Words of agents, changes and new documents have a lane each, so that much of one kind keeps no other waiting. So have notes:
 * the first few new documents that come after a pause, while an import still waits.
 */
final class Studies {

    /** The documents of one import come sooner after each other. Chosen. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Whoever feeds more at once does not wait for each. Chosen. */
    private static final int FEW = 8;

    private final KeptVersions versions;
    private final Lane words = new Lane();
    private final Lane changes = new Lane();
    private final Lane documents = new Lane();
    private final Lane notes = new Lane();
    private final List<Lane> lanes = new ArrayList<>(List.of(changes, words, notes, documents));

    /** Those of the lane of notes, also while they rest. */
    private final Set<Hash> overtaking = new HashSet<>();

    private Instant lastFed = Instant.EPOCH;
    private int mayOvertake;

    /** Documents of which a version runs or rests. */
    private final Set<String> busy = new HashSet<>();

    /** Put off until the next round: there was no room for them, or a step failed. */
    private final Set<Hash> resting = new LinkedHashSet<>();

    private static final class Lane {
        final LinkedHashSet<Hash> waiting = new LinkedHashSet<>();

        /** Those handed out, with their documents: versions of one document are studied one after the other. */
        final Map<Hash, String> running = new HashMap<>();

        boolean has(Hash content) {
            return waiting.contains(content) || running.containsKey(content);
        }

        int size() {
            return waiting.size() + running.size();
        }
    }

    Studies(KeptVersions versions) {
        this.versions = versions;
    }

    void add(Hash content) {
        if (!has(content)) laneOf(content).waiting.add(content);
    }

    /** Whether it waits, runs or rests. */
    boolean has(Hash content) {
        return resting.contains(content) || lanes.stream().anyMatch(lane -> lane.has(content));
    }

    /** No version overtakes the one before it. */
    private Lane laneOf(Hash content) {
        Version version = versions.get(content);
        if (version == null) return documents;
        if (version.previous().isEmpty())
            return version.uri().startsWith(AgentSource.SCHEME) ? words : laneOfNew(content, version.at());
        return lanes.stream()
                .filter(lane -> lane.waiting.contains(version.previous().get()))
                .findFirst()
                .orElse(changes);
    }

    private Lane laneOfNew(Hash content, Instant fed) {
        if (fed.isAfter(lastFed)) {
            if (fed.isAfter(lastFed.plus(PAUSE)))
                mayOvertake = documents.waiting.isEmpty() && resting.isEmpty() ? 0 : FEW;
            lastFed = fed;
            if (mayOvertake > 0 && overtaking.add(content)) mayOvertake--;
        }
        return overtaking.contains(content) ? notes : documents;
    }

    /** Puts these in the place of all that wait or rest; what is being studied goes on. */
    void setAll(Collection<Hash> contents) {
        resting.clear();
        busy.clear();
        for (Lane lane : lanes) {
            lane.waiting.clear();
            busy.addAll(lane.running.values());
        }
        contents.forEach(this::add);
        overtaking.removeIf(content -> !notes.has(content));
    }

    /** Takes up again what was put off, before what came later. */
    void rested() {
        if (resting.isEmpty()) return;
        List<Hash> all = new ArrayList<>(resting);
        for (Lane lane : lanes) all.addAll(lane.waiting);
        setAll(all);
    }

    /**
     * The next version of a document that no running study is about; it runs from now on.
     *
     * @param most that may run in each lane
     * @param uris the document of a version; empty when it is no longer to be studied, which drops it
     */
    Optional<Hash> next(int most, Function<Hash, Optional<String>> uris) {
        for (int tried = 0; tried < lanes.size(); tried++) {
            // by turns, for a node whose battery is low begins one study a round
            Collections.rotate(lanes, -1);
            Optional<Hash> next = next(lanes.getLast(), most, uris);
            if (next.isPresent()) return next;
        }
        return Optional.empty();
    }

    private Optional<Hash> next(Lane lane, int most, Function<Hash, Optional<String>> uris) {
        if (lane.running.size() >= most) return Optional.empty();
        for (Iterator<Hash> all = lane.waiting.iterator(); all.hasNext(); ) {
            Hash content = all.next();
            Optional<String> uri = uris.apply(content);
            if (uri.isPresent() && busy.contains(uri.get())) continue;
            all.remove();
            if (uri.isEmpty()) continue;
            lane.running.put(content, uri.get());
            busy.add(uri.get());
            return Optional.of(content);
        }
        return Optional.empty();
    }

    void done(Hash content) {
        overtaking.remove(content);
        for (Lane lane : lanes) {
            String uri = lane.running.remove(content);
            if (uri != null) busy.remove(uri);
            lane.waiting.remove(content);
        }
    }

    /** Puts a study off; later versions of its document wait for it. */
    void failed(Hash content) {
        for (Lane lane : lanes) if (lane.running.remove(content) != null) resting.add(content);
    }

    int size() {
        return lanes.stream().mapToInt(Lane::size).sum() + resting.size();
    }

    /** Those that wait, run or rest. */
    Stream<Hash> all() {
        return Stream.concat(
                        lanes.stream().flatMap(lane -> Stream.of(lane.waiting, lane.running.keySet())),
                        Stream.of(resting))
                .flatMap(Set::stream);
    }
}
