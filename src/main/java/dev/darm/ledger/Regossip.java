package dev.darm.ledger;

import dev.darm.ledger.block.Payload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The payloads that a node tells the validators again, for a message may be lost. Mostly they wait because the validators are busy, and telling them makes those busier:
 * where each of thirteen told all others of a block's worth at every tick, they did nothing else any more. So a node repeats its own payloads, ever more seldom; and of
 * those of others, whose node may be gone, only the oldest, which is enough to make every validator begin a height.
 */
final class Regossip {

    /** In one message. */
    private static final int MOST_PAYLOADS = 1_024;

    /** In ticks; a power of two. */
    private static final int LONGEST_PAUSE = 8;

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
            return ticks < LONGEST_PAUSE ? Long.bitCount(ticks) == 1 : ticks % LONGEST_PAUSE == 0;
        }
    }

    private final Wait own = new Wait();
    private final Wait any = new Wait();

    /** To be called at each tick: what to tell now, at most {@code mostBytes} of content; mostly nothing. */
    List<Payload> due(Mempool mempool, long mostBytes) {
        List<Payload> submitted = mempool.firstOwn(MOST_PAYLOADS, mostBytes);
        List<Payload> oldest = mempool.first(1, mostBytes);
        boolean anyDue = any.isDue(oldest) && any.ticks >= LEFT_TO_ITS_NODE;
        boolean ownDue = own.isDue(submitted);
        if (!anyDue || submitted.containsAll(oldest)) return ownDue ? submitted : List.of();
        if (!ownDue) return oldest;
        long room = mostBytes - oldest.getFirst().size();
        return Stream.concat(oldest.stream(), mempool.firstOwn(MOST_PAYLOADS - 1, room).stream())
                .toList();
    }

    /** A node has come into reach, and has heard nothing yet. */
    void metAnother() {
        own.ticks = 0;
    }
}
