package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A question's vectors: by the encoder in use and, while memory is being encoded anew, by those before it. So a question is
 * compared with every vector, and always with one that the same encoder made.
 *
 * @param among the ids of the claims with whose sentence vectors alone it is compared; empty for all
 * @param near see {@link Meanings#nearest}, where that is known already
 */
record Probe(SortedMap<String, Embedding> byEncoder, Optional<List<Hash>> among, Optional<Map<Hash, Double>> near) {

    Probe {
        byEncoder = Collections.unmodifiableSortedMap(new TreeMap<>(byEncoder));
    }

    static Probe of(Collection<Embedding> made) {
        TreeMap<String, Embedding> byEncoder = new TreeMap<>();
        for (Embedding one : made) byEncoder.put(one.encoder(), one);
        return new Probe(byEncoder, Optional.empty(), Optional.empty());
    }

    Probe among(List<Hash> claimIds) {
        return new Probe(byEncoder, Optional.of(claimIds), Optional.empty());
    }

    Probe near(Map<Hash, Double> cosines) {
        return new Probe(byEncoder, among, Optional.of(cosines));
    }

    Optional<Embedding> of(String encoder) {
        return Optional.ofNullable(byEncoder.get(encoder));
    }

    List<Embedding> embeddings() {
        return List.copyOf(byEncoder.values());
    }

    /** −1 to 1; 0 when there is none of the other's encoder. */
    double cosine(Embedding other) {
        return of(other.encoder()).map(other::cosine).orElse(0.0);
    }
}
