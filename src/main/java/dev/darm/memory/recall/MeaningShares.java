package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The shares of the fleet's machines in making sentence vectors: each makes those of its claims, and the others ask it for them. A machine that brings none for
 * {@link #PATIENCE}, or a wrong one, is not waited for: then this one makes its share too.
 */
final class MeaningShares {

    /** Claims that are asked for at one time: some 110 KB come back. */
    static final int PAGE = 256;

    /** For the encoder of a small machine to make some. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Claims that another machine makes a vector of. */
    private static final class Share {
        private final LinkedHashSet<Hash> claims = new LinkedHashSet<>();
        private Instant since = Instant.MAX;
        private boolean asked;
        private int turn;
    }

    private final String self;
    private final UnaryOperator<String> machineOf;
    private final TreeMap<String, Share> shares = new TreeMap<>();
    private final TreeMap<String, List<String>> nodesOf = new TreeMap<>();
    private final Set<String> distrusted = new TreeSet<>();
    private Rendezvous machines;

    /** @param machineOf tells on which machine a node runs: nodes of one machine share an encoder */
    MeaningShares(String node, UnaryOperator<String> machineOf) {
        this.self = machineOf.apply(node);
        this.machineOf = machineOf;
        this.machines = new Rendezvous(new TreeSet<>(List.of(self)), 1);
    }

    /** From now on these nodes are in reach. Returns the claims that nobody makes a vector of any more. */
    List<Hash> reach(SortedSet<String> nodes) {
        nodesOf.clear();
        for (String node : nodes)
            nodesOf.computeIfAbsent(machineOf.apply(node), _ -> new ArrayList<>())
                    .add(node);
        TreeSet<String> makers = new TreeSet<>(nodesOf.keySet());
        makers.removeAll(distrusted);
        makers.add(self);
        machines = new Rendezvous(makers, 1);
        List<Hash> left = new ArrayList<>();
        shares.entrySet().removeIf(share -> {
            if (makers.contains(share.getKey())) return false;
            left.addAll(share.getValue().claims);
            return true;
        });
        return left;
    }

    /** Whether another machine makes the vector of {@code claimId}; if so, it is asked for it from now on. */
    boolean leave(Hash claimId) {
        String maker = makerOf(claimId);
        if (maker.equals(self)) return false;
        Share share = shares.computeIfAbsent(maker, _ -> new Share());
        // who had nothing to bring was not late
        if (share.claims.isEmpty()) share.since = Instant.MAX;
        share.claims.add(claimId);
        return true;
    }

    private String makerOf(Hash claimId) {
        return machines.owners(claimId).getFirst();
    }

    /** Whether {@code claimId} is in the share of {@code machine}. */
    boolean makes(String machine, Hash claimId) {
        return makerOf(claimId).equals(machine);
    }

    void remove(Hash claimId) {
        for (Share share : shares.values()) share.claims.remove(claimId);
    }

    int waiting() {
        return shares.values().stream().mapToInt(share -> share.claims.size()).sum();
    }

    /** The claims to ask a node for now. */
    record Question(String node, List<Hash> claims) {}

    List<Question> questions(Instant now) {
        List<Question> questions = new ArrayList<>();
        for (Map.Entry<String, Share> one : shares.entrySet()) {
            Share share = one.getValue();
            List<String> nodes = nodesOf.getOrDefault(one.getKey(), List.of());
            if (share.asked || share.claims.isEmpty() || nodes.isEmpty()) continue;
            if (share.since.equals(Instant.MAX)) share.since = now;
            share.asked = true;
            questions.add(new Question(
                    nodes.get(share.turn++ % nodes.size()),
                    share.claims.stream().limit(PAGE).toList()));
        }
        return questions;
    }

    /** Takes note that {@code node} brought vectors of {@code claims}; when it brought none that were missing it is asked again a little later. So a page that was asked for twice is followed by one question, not by two for ever. */
    void came(String node, List<Hash> claims, Instant now) {
        Share share = shares.get(machineOf.apply(node));
        if (share == null) return;
        int missing = share.claims.size();
        claims.forEach(share.claims::remove);
        if (share.claims.size() == missing) return;
        share.since = now;
        share.asked = false;
    }

    /** A while has passed: all may be asked again. Returns the claims of those that have brought nothing for too long. */
    List<Hash> tick(Instant now) {
        List<Hash> late = new ArrayList<>();
        for (Share share : shares.values()) {
            share.asked = false;
            if (share.since.equals(Instant.MAX) || now.isBefore(share.since.plus(PATIENCE))) continue;
            late.addAll(share.claims);
            share.claims.clear();
        }
        return late;
    }

    /** The machine of {@code node} gave a wrong vector: nothing of it is believed any more. Returns the machine, the first time. */
    Optional<String> distrust(String node) {
        String machine = machineOf.apply(node);
        return distrusted.add(machine) ? Optional.of(machine) : Optional.empty();
    }

    boolean isBelieved(String node) {
        return !distrusted.contains(machineOf.apply(node));
    }
}
