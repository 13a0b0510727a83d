package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The sources that were withdrawn at this node. Short-term memory hears of that when the empty version has been studied, and long-term memory with a block;
 * whoever has withdrawn something must not be answered from it meanwhile.
 */
final class WithdrawnSources {

    private final Set<String> uris = new HashSet<>();

    /** @param withdrawn false when it says something again */
    void note(String uri, boolean withdrawn) {
        if (withdrawn) uris.add(uri);
        else uris.remove(uri);
    }

    /** Whether {@code source} is one of them, unless {@code filter} asks for the past. */
    boolean hides(SourceRef source, MemoryFilter filter) {
        return filter.past().isEmpty() && uris.contains(source.uri());
    }

    /** Whether any source of {@code entry} is one of them. */
    boolean touches(LongTermEntry entry) {
        return !uris.isEmpty() && entry.sources().stream().anyMatch(source -> uris.contains(source.uri()));
    }

    /** {@code entry} without the sources that are {@linkplain #hides hidden}; empty where none is left that {@code filter} lets be seen. */
    Optional<LongTermEntry> rest(LongTermEntry entry, MemoryFilter filter) {
        if (filter.past().isPresent() || !touches(entry)) return Optional.of(entry);
        return Optional.of(entry.mentions().stream()
                        .filter(mention -> !hides(mention.source(), filter))
                        .toList())
                .filter(left -> !left.isEmpty())
                .map(entry::saidAt)
                .filter(rest -> filter.isSeen(rest.sources()));
    }
}
