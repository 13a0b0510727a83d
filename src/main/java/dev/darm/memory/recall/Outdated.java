package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.memory.recall.RecallMessage.Taught;
import dev.darm.memory.recall.ShardedCache.Why;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The memories whose vector an earlier encoder made, and which wait to be encoded anew, one small batch after the
 * other.
 */
final class Outdated {

    private final int batch;
    private final ArrayDeque<Purpose> waiting = new ArrayDeque<>();
    private final Set<Purpose> underWay = new HashSet<>();

    Outdated(int batch) {
        this.batch = batch;
    }

    void add(Collection<? extends Purpose> more) {
        waiting.addAll(more);
    }

    /** The next batch; empty while the one before is under way, or when nothing waits. */
    List<Purpose> next() {
        if (!underWay.isEmpty()) return List.of();
        List<Purpose> next = new ArrayList<>();
        while (next.size() < batch && !waiting.isEmpty()) {
            Purpose one = waiting.remove();
            if (underWay.add(one)) next.add(one);
        }
        return next;
    }

    boolean isUnderWay(Purpose one) {
        return underWay.contains(one);
    }

    /** {@code one} of the batch has come to its end. */
    void ended(Purpose one) {
        underWay.remove(one);
    }

    int size() {
        return waiting.size() + underWay.size();
    }

    /** The text to encode for {@code one}; empty when it is gone. */
    static Optional<String> textOf(Purpose one, Holdings holdings, ShardedCache cache) {
        return switch (one) {
            case Purpose.ForEntry(Hash commitment) ->
                holdings.entry(commitment)
                        .filter(Holdings::holds)
                        .map(entry -> entry.claim().text());
            case Purpose.ForTaught(Taught taught, Why _) ->
                Optional.of(taught.question()).filter(question -> cache.knows(question, taught.commitment()));
            case Purpose.ForLookup _, Purpose.ForMeaning _ -> Optional.empty();
        };
    }
}
