package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.LibraryMessage.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The newest version of each document that this node has heard of. One without a passage says that the document was withdrawn. For a
 * {@linkplain AgentSource#isPart part of a word} that holds whatever the times are (a two-phase set, Shapiro et al. 2011): one node may keep it while
 * another takes it back.
 */
final class CurrentVersions {

    /** The time that a withdrawal is given. Chosen. */
    static final Duration WITHDRAWING = Duration.ofMinutes(10);

    /** The time within which a feed has its second copy. Chosen. */
    private static final Duration COPYING = Duration.ofMinutes(2);

    private final TreeMap<String, Entry> byUri = new TreeMap<>();
    private final Set<String> withdrawn = new HashSet<>();

    /** The version that the newest one replaced. */
    private final Map<String, Hash> replaced = new HashMap<>();

    /** The documents of which an older version was heard of only after a newer one, as by a node that took an edit while it started. */
    private final Set<String> editedUnawares = new HashSet<>();

    /** Of the documents whose newest version is kept elsewhere, the node that said so last. */
    private final Map<String, String> keepers = new HashMap<>();

    private final Map<String, Instant> left = new HashMap<>();

    private final ToldWords words = new ToldWords();
    private final LatestWords latest = new LatestWords();

    /** Takes {@code entry} in unless a newer version is known. */
    void note(Entry entry) {
        Entry known = byUri.get(entry.uri());
        if (known != null && !replaces(entry, known)) {
            if (!known.content().equals(entry.content()) && !wasEdited(entry.uri())) editedUnawares.add(entry.uri());
            return;
        }
        byUri.put(entry.uri(), entry);
        keepers.remove(entry.uri());
        if (known != null && !known.content().equals(entry.content())) replaced.put(entry.uri(), known.content());
        if (known != null) {
            latest.remove(known);
            words.remove(known);
        }
        if (saysNothing(entry)) {
            withdrawn.add(entry.uri());
        } else {
            withdrawn.remove(entry.uri());
            words.add(entry);
            latest.add(entry);
        }
    }

    /** {@code node} says that it keeps {@code entry}, which was noted. */
    void isAt(String node, Entry entry) {
        find(entry.uri())
                .filter(known -> known.content().equals(entry.content()))
                .ifPresent(known -> keepers.put(known.uri(), node.intern()));
    }

    /** A node that said that it keeps the newest version of {@code uri}; none where that lies here. */
    Optional<String> keeper(String uri) {
        return Optional.ofNullable(keepers.get(uri));
    }

    /** {@code node} takes back all that it said; whether it had said anything. */
    boolean forgetKeeper(String node) {
        return keepers.values().removeIf(node::equals);
    }

    /** The newest version of {@code uri}, unless it is a withdrawal or another node says that it keeps it. */
    Optional<Entry> withoutKeeper(String uri) {
        return withdrawn.contains(uri) || keepers.containsKey(uri) ? Optional.empty() : find(uri);
    }

    /** Whether {@code content} is the newest version of {@code uri}, and no withdrawal. */
    boolean says(String uri, Hash content) {
        return !withdrawn.contains(uri)
                && find(uri).filter(newest -> newest.content().equals(content)).isPresent();
    }

    /** Of all documents that were heard of, in order. */
    Stream<String> uris() {
        return byUri.keySet().stream();
    }

    /** {@code node} is out of reach from {@code now} on. */
    void left(String node, Instant now) {
        left.put(node, now);
    }

    /** Whether some node can be trusted to keep {@code newest}: who said so is in reach, or was for long enough to make a copy. A withdrawal needs none. */
    boolean isKept(Entry newest, Set<String> inReach) {
        String keeper = keepers.get(newest.uri());
        return withdrawn.contains(newest.uri())
                || keeper != null
                        && (inReach.contains(keeper)
                                || left.getOrDefault(keeper, Instant.MIN)
                                        .isAfter(newest.at().plus(COPYING)));
    }

    private boolean replaces(Entry entry, Entry known) {
        if (AgentSource.isPart(entry.uri()) && saysNothing(entry) != withdrawn.contains(known.uri()))
            return saysNothing(entry);
        return entry.at().isAfter(known.at());
    }

    static boolean saysNothing(Entry entry) {
        return entry.content().equals(new Document(entry.uri(), Instant.EPOCH, List.of()).content());
    }

    /** The version that is the newest so far, where {@code entry} is news and withdraws it. */
    Optional<Hash> withdrawnBy(Entry entry) {
        return find(entry.uri())
                .filter(known -> replaces(entry, known) && !withdrawn.contains(known.uri()) && saysNothing(entry))
                .map(Entry::content);
    }

    /** Whether to feed {@code content} now would change nothing. An old withdrawal that is asked for again is carried out again, for it has left something standing. */
    boolean isUnchanged(String uri, Hash content, Instant now) {
        Entry known = byUri.get(uri);
        if (known == null) return false;
        if (!known.content().equals(content)) return withdrawn.contains(uri) && AgentSource.isPart(uri);
        return !(withdrawn.contains(uri) && now.isAfter(known.at().plus(WITHDRAWING)));
    }

    Optional<Entry> find(String uri) {
        return Optional.ofNullable(byUri.get(uri));
    }

    /** The version that {@code content} replaces, whether or not it was heard of before. */
    Optional<Hash> before(String uri, Hash content) {
        return find(uri)
                .map(Entry::content)
                .filter(newest -> !newest.equals(content))
                .or(() -> Optional.ofNullable(replaced.get(uri)));
    }

    /** Whether two versions of it were heard of. */
    boolean wasEdited(String uri) {
        return replaced.containsKey(uri) || editedUnawares.contains(uri);
    }

    /** How many documents were heard of and are not withdrawn. */
    int size() {
        return byUri.size() - withdrawn.size();
    }

    /** The versions of the documents of {@code source} that were not withdrawn, by URI. */
    SortedMap<String, Hash> of(SourceScope source) {
        TreeMap<String, Hash> found = new TreeMap<>();
        for (Entry entry : byUri.tailMap(source.name(), true).values()) {
            if (!entry.uri().startsWith(source.name())) break;
            if (source.covers(entry.uri()) && !withdrawn.contains(entry.uri())) found.put(entry.uri(), entry.content());
        }
        return found;
    }

    /** The latest words of {@code agent} on {@code project}, at most {@code most} words; the newest first. */
    Map<String, Hash> latest(String agent, String project, int most) {
        return latest.of(agent, project, most);
    }

    /** At most {@code most} of the words of agents about {@code things}, or about anything when it is empty, that are for {@code asker}; the newest first. */
    Map<String, Hash> about(Collection<String> things, Optional<Asker> asker, int most) {
        LinkedHashMap<String, Hash> found = new LinkedHashMap<>();
        for (Entry word : words.about(
                things, told -> asker.map(one -> one.sees(told.uri())).orElse(true), most))
            found.put(word.uri(), word.content());
        return found;
    }
}
