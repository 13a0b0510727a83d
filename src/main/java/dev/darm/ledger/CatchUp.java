package dev.darm.ledger;

import dev.darm.world.SlowStart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whom to ask for blocks: one peer at a time among those that say their chain is higher, in turn. A peer that does not
 * answer is passed over after {@link #PATIENCE_TICKS} ticks, or more where answers were slow ({@link SlowStart}); one whose blocks do not hold, for {@link #DISTRUST_TICKS} ticks.
 *
 * <p>On a narrow link an answer may take longer than that, and each further question brings one more copy. So a peer is not asked again while its answer may be on its way: until
 * that comes, or a later message of it does, for they come in order. A peer that stays silent costs the others nothing by that.
 *
 * <p>The longer wait lasts only while more than a third of the peers are higher and no new one has come. So an honest one was asked in its turn and was no quicker, and liars cannot
 * make the wait long by answering late.
 */
final class CatchUp {

    static final int PATIENCE_TICKS = 2;
    static final int DISTRUST_TICKS = 30;

    /** A block comes whole, and the largest takes 84 s at 100 kbit/s. */
    private static final int MOST_PATIENCE_TICKS = 120;

    /** Bytes of blocks after which the first answer is to end. */
    static final int LEAST_BYTES = 16 << 10;

    static final int MOST_BYTES = 1 << 20;

    /** After so many ticks each peer is told how far the chain reaches, though it is as far itself. */
    static final int TICKS_OF_SILENCE = 5;

    private static final int MOST_KNOWN = 4_096;

    /** Characters; no node has a longer name. */
    private static final int LONGEST_NAME = 256;

    private final TreeMap<String, Long> reached = new TreeMap<>();
    private final TreeMap<String, Integer> distrusted = new TreeMap<>();
    private final TreeMap<String, Long> oldest = new TreeMap<>();

    /** The tick in which each peer was asked whose answer may be on its way. */
    private final TreeMap<String, Integer> owing = new TreeMap<>();

    /** The tick in which each peer was first asked for what follows {@link #askedAbove}. */
    private final TreeMap<String, Integer> askedAt = new TreeMap<>();

    private final SlowStart pace = new SlowStart(LEAST_BYTES, MOST_BYTES, PATIENCE_TICKS, MOST_PATIENCE_TICKS);
    private SortedSet<String> peers = Collections.emptySortedSet();
    private Optional<String> asked = Optional.empty();
    private String last = "";
    private int waited;
    private int ticks;

    /** The height of the own chain when blocks were asked for last. */
    private long askedAbove;

    boolean isInReach(String peer) {
        return peers.contains(peer);
    }

    /** {@code peer} says that its chain reaches {@code height}; not heard when it is not connected. */
    void reached(String peer, long height) {
        if (peers.contains(peer)) reached.put(peer, height);
        // an earlier message may have crossed the question
        owing.computeIfPresent(peer, (_, since) -> ticks - since >= pace.patience() ? null : since);
    }

    /** {@code peer} spoke of what follows {@code height}. */
    void atLeast(String peer, long height) {
        if (peers.contains(peer)) reached.merge(peer, height, Math::max);
    }

    /** {@code peer} keeps the blocks from {@code first} on whole. It says so once, perhaps before it is in reach from here. */
    void keeps(String peer, long first) {
        if (peer.length() <= LONGEST_NAME && (oldest.size() < MOST_KNOWN || oldest.containsKey(peer)))
            oldest.put(peer, first);
    }

    /** The peers that said that they keep all blocks whole. */
    SortedSet<String> archives() {
        SortedSet<String> archives = new TreeSet<>();
        oldest.forEach((peer, first) -> {
            if (first <= 1 && peers.contains(peer)) archives.add(peer);
        });
        return archives;
    }

    /** How far the chain of {@code peer} is known to reach, −1 when nothing is known. */
    long height(String peer) {
        return reached.getOrDefault(peer, -1L);
    }

    /** How far the highest trusted chain of another node reaches, or 0. */
    long highest() {
        return reached.entrySet().stream()
                .filter(entry -> !distrusted.containsKey(entry.getKey()))
                .mapToLong(entry -> entry.getValue())
                .max()
                .orElse(0);
    }

    /**
     * The peer to ask for what follows {@code own}; empty when one is being asked, or none is higher.
     *
     * @param whole whether only those are asked that may have the next block whole
     */
    Optional<String> ask(long own, boolean whole) {
        return askBeyond(own, own, whole);
    }

    /** The same where only a peer is asked whose chain reaches beyond {@code least}, which is {@code own} or more. */
    Optional<String> askBeyond(long own, long least, boolean whole) {
        if (asked.isPresent()) return Optional.empty();
        Optional<String> next = firstHigher(reached.tailMap(last, false).keySet(), own, least, whole)
                .or(() -> firstHigher(reached.keySet(), own, least, whole));
        asked = next;
        waited = 0;
        if (3 * reached.values().stream().filter(height -> height > own).count() <= peers.size()) pace.losePatience();
        next.ifPresent(peer -> {
            if (own != askedAbove) askedAt.clear();
            askedAbove = own;
            askedAt.putIfAbsent(peer, ticks);
            last = peer;
            owing.put(peer, ticks);
        });
        return next;
    }

    /** Asks {@code peer} and nobody else; false when somebody is being asked, or it is not in reach or not trusted. */
    boolean askOnly(String peer) {
        if (asked.isPresent() || !peers.contains(peer) || distrusted.containsKey(peer)) return false;
        asked = Optional.of(peer);
        waited = 0;
        return true;
    }

    /** The peer that is being asked. */
    Optional<String> asked() {
        return asked;
    }

    /** After so many bytes of blocks the answer to the next question is to end. */
    int bytes() {
        return pace.amount();
    }

    /** Whether an answer is being waited for beyond the usual time, because the last one was slow. */
    boolean waitsLonger() {
        return asked.isPresent() && waited >= PATIENCE_TICKS;
    }

    /**
     * Verified blocks of {@code peer}, whose chain reaches {@code height}, have brought the own chain from {@code before} to {@code own}. Sets the pace by how long that took, if they were
     * asked for.
     */
    void brought(String peer, long before, long own, long height) {
        Integer since = askedAt.get(peer);
        if (since != null && before == askedAbove && own > before) pace.answered(ticks - since, own < height);
    }

    void answered(String peer, long height) {
        reached(peer, height);
        owing.remove(peer);
        if (asked.equals(Optional.of(peer))) asked = Optional.empty();
    }

    /**
     * The same for blocks from the height {@code first} on. Where that is lower than what was asked for last, they answer a question that was repeated, and
     * the last one is still waited for: else each late answer would add a line of questions that goes on to the end of the chain.
     */
    void answered(String peer, long height, long first) {
        if (first <= askedAbove && asked.equals(Optional.of(peer))) reached(peer, height);
        else answered(peer, height);
    }

    void distrust(String peer) {
        distrusted.put(peer, DISTRUST_TICKS);
        if (asked.equals(Optional.of(peer))) asked = Optional.empty();
    }

    void connected(SortedSet<String> peers) {
        if (!this.peers.containsAll(peers)) pace.losePatience();
        this.peers = peers;
        askedAt.keySet().retainAll(peers);
        reached.keySet().retainAll(peers);
        owing.keySet().retainAll(peers);
        if (asked.isPresent() && !peers.contains(asked.get())) asked = Optional.empty();
    }

    /** Another tick; says who was asked and let it pass without an answer. */
    Optional<String> tick() {
        Optional<String> late = asked.isPresent() && ++waited >= pace.patience() ? asked : Optional.empty();
        if (late.isPresent()) asked = Optional.empty();
        distrusted.replaceAll((peer, left) -> left - 1);
        distrusted.values().removeIf(left -> left <= 0);
        ticks++;
        return late;
    }

    /** The peers to tell at this tick that the chain reaches {@code own}: those not known to be as far, and the others in turn. */
    List<String> toTell(long own) {
        List<String> due = new ArrayList<>();
        int turn = ticks;
        for (String peer : peers) if (++turn % TICKS_OF_SILENCE == 0 || height(peer) < own) due.add(peer);
        return due;
    }

    private Optional<String> firstHigher(Iterable<String> peers, long own, long least, boolean whole) {
        for (String peer : peers) {
            if (whole && oldest.getOrDefault(peer, 1L) > own + 1) continue;
            if (height(peer) > least && !distrusted.containsKey(peer) && !owing.containsKey(peer))
                return Optional.of(peer);
        }
        return Optional.empty();
    }
}
