package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.index.ExactScan;
import dev.darm.memory.index.IndexKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/**
 * The sentence vectors of the claims that recall can name, and the claims that still wait for one. They are found by what
 * they mean, also where they share no word with a question. Both tiers' copies of a claim share one vector.
 *
 * <p>Other machines make some of them ({@link MeaningShares}). One of {@value #SAMPLED} of theirs is made here as well, and compared.
 */
final class Meanings {

    private static final int SAMPLED = 32;

    /** One model gives this much at least on any two processors. */
    private static final double SAME = 0.97;

    private final Optional<String> encoder;
    private final MeaningShares shares;
    private final EmbeddingIndex<Hash> vectors;
    private final LinkedHashSet<Hash> waiting = new LinkedHashSet<>();
    private final Set<Hash> underWay = new TreeSet<>();
    private final List<Hash> gone = new ArrayList<>();

    /** The nodes that gave the vectors which are being made here as well. */
    private final TreeMap<Hash, String> samples = new TreeMap<>();

    /**
     * @param encoder the version of the sentence encoder; empty where there is none: then this stays empty
     * @param machineOf tells on which machine a node runs
     */
    Meanings(String node, Optional<String> encoder, IndexKind index, UnaryOperator<String> machineOf) {
        this.vectors = new EmbeddingIndex<>(index::make);
        this.encoder = encoder;
        this.shares = new MeaningShares(node, machineOf);
    }

    void add(Hash claimId) {
        if (encoder.isEmpty() || vectors.get(claimId).isPresent() || underWay.contains(claimId)) return;
        if (!shares.leave(claimId)) waiting.add(claimId);
    }

    void remove(Hash claimId) {
        vectors.remove(claimId);
        waiting.remove(claimId);
        underWay.remove(claimId);
        samples.remove(claimId);
        shares.remove(claimId);
    }

    /** Removes a claim for good: it is among the next that {@link #takeGone} names. */
    void forget(Hash claimId) {
        remove(claimId);
        if (encoder.isPresent()) gone.add(claimId);
    }

    List<Hash> takeGone() {
        List<Hash> taken = List.copyOf(gone);
        gone.clear();
        return taken;
    }

    /** From now on these nodes are in reach, and share the work with this one. */
    void reach(SortedSet<String> nodes) {
        List<Hash> unmade = shares.reach(nodes);
        // what has a vector waits for one of this machine's own
        waiting.removeIf(claimId -> vectors.get(claimId).isEmpty() && unmade.add(claimId));
        unmade.forEach(this::add);
    }

    /** The claims to encode now, so that at most {@code most} are being encoded. */
    List<Hash> next(int most) {
        List<Hash> next = new ArrayList<>();
        while (underWay.size() < most && !waiting.isEmpty()) {
            Hash claimId = waiting.removeFirst();
            underWay.add(claimId);
            next.add(claimId);
        }
        return next;
    }

    /** The vectors to ask other nodes for now. */
    List<MeaningShares.Question> questions(Instant now) {
        return shares.questions(now);
    }

    /** A while has passed: who brought nothing for too long is not waited for. */
    void tick(Instant now) {
        waiting.addAll(shares.tick(now));
    }

    /** A vector that this node has, for another one. */
    Optional<Embedding> made(Hash claimId) {
        return vectors.get(claimId);
    }

    /** Takes in the vectors that {@code from} made of claims that are known here under the same words. */
    void came(String from, List<RecallMessage.Meant> made, Instant now) {
        List<Hash> taken = new ArrayList<>();
        for (RecallMessage.Meant one : made) {
            if (!shares.isBelieved(from)
                    || !encoder.equals(Optional.of(one.vector().encoder()))) continue;
            taken.add(one.claimId());
            if (vectors.get(one.claimId()).isPresent()) continue;
            vectors.put(one.claimId(), one.vector());
            if (Math.floorMod(one.claimId().hashCode(), SAMPLED) != 0) continue;
            samples.put(one.claimId(), from);
            waiting.add(one.claimId());
        }
        shares.came(from, taken, now);
    }

    /** The encoding of a claim ended; without a vector it waits again. Returns the node that had given quite another one, if any. */
    Optional<String> ended(Hash claimId, Optional<Embedding> vector) {
        // removed meanwhile
        if (!underWay.remove(claimId)) return Optional.empty();
        if (vector.isEmpty()) {
            waiting.add(claimId);
            return Optional.empty();
        }
        Optional<String> from = Optional.ofNullable(samples.remove(claimId));
        boolean same = vectors.get(claimId)
                .filter(before -> before.compares(vector.get()))
                .map(before -> before.cosine(vector.get()) >= SAME)
                .orElse(true);
        vectors.put(claimId, vector.get());
        if (from.isEmpty() || same) return Optional.empty();
        shares.distrust(from.get()).ifPresent(this::makeAnew);
        return from;
    }

    private void makeAnew(String machine) {
        for (Hash claimId : vectors.keys()) if (shares.makes(machine, claimId)) waiting.add(claimId);
    }

    /** See {@link EmbeddingIndex#cosines}. */
    ToDoubleFunction<Hash> cosines(Probe question) {
        return vectors.cosines(question);
    }

    /** The ids of the nearest claims with their cosines, in that order. */
    Map<Hash, Double> nearest(Probe question, int most, double threshold, Predicate<Hash> admitted) {
        if (question.near().isPresent()) return question.near().get();
        Map<Hash, Double> nearest = new LinkedHashMap<>();
        for (ExactScan.Match<Hash> one : question.among()
                .map(ids -> vectors.topOf(ids.stream().filter(admitted).toList(), question, most, threshold))
                .orElseGet(() -> vectors.top(question, most, threshold, admitted)))
            nearest.put(one.key(), (double) one.cosine());
        return nearest;
    }

    /** Whether vectors of other machines are waited for. */
    boolean asks() {
        return shares.waiting() > 0;
    }

    int waiting() {
        return waiting.size() + underWay.size() + shares.waiting();
    }
}
