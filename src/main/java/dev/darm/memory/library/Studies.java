package dev.darm.memory.library;

import dev.darm.codec.Hash;
import java.util.ArrayList;
import java.util.Collection;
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
 * one costs the same however many wait.
 */
final class Studies {

    private final LinkedHashSet<Hash> waiting = new LinkedHashSet<>();

    /** Those handed out, with their documents: versions of one document are studied one after the other. */
    private final Map<Hash, String> running = new HashMap<>();

    /** Documents of which a version runs or rests. */
    private final Set<String> busy = new HashSet<>();

    /** Put off until the next round: there was no room for them, or a step failed. */
    private final Set<Hash> resting = new LinkedHashSet<>();

    void add(Hash content) {
        if (!running.containsKey(content) && !resting.contains(content)) waiting.add(content);
    }

    /** Puts these in the place of all that wait or rest; what is being studied goes on. */
    void setAll(Collection<Hash> contents) {
        waiting.clear();
        resting.clear();
        busy.clear();
        busy.addAll(running.values());
        contents.forEach(this::add);
    }

    /** Takes up again what was put off, before what came later. */
    void rested() {
        if (resting.isEmpty()) return;
        List<Hash> all = new ArrayList<>(resting);
        all.addAll(waiting);
        setAll(all);
    }

    /**
     * The next version of a document that no running study is about; it runs from now on.
     *
     * @param uris the document of a version; empty when it is no longer to be studied, which drops it
     */
    Optional<Hash> next(Function<Hash, Optional<String>> uris) {
        for (Iterator<Hash> all = waiting.iterator(); all.hasNext(); ) {
            Hash content = all.next();
            Optional<String> uri = uris.apply(content);
            if (uri.isPresent() && busy.contains(uri.get())) continue;
            all.remove();
            if (uri.isEmpty()) continue;
            running.put(content, uri.get());
            busy.add(uri.get());
            return Optional.of(content);
        }
        return Optional.empty();
    }

    void done(Hash content) {
        String uri = running.remove(content);
        if (uri != null) busy.remove(uri);
        waiting.remove(content);
    }

    /** Puts a study off; later versions of its document wait for it. */
    void failed(Hash content) {
        if (running.remove(content) != null) resting.add(content);
    }

    int runningCount() {
        return running.size();
    }

    int size() {
        return waiting.size() + running.size() + resting.size();
    }

    /** Those that wait, run or rest. */
    Stream<Hash> all() {
        return Stream.of(waiting, running.keySet(), resting).flatMap(Set::stream);
    }
}
