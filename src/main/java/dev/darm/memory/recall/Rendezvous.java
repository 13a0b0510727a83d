package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.codec.SplitMix64;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;

/**
 * Which nodes own a key: those with the highest weights, where the weight of a node for a key mixes both (rendezvous
 * hashing, Thaler and Ravishankar 1998). Every node that knows the same names finds the same owners without a word; when a
 * node comes it takes over its share and no other key moves, when it goes only its own keys do.
 */
public final class Rendezvous {

    private record Place(String node, long seed) {}

    private record Weighed(String node, long weight) {}

    private static final Comparator<Weighed> HEAVIEST_FIRST = Comparator.<Weighed>comparingLong(
                    weighed -> weighed.weight() ^ Long.MIN_VALUE)
            .reversed()
            .thenComparing(Weighed::node);

    private final List<Place> places;
    private final int replicas;

    /**
     * @param nodes at least one
     * @param replicas owners of a key, at least 1; all nodes where there are fewer
     */
    public Rendezvous(SortedSet<String> nodes, int replicas) {
        this.places = nodes.stream()
                .map(node -> new Place(node, Hash.of("rendezvous " + node).prefix()))
                .toList();
        this.replicas = replicas;
    }

    /** The owners of {@code key}, the heaviest first. */
    public List<String> owners(Hash key) {
        // keys are hashes, so eight of their bytes are as random as all of them
        long bits = key.prefix();
        List<Weighed> heaviest = new ArrayList<>(replicas + 1);
        for (Place place : places) {
            heaviest.add(new Weighed(place.node(), SplitMix64.mix(place.seed() ^ bits)));
            heaviest.sort(HEAVIEST_FIRST);
            if (heaviest.size() > replicas) heaviest.removeLast();
        }
        return heaviest.stream().map(Weighed::node).toList();
    }
}
