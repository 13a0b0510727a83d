package dev.darm.memory.recall;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.index.BTree;
import dev.darm.memory.index.Direction;
import dev.darm.memory.index.ExactScan;
import dev.darm.memory.index.VectorScan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Vectors by key, in one scan for each encoder that made any; a key has one vector. */
final class EmbeddingIndex<K extends Comparable<? super K>> {

    private final IntFunction<VectorScan<K>> scans;
    private final TreeMap<String, VectorScan<K>> byEncoder = new TreeMap<>();
    private final BTree<K, String> encoderOf = new BTree<>();

    /** @param scans an empty scan for vectors of so many dimensions */
    EmbeddingIndex(IntFunction<VectorScan<K>> scans) {
        this.scans = scans;
    }

    void put(K key, Embedding embedding) {
        String before = encoderOf.put(key, embedding.encoder());
        if (before != null && !before.equals(embedding.encoder())) removeFrom(before, key);
        byEncoder
                .computeIfAbsent(embedding.encoder(), one -> scans.apply(embedding.dimensions()))
                .put(key, embedding.direction());
    }

    void remove(K key) {
        String encoder = encoderOf.remove(key);
        if (encoder != null) removeFrom(encoder, key);
    }

    private void removeFrom(String encoder, K key) {
        VectorScan<K> scan = byEncoder.get(encoder);
        if (scan == null) return;
        scan.remove(key);
        if (scan.size() == 0) byEncoder.remove(encoder);
    }

    Optional<Embedding> get(K key) {
        for (Map.Entry<String, VectorScan<K>> one : byEncoder.entrySet()) {
            Optional<byte[]> direction = one.getValue().direction(key);
            if (direction.isPresent()) return Optional.of(new Embedding(one.getKey(), direction.get()));
        }
        return Optional.empty();
    }

    /** A vector to compare with those of one scan. */
    private record Asked<K extends Comparable<? super K>>(VectorScan<K> scan, byte[] direction, double inverseLength) {}

    /** Tells the cosine between {@code question} and the vector of a key, −1 to 1; 0 when there is none of the same encoder. */
    ToDoubleFunction<K> cosines(Probe question) {
        List<Asked<K>> asked = new ArrayList<>();
        byEncoder.forEach((encoder, scan) -> question.of(encoder)
                .map(Embedding::direction)
                .ifPresent(direction -> asked.add(new Asked<>(scan, direction, Direction.inverseLength(direction)))));
        return key -> {
            double cosine = 0;
            // only one of the scans has the key
            for (Asked<K> one : asked) cosine += one.scan.cosine(key, one.direction, one.inverseLength);
            return cosine;
        };
    }

    /** The {@code k} nearest of the admitted keys, of at least {@code threshold}, each compared by its own encoder, nearest first. */
    List<ExactScan.Match<K>> top(Probe question, int k, double threshold, Predicate<K> admitted) {
        List<ExactScan.Match<K>> found = new ArrayList<>();
        byEncoder.forEach((encoder, scan) ->
                question.of(encoder).ifPresent(own -> found.addAll(scan.top(own.vector(), k, threshold, admitted))));
        found.sort(ExactScan.Match.nearestFirst());
        return found.size() > k ? found.subList(0, k) : found;
    }

    /** The same among a few {@code keys}, without a look at the others. */
    List<ExactScan.Match<K>> topOf(List<K> keys, Probe question, int k, double threshold) {
        ToDoubleFunction<K> cosines = cosines(question);
        return keys.stream()
                .map(key -> new ExactScan.Match<>(key, (float) cosines.applyAsDouble(key)))
                .filter(one -> one.cosine() >= threshold)
                .sorted(ExactScan.Match.nearestFirst())
                .limit(k)
                .toList();
    }

    List<K> keys() {
        List<K> keys = new ArrayList<>(size());
        encoderOf.forEach((key, made) -> keys.add(key));
        return keys;
    }

    int size() {
        return encoderOf.size();
    }

    /** Those that made at least one of the vectors. */
    SortedSet<String> encoders() {
        return Collections.unmodifiableSortedSet(byEncoder.navigableKeySet());
    }

    int countNotOf(String encoder) {
        VectorScan<K> scan = byEncoder.get(encoder);
        return size() - (scan == null ? 0 : scan.size());
    }

    /** The keys whose vector another encoder made, in their order. */
    List<K> notOf(String encoder) {
        List<K> keys = new ArrayList<>();
        encoderOf.forEach((key, made) -> {
            if (!made.equals(encoder)) keys.add(key);
        });
        return keys;
    }
}
