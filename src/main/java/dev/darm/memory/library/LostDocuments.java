package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.library.LibraryMessage.Catalogue;
import dev.darm.memory.library.LibraryMessage.Entry;
import dev.darm.memory.library.LibraryMessage.Lost;
import dev.darm.world.Deadline;
import dev.darm.world.Effects;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The search for lost documents: those that this node has heard of, and that nobody keeps since a node came back without its data.
 *
 * <p>Of a document that lies elsewhere a node knows one keeper only. So whoever finds that another has lost copies tells all what it keeps itself, and
 * what nobody has spoken for some time after that is lost. A node that has started since has never heard of these: it finds them among the
 * {@linkplain Library.Sources sources of long-term memory}.
 */
final class LostDocuments {

    private final String self;
    private final KeptVersions versions;
    private final CurrentVersions current;

    /** The versions of this node that others kept too before they came back, and have not spoken for since. */
    private final Map<String, Set<Hash>> keptBefore = new TreeMap<>();

    private boolean doubts;
    private Deadline told = Deadline.NEVER;
    private Deadline heard = Deadline.NEVER;
    private List<String> lost = List.of();

    private final Set<String> unheard = new HashSet<>();

    LostDocuments(String self, KeptVersions versions, CurrentVersions current) {
        this.self = self;
        this.versions = versions;
        this.current = current;
    }

    /** {@code node} takes back all that it said it keeps; whether some of that lies here too. */
    boolean forget(String node, Instant now) {
        doubts |= current.forgetKeeper(node);
        List<Hash> shared = versions.forgetCopiesAt(node);
        if (!shared.isEmpty())
            keptBefore.computeIfAbsent(node, _ -> new HashSet<>()).addAll(shared);
        told = Deadline.after(now, LibraryCore.CALM);
        heard = Deadline.after(now, LibraryCore.CALM.multipliedBy(2));
        return !shared.isEmpty();
    }

    /** The catalogue of {@code node} has {@code entry}. */
    void isAt(String node, Entry entry) {
        versions.isAt(node, entry.content());
        if (versions.get(entry.content()) == null) current.isAt(node, entry);
        keptBefore.computeIfPresent(node, (_, left) -> left.remove(entry.content()) && left.isEmpty() ? null : left);
    }

    /** Whether {@link #look} has something left to do. */
    boolean isDue() {
        return doubts || !keptBefore.isEmpty();
    }

    void look(Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (!keptBefore.isEmpty() && told.isOver(now)) {
            Catalogue.inParts(self, versions.entries(), LibraryCore.CATALOGUE_MAX)
                    .forEach(out::sendOthers);
            keptBefore.clear();
        }
        if (!doubts || !heard.isOver(now)) return;
        doubts = false;
        List<String> before = lost;
        lost = current.uris().filter(this::isLost).toList();
        if (!lost.isEmpty() && !lost.equals(before)) out.publish(new Lost(lost));
    }

    /** How many of those that were found have neither turned up, nor been fed again or withdrawn. */
    int count() {
        unheard.removeIf(uri -> current.find(uri).isPresent());
        return unheard.size() + (int) lost.stream().filter(this::isLost).count();
    }

    /** Takes those of {@code sources} for lost of which nobody has told, and gives them. Not words of agents: nobody could feed one again, and so end the alarm. */
    List<String> unheardOf(List<String> sources) {
        List<String> found = sources.stream()
                .filter(uri -> current.find(uri).isEmpty() && !uri.startsWith(AgentSource.SCHEME))
                .toList();
        unheard.addAll(found);
        return found;
    }

    private boolean isLost(String uri) {
        return current.withoutKeeper(uri)
                .filter(newest -> versions.get(newest.content()) == null)
                .isPresent();
    }
}
