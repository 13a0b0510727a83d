package dev.darm.memory.longterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.SourceRef;
import java.nio.charset.StandardCharsets;

/**
 * A passage that a voter fetched itself, both hashes blinded by the item's salt ({@link Disclosure#blind}); in a contest by
 * the salt of its challenge, so that the chain alone tells whether two votes name the same passage.
 *
 * @param source of the document's URI, or of the agent's name: all passages of one document are one source, whatever their parts, and so are all words of one agent
 * @param passage of the passage's content hash
 */
public record FetchedPassage(Hash source, Hash passage) implements Canonical, Comparable<FetchedPassage> {

    static final int BYTES = 2 * Hash.LENGTH;

    public static FetchedPassage of(Disclosure disclosure, SourceRef source) {
        return of(disclosure.salt(), source);
    }

    public static FetchedPassage of(Hash salt, SourceRef source) {
        return new FetchedPassage(
                Disclosure.blind(salt, origin(source.uri()).getBytes(StandardCharsets.UTF_8)),
                Disclosure.blind(salt, source.passage().toBytes()));
    }

    private static String origin(String uri) {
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
