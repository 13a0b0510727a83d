package dev.darm.memory.library;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.ThingName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The sources of what agents told, by the things that they told of, so that what is known of one thing is found without a look at the rest. */
final class ToldWords {

    /** The order in which they were told, the last first; those of one day in any order. */
    private static final Comparator<String> NEWEST_FIRST = Comparator.<String, String>comparing(
                    uri -> uri.substring(uri.lastIndexOf('/') + 1))
            .reversed()
            .thenComparing(Comparator.naturalOrder());

    private final TreeSet<String> all = new TreeSet<>(NEWEST_FIRST);
    private final Map<String, TreeSet<String>> byMark = new HashMap<>();

    /** Does nothing when {@code uri} is no word of an agent, or one that is about nothing by name. */
    void add(String uri) {
        for (String mark : marks(uri)) {
            all.add(uri);
            byMark.computeIfAbsent(mark, any -> new TreeSet<>(NEWEST_FIRST)).add(uri);
        }
    }

    void remove(String uri) {
        for (String mark : marks(uri)) {
            all.remove(uri);
            TreeSet<String> about = byMark.get(mark);
            if (about != null && about.remove(uri) && about.isEmpty()) byMark.remove(mark);
        }
    }

    /** At most {@code most} of the {@code wanted} ones about {@code things}, or about anything when it is empty; the newest first. */
    List<String> about(Collection<String> things, Predicate<String> wanted, int most) {
        if (things.isEmpty()) return all.stream().filter(wanted).limit(most).toList();
        TreeSet<String> found = new TreeSet<>(NEWEST_FIRST);
        for (String thing : things) {
            TreeSet<String> about = byMark.get(ThingName.mark(thing));
            if (about != null) about.stream().filter(wanted).limit(most).forEach(found::add);
        }
        return new ArrayList<>(found).subList(0, Math.min(most, found.size()));
    }

    private static List<String> marks(String uri) {
        return AgentSource.of(uri).map(AgentSource::marks).orElse(List.of());
    }
}
