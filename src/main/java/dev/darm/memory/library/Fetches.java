package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.library.LibraryMessage.Ask;
import dev.darm.memory.library.LibraryMessage.Found;
import dev.darm.memory.library.LibraryMessage.Here;
import dev.darm.memory.library.LibraryMessage.Overdue;
import dev.darm.world.Effects;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The passages and documents that this node is fetching. It asks one node after the other, and the next when one has not got it or has been silent for {@link
 * LibraryCore#PATIENCE}. A late answer is taken as long as others are being asked, and of a passage for {@link #GRACE} after that: mostly only two nodes have it at all.
 */
final class Fetches {

    /** Not for a document, for which people wait. Chosen. */
    private static final Duration GRACE = Duration.ofSeconds(6);

    private static final class Fetch {
        final Hash hash;
        final boolean document;
        final long ticket;

        /** The nodes that are still to be asked. */
        final ArrayDeque<String> next;

        /** The numbers of its requests and of its grace; only the last has a timer. */
        final List<Long> requests = new ArrayList<>();

        boolean hadGrace;

        Fetch(Hash hash, boolean document, long ticket, Collection<String> nodes) {
            this.hash = hash;
            this.document = document;
            this.ticket = ticket;
            this.next = new ArrayDeque<>(nodes);
        }
    }

    private final String self;
    private final LongSupplier numbers;

    /** By the number of each request that has had no answer. */
    private final Map<Long, Fetch> unanswered = new HashMap<>();

    /** @param numbers gives each request one that no other of this library has */
    Fetches(String self, LongSupplier numbers) {
        this.self = self;
        this.numbers = numbers;
    }

    /** Asks {@code nodes} in their order for a passage or a whole {@code document}; the ticket gets a {@link Found}. */
    void begin(
            Hash hash,
            boolean document,
            long ticket,
            Collection<String> nodes,
            Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        askNext(new Fetch(hash, document, ticket, nodes), out);
    }

    /** These nodes have come into reach, and are asked after the others. */
    void mayAsk(Collection<String> nodes) {
        unanswered.forEach((request, fetch) -> {
            if (isLast(request, fetch)) fetch.next.addAll(nodes);
        });
    }

    void answered(Here here, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Fetch fetch = unanswered.remove(here.request());
        if (fetch == null) return;
        Optional<Hash> came = fetch.document
                ? here.document().map(Document::content)
                : here.passage().map(Passage::hash);
        boolean found = came.equals(Optional.of(fetch.hash));
        boolean awaited = isLast(here.request(), fetch) || fetch.hadGrace && waitsForNobody(fetch);
        if (!found && !awaited) return;
        out.cancel(LibraryCore.timer(fetch.requests.getLast()));
        if (found) end(fetch, new Found(here.passage(), here.document()), out);
        else askNext(fetch, out);
    }

    /** The time for a request is over; one that is not of a fetch is passed over. */
    void overdue(long request, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Fetch fetch = unanswered.get(request);
        if (fetch != null && isLast(request, fetch)) askNext(fetch, out);
    }

    /** Whether only its grace is left. */
    private boolean waitsForNobody(Fetch fetch) {
        return fetch.next.isEmpty()
                && fetch.requests.stream().filter(unanswered::containsKey).count() == 1;
    }

    private static boolean isLast(long request, Fetch fetch) {
        return fetch.requests.getLast() == request;
    }

    private void askNext(Fetch fetch, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        String node = fetch.next.poll();
        if (node != null) {
            long request = await(fetch, LibraryCore.PATIENCE, out);
            out.send(node, new Ask(self, request, fetch.hash, fetch.document));
        } else if (!fetch.document && !fetch.hadGrace && fetch.requests.stream().anyMatch(unanswered::containsKey)) {
            fetch.hadGrace = true;
            await(fetch, GRACE, out);
        } else end(fetch, new Found(Optional.empty(), Optional.empty()), out);
    }

    /** Sets a timer, and gives its number. */
    private long await(Fetch fetch, Duration time, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        long number = numbers.getAsLong();
        fetch.requests.add(number);
        unanswered.put(number, fetch);
        out.schedule(LibraryCore.timer(number), time, new Overdue(number));
        return number;
    }

    private void end(Fetch fetch, Found found, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        fetch.requests.forEach(unanswered::remove);
        out.reply(fetch.ticket, found);
    }
}
