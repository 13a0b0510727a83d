package dev.darm.agent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The documents and claims that the fleet was fed and does not know yet, counted from what each node says of itself. The
 * word of a node that fell silent stands until it is missed, and others have counted what they take over.
 */
final class Outlook {

    /** How long the word of another node stands at most. */
    static final Duration KEPT = Duration.ofMinutes(1);

    /** How long it stands once that node is out of reach. */
    static final Duration HANDOVER = Duration.ofSeconds(6);

    /** Over how long the pace of learning is measured. */
    private static final Duration MEASURED = Duration.ofMinutes(1);

    /**
     * The work that waits on one node.
     *
     * @param documents that it has to read, or reads
     * @param claims that it will nominate, or that are voted on
     * @param perMinute claims that long-term memory gained in the last minute, as that node saw it
     */
    record Load(int documents, int claims, int perMinute) {

        static final Load NONE = new Load(0, 0, 0);

        boolean isNone() {
            return documents == 0 && claims == 0;
        }
    }

    private record Heard(Load load, long untilNanos) {}

    private record Learned(int claims, long atNanos) {}

    private final TreeMap<String, Heard> others = new TreeMap<>();
    private final ArrayDeque<Learned> learned = new ArrayDeque<>();
    private Load own = Load.NONE;

    Load own() {
        return own;
    }

    /** Updates this node's load by its own counts; {@code known} is the number of claims in its long-term memory. */
    void count(int documents, int claims, int known, long nanos) {
        // a rest says nothing of the pace
        if (own.isNone()) learned.clear();
        learned.addLast(new Learned(known, nanos));
        while (nanos - learned.getFirst().atNanos() > MEASURED.toNanos()) learned.removeFirst();
        Learned first = learned.getFirst();
        long over = Math.max(1, Duration.ofNanos(nanos - first.atNanos()).toSeconds());
        own = new Load(documents, claims, (int) (60L * Math.max(0, known - first.claims()) / over));
    }

    void hear(String node, Load load, long nanos) {
        if (load.isNone()) others.remove(node);
        else others.put(node, new Heard(load, nanos + KEPT.toNanos()));
    }

    /** From now on only these nodes are in reach. */
    void reach(Set<String> nodes, long nanos) {
        long soon = nanos + HANDOVER.toNanos();
        others.replaceAll((node, heard) ->
                nodes.contains(node) || heard.untilNanos() - soon < 0 ? heard : new Heard(heard.load(), soon));
    }

    /** The work that waits on all nodes together, with the time that it will still take where the pace is known. */
    Backlog.Waiting waiting(long nanos) {
        return sum(own, others(nanos).values());
    }

    /** The loads of the other nodes that have any, by their names. */
    SortedMap<String, Load> others(long nanos) {
        others.values().removeIf(heard -> nanos - heard.untilNanos() > 0);
        SortedMap<String, Load> loads = new TreeMap<>();
        others.forEach((node, heard) -> loads.put(node, heard.load()));
        return loads;
    }

    static Backlog.Waiting sum(Load own, Collection<Load> others) {
        int documents = own.documents();
        int claims = own.claims();
        int perMinute = own.perMinute();
        for (Load load : others) {
            documents += load.documents();
            claims += load.claims();
            perMinute = Math.max(perMinute, load.perMinute());
        }
        // what is still to be read holds claims that nobody has counted
        Optional<Duration> left = documents == 0 && claims > 0 && perMinute > 0
                ? Optional.of(Duration.ofSeconds(Math.ceilDiv(60L * claims, perMinute)))
                : Optional.empty();
        return new Backlog.Waiting(documents, claims, left, own.documents() + own.claims());
    }
}
