package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.library.LibraryMessage.Entry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/** The latest words of each agent on each project, so that a word is known as said from the moment it was taken in. */
final class LatestWords {

    /** The order in which words were told, the last first. */
    static final Comparator<Entry> NEWEST_FIRST =
            Comparator.comparing(Entry::at).reversed().thenComparing(Entry::uri);

    private record Speaker(String agent, String project) {}

    private final Map<Speaker, TreeSet<Entry>> bySpeaker = new HashMap<>();

    /** Does nothing when {@code entry} is no word of an agent. */
    void add(Entry entry) {
        AgentSource.of(entry.uri())
                .ifPresent(word -> bySpeaker
                        .computeIfAbsent(new Speaker(word.agent(), word.project()), any -> new TreeSet<>(NEWEST_FIRST))
                        .add(entry));
    }

    void remove(Entry entry) {
        AgentSource.of(entry.uri())
                .ifPresent(word ->
                        bySpeaker.computeIfPresent(new Speaker(word.agent(), word.project()), (speaker, words) -> {
                            words.remove(entry);
                            return words.isEmpty() ? null : words;
                        }));
    }

    /** At most {@code most} words of {@code agent} on {@code project}; the newest first. */
    Map<String, Hash> of(String agent, String project, int most) {
        LinkedHashMap<String, Hash> found = new LinkedHashMap<>();
        TreeSet<Entry> words = bySpeaker.get(new Speaker(agent, project));
        if (words != null) words.stream().limit(most).forEach(entry -> found.put(entry.uri(), entry.content()));
        return found;
    }
}
