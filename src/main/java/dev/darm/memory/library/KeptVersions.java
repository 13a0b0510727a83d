package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.library.LibraryMessage.Entry;
import dev.darm.memory.library.LibraryMessage.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The versions of documents in this node's log, by the hashes of their contents. One that was put back after another stands for its latest time. */
final class KeptVersions {

    private final TreeMap<Hash, Version> versions = new TreeMap<>();

    /** Each in the latest record that has it. */
    private final Map<Hash, Place> passages = new HashMap<>();

    /** The versions that may have too few copies; all others had enough at the last look. */
    private final TreeMap<Hash, Version> doubtful = new TreeMap<>();

    void put(Hash content, Version version, List<Passage> its) {
        versions.put(content, version);
        doubtful.put(content, version);
        for (int i = 0; i < its.size(); i++) passages.put(its.get(i).hash(), new Place(version.record(), i));
    }

    @Nullable
    Version get(Hash content) {
        return versions.get(content);
    }

    SortedMap<Hash, Version> all() {
        return Collections.unmodifiableSortedMap(versions);
    }

    /** Heads or nodes in reach have changed, so any version may have too few copies. */
    void doubtAll() {
        doubtful.putAll(versions);
    }

    /** The versions that may have too few copies. Whoever finds that one has enough takes it out. */
    SortedMap<Hash, Version> doubtful() {
        return doubtful;
    }

    /** Whether it has {@code content} as it was fed {@code at} that time, or later; by milliseconds, for the log keeps no more of a time. */
    boolean has(Hash content, Instant at) {
        Version version = versions.get(content);
        return version != null && version.at().toEpochMilli() >= at.toEpochMilli();
    }

    /** Notes that {@code node} keeps {@code content} too. */
    void isAt(String node, Hash content) {
        Version version = versions.get(content);
        if (version != null) version.copies().add(node);
    }

    /** Notes that {@code node} keeps nothing, until it says otherwise, and gives the versions that it was known to keep. */
    List<Hash> forgetCopiesAt(String node) {
        List<Hash> were = new ArrayList<>();
        versions.forEach((content, version) -> {
            if (version.copies().remove(node)) were.add(content);
        });
        return were;
    }

    /** Of a passage, or of a whole {@code document}. */
    Optional<Place> place(Hash hash, boolean document) {
        if (!document) return Optional.ofNullable(passages.get(hash));
        return Optional.ofNullable(versions.get(hash)).map(version -> new Place(version.record(), -1));
    }

    /** The version {@code content}, if it was fed {@code after} that time and is the latest to have {@code passage}. */
    Stream<Version> saying(Hash content, Hash passage, Instant after) {
        Place place = passages.get(passage);
        return fed(content, after).filter(version -> place != null && place.record() == version.record());
    }

    /** The version {@code content}, if it was fed {@code after} that time. */
    Stream<Version> fed(Hash content, Instant after) {
        return Stream.ofNullable(versions.get(content))
                .filter(version -> version.at().isAfter(after));
    }

    List<Entry> entries() {
        return versions.entrySet().stream()
                .map(one -> new Entry(
                        one.getValue().uri(), one.getKey(), one.getValue().at()))
                .toList();
    }

    /** How many of {@code contents} are versions of {@code fed}. */
    int count(Stream<Hash> contents, FedNames fed) {
        return (int) contents.map(versions::get)
                .filter(version -> version != null && fed.covers(version.uri()))
                .count();
    }
}
