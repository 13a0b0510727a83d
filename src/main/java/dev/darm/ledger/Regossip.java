package dev.darm.ledger;

import dev.darm.ledger.block.Payload;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The payloads that a node tells the validators again, for a message may be lost. Mostly they wait because the validators are busy, and telling them makes those busier:
 * where each of thirteen told all others of a block's worth at every tick, they did nothing else any more. So a node repeats its own payloads, ever more seldom. Of
 * those of others, whose node may be gone, it tells all validators the oldest, which makes them begin a height, and one in turn the rest, which may wait behind one that
 * the others refuse.
 */
final class Regossip {

    /** In one message. */
    private static final int MOST_PAYLOADS = 1_024;

    /** For so many ticks a payload is left to the node that it came from. */
    private static final int LEFT_TO_ITS_NODE = 4;

    /** For how many ticks one payload has been the first of its kind. */
    private static final class Wait {
        private Optional<Payload> first = Optional.empty();
        private long ticks;

        /** Counts a tick; whether it is the 1st, 2nd, 4th or a further 8th for the first of {@code waiting}. */
        boolean isDue(List<Payload> waiting) {
            Optional<Payload> now = waiting.stream().findFirst();
            ticks = now.isPresent() && now.equals(first) ? ticks + 1 : 0;
            first = now;
            return Resending.isDue(ticks);
        }
    }

    private final Wait own = new Wait();
    private final Wait any = new Wait();

    /** Who was last told of all that waits. */
    private String toldLast;

    /** @param node its name, behind which its turns begin, so that not all tell the same one */
    Regossip(String node) {
        this.toldLast = node;
    }

    /**
     * To be called at each tick; mostly it tells nothing.
     *
     * @param mostBytes of content in one message
     * @param validators the others that are in reach
     */
    void tick(
            Mempool mempool, long mostBytes, NavigableSet<String> validators, BiConsumer<String, List<Payload>> tell) {
        List<Payload> submitted = mempool.firstOwn(MOST_PAYLOADS, mostBytes);
        if (own.isDue(submitted)) validators.forEach(one -> tell.accept(one, submitted));
        List<Payload> waiting = mempool.first(MOST_PAYLOADS, mostBytes);
        if (!any.isDue(waiting) || any.ticks < LEFT_TO_ITS_NODE || validators.isEmpty()) return;
        List<Payload> ofOthers =
                waiting.stream().filter(one -> !mempool.isOwn(one.hash())).toList();
        if (ofOthers.isEmpty()) return;
        toldLast = Objects.requireNonNullElse(validators.higher(toldLast), validators.getFirst());
        for (String one : validators) tell.accept(one, one.equals(toldLast) ? ofOthers : List.of(ofOthers.getFirst()));
    }

    /** A node has come into reach, and has heard nothing yet. One that comes and goes all the time does not keep the pauses at their shortest. */
    void metAnother() {
        if (own.ticks >= Resending.LONGEST_PAUSE) own.ticks = 0;
    }
}
