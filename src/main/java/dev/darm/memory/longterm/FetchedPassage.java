package dev.darm.memory.longterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.SourceRef;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A passage that a voter fetched itself, both hashes blinded by the item's salt ({@link Disclosure#blind}); in a contest by
 * the salt of its challenge, so that the chain alone tells whether two votes name the same passage.
 *
 * @param source of the document's URI, or of its {@link #origin}: two passages of one document are one source
 * @param passage of the passage's content hash
 */
public record FetchedPassage(Hash source, Hash passage) implements Canonical, Comparable<FetchedPassage> {

    static final int BYTES = 2 * Hash.LENGTH;

    public static FetchedPassage of(Disclosure disclosure, SourceRef source) {
        return of(disclosure.salt(), source);
    }

    public static FetchedPassage of(Hash salt, SourceRef source) {
        return new FetchedPassage(
                Disclosure.blind(salt, source.uri().getBytes(StandardCharsets.UTF_8)),
                Disclosure.blind(salt, source.passage().toBytes()));
    }

    /** The same under the rule {@code count-sources}: its source is its {@link #origin}. */
    public static FetchedPassage ofOrigin(Hash salt, SourceRef source) {
        return of(salt, new SourceRef(origin(source.uri()), source.line(), source.passage()));
    }

    /** The same without its source, which is one that its side of a contest rests on already, and so has no further vote. */
    public FetchedPassage saidAgain() {
        return new FetchedPassage(Hash.ZERO, passage);
    }

    /** Those that more than half of {@code votes} name: in a quorum some of these are honest, so no liar makes one up. */
    public static SortedSet<FetchedPassage> namedByMost(List<ItemVote> votes) {
        TreeMap<FetchedPassage, Integer> readers = new TreeMap<>();
        for (ItemVote vote : votes)
            for (FetchedPassage read : new TreeSet<>(vote.evidence())) readers.merge(read, 1, Integer::sum);
        readers.values().removeIf(heads -> 2 * heads <= votes.size());
        return readers.navigableKeySet();
    }

    /** The one name of a document with all its parts, or of an agent with all its words. */
    public static String origin(String uri) {
        return AgentSource.of(uri)
                .map(word -> AgentSource.SCHEME + word.agent())
                .orElseGet(() -> Document.text(uri));
    }

    static FetchedPassage read(ByteReader from) {
        return new FetchedPassage(from.hash(), from.hash());
    }

    @Override
    public void write(ByteWriter to) {
        to.hash(source).hash(passage);
    }

    @Override
    public int compareTo(FetchedPassage other) {
        int bySource = source.compareTo(other.source);
        return bySource != 0 ? bySource : passage.compareTo(other.passage);
    }
}
