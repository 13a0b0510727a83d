package dev.darm.memory.library;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.ThingName;
import dev.darm.memory.library.LibraryMessage.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The sources of what agents told, by the things that they told of, so that what is known of one thing is found without a look at the rest. */
final class ToldWords {

    private final TreeSet<Entry> all = new TreeSet<>(LatestWords.NEWEST_FIRST);
    private final Map<String, TreeSet<Entry>> byMark = new HashMap<>();

    /** Does nothing when {@code word} is no word of an agent, or one that is about nothing by name. */
    void add(Entry word) {
        for (String mark : marks(word.uri())) {
            all.add(word);
            byMark.computeIfAbsent(mark, any -> new TreeSet<>(LatestWords.NEWEST_FIRST))
                    .add(word);
        }
    }

    void remove(Entry word) {
        for (String mark : marks(word.uri())) {
            all.remove(word);
            TreeSet<Entry> about = byMark.get(mark);
            if (about != null && about.remove(word) && about.isEmpty()) byMark.remove(mark);
        }
    }

    /** At most {@code most} of the {@code wanted} ones about {@code things}, or about anything when it is empty; the newest first. */
    List<Entry> about(Collection<String> things, Predicate<Entry> wanted, int most) {
        if (things.isEmpty()) return all.stream().filter(wanted).limit(most).toList();
        TreeSet<Entry> found = new TreeSet<>(LatestWords.NEWEST_FIRST);
        for (String thing : things) {
            TreeSet<Entry> about = byMark.get(ThingName.mark(thing));
            if (about != null) about.stream().filter(wanted).limit(most).forEach(found::add);
        }
        return new ArrayList<>(found).subList(0, Math.min(most, found.size()));
    }

    private static List<String> marks(String uri) {
        return AgentSource.of(uri).map(AgentSource::marks).orElse(List.of());
    }
}
