package dev.darm.memory.library;

import dev.darm.memory.claim.Document;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.function.Predicate;

/**
 * The documents that were fed without a passage at this node lately, and have no newer version. Those that were emptied at other nodes are not
 * among them: no node can silence a source on another by saying so.
 */
public final class Emptied {

    /** Called by the library's actor, before the feeding is answered; it must not block. */
    @FunctionalInterface
    public interface Listener {

        /** @param empty false when a document that was emptied says something again */
        void changed(String uri, boolean empty);
    }

    /** Longer than the ten minutes for which recall hides a withdrawn source; after these it needs no word that the source is back. */
    static final Duration KEPT = Duration.ofMinutes(15);

    /** With the time of each, the oldest first. */
    private final LinkedHashMap<String, Instant> uris = new LinkedHashMap<>();

    private final Listener listener;

    Emptied(Listener listener) {
        this.listener = listener;
    }

    /** {@code document} is about to become the newest version; {@code now} is on a clock that is never set. */
    void fed(Document document, Instant now) {
        while (!uris.isEmpty() && uris.firstEntry().getValue().plus(KEPT).isBefore(now)) uris.pollFirstEntry();
        boolean empty = document.passages().isEmpty();
        if (empty) uris.putLast(document.uri(), now);
        if (empty || uris.remove(document.uri()) != null) listener.changed(document.uri(), empty);
    }

    /** Another node told of a version of {@code uri}; {@code saysSomething} tests the newest one. */
    void heardOf(String uri, Predicate<String> saysSomething) {
        if (uris.containsKey(uri) && saysSomething.test(uri)) {
            uris.remove(uri);
            listener.changed(uri, false);
        }
    }
}
