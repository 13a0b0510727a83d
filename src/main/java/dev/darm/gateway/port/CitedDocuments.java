package dev.darm.gateway.port;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * The versions of documents that replies have cited last. To fetch one from another node, for the line or the page of one claim, takes as long as all the
 * rest of a search. A version is named by its hash, so none gets stale. Safe for threads.
 */
final class CitedDocuments {
    /** The size of the objects of a passage without its characters, about; then that of a triple. */
    private static final int PASSAGE_BYTES = 64;

    private static final int TRIPLE_BYTES = 136;

    private final long room;
    private final LinkedHashMap<Hash, Document> kept = new LinkedHashMap<>(16, 0.75f, true);
    private long taken;

    /** @param room bytes of heap, by an estimate; 0 to keep none */
    CitedDocuments(long room) {
        this.room = room;
    }

    synchronized Optional<Document> find(Hash content) {
        return Optional.ofNullable(kept.get(content));
    }

    synchronized void keep(Hash content, Document document) {
        if (kept.putIfAbsent(content, document) == null) taken += bytes(document);
        while (taken > room) taken -= bytes(kept.pollFirstEntry().getValue());
    }

    private static long bytes(Document document) {
        long bytes = PASSAGE_BYTES;
        for (Passage passage : document.passages()) {
            int chars = passage.text().length();
            bytes += PASSAGE_BYTES + chars + (passage.triple().isPresent() ? TRIPLE_BYTES + chars : 0);
        }
        return bytes;
    }
}
