package dev.darm.dht;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.dht.Dht.Match;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An entry as a find sees it: without its vector, and with what tells its versions apart. */
record Neighbour(Match match, boolean narrow, long stamp) implements Canonical {

    private static final Comparator<Neighbour> NEAREST_FIRST = (one, other) -> {
        int order = Double.compare(other.match.similarity(), one.match.similarity());
        return order != 0 ? order : one.match.id().compareTo(other.match.id());
    };

    static Neighbour of(DhtEntry entry, double similarity) {
        Match match =
                new Match(entry.id(), similarity, entry.fitness(), entry.pinned(), entry.value(), entry.written());
        return new Neighbour(match, entry.narrow(), entry.stamp());
    }

    /** The {@code k} nearest, each id in its latest version. Narrow ones leave half of the places, rounded down, to others that want them, and those that are unfit take no place of another narrow one. */
    static List<Match> nearest(List<Neighbour> all, int k) {
        Map<Hash, Neighbour> latest = new HashMap<>();
        for (Neighbour each : all) latest.merge(each.match.id(), each, Neighbour::later);
        List<Neighbour> sorted = new ArrayList<>(latest.values());
        sorted.sort(NEAREST_FIRST);
        int wide = 0;
        int fit = 0;
        for (Neighbour each : sorted) {
            if (!each.narrow) wide++;
            else if (!each.isUnfit()) fit++;
        }
        int narrowPlaces = k - Math.min(wide, k / 2);
        int unfitPlaces = narrowPlaces - fit;
        List<Match> nearest = new ArrayList<>();
        for (Neighbour each : sorted)
            if (nearest.size() < k && (!each.narrow || (each.isUnfit() ? unfitPlaces-- : narrowPlaces--) > 0))
                nearest.add(each.match);
        return Collections.unmodifiableList(nearest);
    }

    private boolean isUnfit() {
        return match.fitness() == 0 && !match.pinned();
    }

    private Neighbour later(Neighbour other) {
        int byTime = match.written().compareTo(other.match.written());
        return (byTime == 0 ? stamp > other.stamp : byTime > 0) ? this : other;
    }

    static Neighbour read(ByteReader from) {
        Hash id = from.hash();
        double similarity = from.f64();
        double fitness = from.f64();
        boolean pinned = from.bool();
        byte[] value = from.bytes();
        if (!(similarity <= 1 && fitness >= 0 && fitness <= 1) || value.length > DhtEntry.MOST_VALUE_BYTES)
            throw from.malformed("a match has a cosine up to 1, a fitness of 0 to 1 and at most 4096 bytes");
        boolean narrow = from.bool();
        return new Neighbour(new Match(id, similarity, fitness, pinned, value, from.instant()), narrow, from.i64());
    }

    @Override
    public void write(ByteWriter to) {
        to.hash(match.id())
                .f64(match.similarity())
                .f64(match.fitness())
                .bool(match.pinned())
                .bytes(match.value());
        to.bool(narrow).instant(match.written()).i64(stamp);
    }
}
