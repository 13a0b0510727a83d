package dev.darm.memory.recall;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.Terms;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The places of an entry that is said under several headings. "The backup runs at 3 am" may stand under "Kettle server" and under "Teapot server": it is
 * found by both, and shown at the one that is asked for.
 */
final class EntryPlaces {

    /** So many of its sources are looked at. */
    private static final int MOST = 16;

    private EntryPlaces() {}

    /** The headings of the other sources that the first has not, as one text; without those of agents beside a document. */
    static String elsewhere(LongTermEntry entry) {
        if (entry.sources().size() == 1) return "";
        List<String> first = Headings.split(entry.heading());
        return entry.headings().subList(1, peers(entry)).stream()
                .flatMap(heading -> Headings.split(heading).stream())
                .filter(part -> !first.contains(part))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** {@code entry} led by the source whose headings have most of the {@code terms} that its text lacks; of equals the first. */
    static LongTermEntry asked(LongTermEntry entry, Collection<String> terms) {
        if (elsewhere(entry).isEmpty()) return entry;
        Set<String> lacking = new HashSet<>(terms);
        Terms.searchable(entry.claim().text()).forEach(lacking::remove);
        int best = 0;
        long most = 0;
        int peers = peers(entry);
        for (int at = 0; at < peers; at++) {
            long named = Terms.searchable(entry.headings().get(at)).stream()
                    .distinct()
                    .filter(lacking::contains)
                    .count();
            if (named > most) {
                best = at;
                most = named;
            }
        }
        return best == 0 ? entry : entry.ledBy(best);
    }

    /** How many of the first sources are documents, or where none is, agents. */
    private static int peers(LongTermEntry entry) {
        boolean told = AgentSource.of(entry.sources().getFirst().uri()).isPresent();
        return (int) entry.sources().stream()
                .limit(MOST)
                .takeWhile(source -> told || AgentSource.of(source.uri()).isEmpty())
                .count();
    }
}
