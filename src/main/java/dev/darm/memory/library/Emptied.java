package dev.darm.memory.library;

import dev.darm.memory.claim.Document;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The documents that were fed without a passage at this node since its start, and have no newer version. Those that were emptied at other nodes are not
 * among them: no node can silence a source on another by saying so.
 */
public final class Emptied {

    /** Called by the library's actor, before the feeding is answered; it must not block. */
    @FunctionalInterface
    public interface Listener {

        /** @param empty false when a document that was emptied says something again */
        void changed(String uri, boolean empty);
    }

    private final Set<String> uris = new HashSet<>();
    private final Listener listener;

    Emptied(Listener listener) {
        this.listener = listener;
    }

    /** {@code document} is about to become the newest version. */
    void fed(Document document) {
        boolean empty = document.passages().isEmpty();
        if (empty) uris.add(document.uri());
        if (empty || uris.remove(document.uri())) listener.changed(document.uri(), empty);
    }

    /** Another node told of a version of {@code uri}; {@code saysSomething} tests the newest one. */
    void heardOf(String uri, Predicate<String> saysSomething) {
        if (uris.contains(uri) && saysSomething.test(uri)) {
            uris.remove(uri);
            listener.changed(uri, false);
        }
    }
}
