package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Long-term memory as a fold over the chain: every node that has the same blocks and bodies holds the same entries,
 * whatever the order in which bodies arrived. Nothing is persisted; a start reads the chain again from height 1.
 *
 * <p>A record has an effect once, and only within {@code ballotWindow} blocks of its nomination's height: that is what
 * lets a voter forget an old YES safely. An entry whose body is not here is <em>pending</em>: known, asked for at one node
 * after the other, never lost.
 */
public final class LongTermMemoryCore {

    /** A minute instead of two seconds. */
    private static final int MOST_DOUBLED = 5;

    private final RulesByHeight rules;

    /** The same for ever, see decision 0023. */
    private final long ballotWindow;

    private final int fetchAtOnce;
    private final Duration retryAfter;
    private final Engrams engrams;

    /** Nominations whose record stands in the chain. */
    private final Map<Hash, Seen> seen = new LinkedHashMap<>();

    /** Commitments without a body here, with the height of their block, in chain order. */
    private final Map<Hash, Long> pending = new LinkedHashMap<>();

    private final StatisticsHistory statistics;
    private long promotions;
    private int statisticsTold;
    private Optional<Edition.Due> dueTold = Optional.empty();

    /** Height of the last block with a tombstone. */
    private long forgotAt;

    private final TreeSet<String> peers = new TreeSet<>();
    private int nextPeer;
    private boolean asking;

    /** Nodes in a row that had nothing of what was asked for. */
    private int inVain;

    /** Rounds in a row in which no node had anything; each makes the pause before the next twice as long. */
    private int vainRounds;

    /** Times that the wait for bodies has run out since one came, or the peers changed. */
    private int fruitless;

    private long applied;
    private long chainHeight;

    /** The height of the chain that the node had on its disk when it started; −1 until the ledger has told. */
    private long heightAtStart = -1;

    private record Seen(long height, List<Integer> inEffect) {}

    /**
     * @param first the rules of the chain before any change
     * @param fetchAtOnce the most bodies asked for in one message
     * @param retryAfter until a body that did not come is asked for again
     */
    public LongTermMemoryCore(MemoryRules first, int fetchAtOnce, Duration retryAfter) {
        this.rules = new RulesByHeight(first);
        this.ballotWindow = first.ballotWindow();
        this.engrams = new Engrams(rules);
        this.fetchAtOnce = fetchAtOnce;
        this.retryAfter = retryAfter;
        this.statistics = new StatisticsHistory(ballotWindow, first.growth());
    }

    public List<Effect<Void, LongTermInput, LongTermOutput>> on(LongTermInput input) {
        return switch (input) {
            case LongTermInput.BlockApplied block -> apply(block);
            case LongTermInput.Forgotten forgotten -> forget(forgotten);
            case LongTermInput.ChainIs(long height) -> {
                if (heightAtStart < 0) heightAtStart = height;
                chainHeight = Math.max(chainHeight, height);
                Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
                effects.add(publish(new LongTermOutput.ChainAt(applied, applied >= chainHeight)));
                effects.addAll(statisticsNews());
                yield effects;
            }
            case LongTermInput.RulesChanged(long from, MemoryRules changed) -> {
                rules.change(from, changed);
                yield rulesNews();
            }
            case LongTermInput.StatisticsCommitted(StatisticsRecord record) -> {
                statistics.commit(record);
                yield statisticsNews();
            }
            case LongTermInput.BodiesSent(List<Disclosure> disclosures) -> {
                List<Disclosure> wanted = disclosures.stream()
                        .filter(disclosure -> pending.containsKey(disclosure.commitment()))
                        .toList();
                Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
                if (!wanted.isEmpty()) effects.add(publish(new LongTermOutput.KeepBodies(wanted)));
                effects.addAll(join(wanted, new LinkedHashMap<>(), false));
                // a node that sends gets the next request at once, and one that has none gives way to the next;
                // the timer is for silent ones, and for when nobody has any
                if (!wanted.isEmpty()) {
                    inVain = 0;
                    vainRounds = 0;
                    fruitless = 0;
                    asking = false;
                } else if (disclosures.isEmpty()) {
                    inVain++;
                    if (inVain < peers.size()) {
                        nextPeer++;
                        asking = false;
                    } else if (inVain == peers.size()) vainRounds = Math.min(MOST_DOUBLED, vainRounds + 1);
                }
                effects.addAll(askPeers());
                yield effects;
            }
            case LongTermInput.PeersAre(var names) -> {
                peers.clear();
                peers.addAll(names);
                vainRounds = 0;
                fruitless = 0;
                yield askPeers();
            }
            case LongTermInput.AskAgain again -> {
                asking = false;
                inVain = 0;
                fruitless = pending.isEmpty() ? 0 : fruitless + 1;
                nextPeer++;
                yield askPeers();
            }
        };
    }

    /**
     * Applies the next block. The entries whose bodies are here are told before the block's records: a voter forgets its YES
     * to a claim only when the knowledge graph knows the claim. Whoever said YES keeps the body, so for a voter this holds.
     */
    private List<Effect<Void, LongTermInput, LongTermOutput>> apply(LongTermInput.BlockApplied block) {
        if (block.height() != applied + 1)
            throw new IllegalArgumentException("block " + block.height() + " after " + applied);
        applied = block.height();
        chainHeight = Math.max(chainHeight, applied);
        List<LongTermOutput.RecordSeen> records = new ArrayList<>();
        Map<Hash, LongTermEntry> changed = new LinkedHashMap<>();
        note(changed, engrams.at(block.time()));
        for (ConsolidationRecord record : block.records()) {
            Hash id = record.nomination().id();
            if (seen.containsKey(id)) continue;
            List<ConsolidationRecord.Passed> inTime =
                    record.nomination().height() + ballotWindow >= applied ? record.passed() : List.of();
            List<Integer> inEffect =
                    inTime.stream().map(ConsolidationRecord.Passed::item).toList();
            seen.put(id, new Seen(applied, inEffect));
            records.add(new LongTermOutput.RecordSeen(id, applied, inEffect));
            for (ConsolidationRecord.Passed passed : inTime) add(record, passed, block.time(), changed);
        }
        statistics.blockApplied(applied, promotions);
        Effects<Void, LongTermInput, LongTermOutput> effects =
                new Effects<>(join(block.bodies(), changed, applied <= heightAtStart));
        records.forEach(record -> effects.add(publish(record)));
        effects.addAll(rulesNews());
        effects.add(publish(new LongTermOutput.ChainAt(applied, applied >= chainHeight)));
        effects.addAll(statisticsNews());
        effects.addAll(askPeers());
        return effects;
    }

    /** A resolution says nothing but that its block's time has come, so nobody needs its body. */
    private void add(
            ConsolidationRecord record,
            ConsolidationRecord.Passed passed,
            Instant time,
            Map<Hash, LongTermEntry> changed) {
        NominationItem item = record.nomination().items().get(passed.item());
        if (item.kind() == NominationItem.Kind.RESOLVE || !engrams.add(record, passed, applied, time)) return;
        if (engrams.forgottenAt(item.commitment()).isEmpty()) pending.put(item.commitment(), applied);
        if (item.kind().entersMemory()) promotions++;
        note(changed, engrams.touch(item.commitment()));
    }

    /** The keys go last: whoever must forget too is told what, and nobody can ask for it afterwards. */
    private List<Effect<Void, LongTermInput, LongTermOutput>> forget(LongTermInput.Forgotten forgotten) {
        if (forgotten.height() != applied)
            throw new IllegalArgumentException("tombstones of block " + forgotten.height() + " after " + applied);
        Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
        for (ForgetRequest request : forgotten.requests()) {
            Map<Hash, LongTermEntry> changed = new LinkedHashMap<>();
            for (Hash commitment : request.commitments()) {
                pending.remove(commitment);
                Engrams.Forgetting result = engrams.forget(commitment, applied, forgotten.time());
                result.gone().ifPresent(entry -> {
                    Hash claimId = entry.claim().id();
                    changed.remove(claimId);
                    effects.add(publish(new LongTermOutput.Erased(entry.commitment(), claimId)));
                });
                note(changed, result.changed());
            }
            changed.values().forEach(entry -> effects.add(publish(new LongTermOutput.Learned(entry))));
            effects.add(publish(new LongTermOutput.DestroyBodies(request.commitments(), forgotten.time())));
            effects.add(publish(new LongTermOutput.TombstoneSeen(request.id(), applied)));
        }
        forgotAt = applied;
        statistics.forgot();
        effects.addAll(statisticsNews());
        return effects;
    }

    /** Lets the next block be read by its own rules, when they are others. */
    private List<Effect<Void, LongTermInput, LongTermOutput>> rulesNews() {
        if (!rules.changeAt(applied + 1)) return List.of();
        MemoryRules next = rules.at(applied + 1);
        engrams.rulesFrom(applied + 1);
        statistics.growBy(next.growth());
        return List.of(publish(new LongTermOutput.RulesInForce(next)));
    }

    /** The news of the corpus statistics, once the chain is applied: a start passes over versions that are long outdated. */
    private List<Effect<Void, LongTermInput, LongTermOutput>> statisticsNews() {
        Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
        if (applied < chainHeight) return effects;
        if (statistics.inEffect().version() != statisticsTold) {
            statisticsTold = statistics.inEffect().version();
            effects.add(publish(new LongTermOutput.StatisticsInEffect(statistics.inEffect())));
        }
        if (!statistics.due().equals(dueTold)) {
            dueTold = statistics.due();
            dueTold.ifPresent(due -> effects.add(publish(new LongTermOutput.StatisticsDue(due))));
        }
        return effects;
    }

    /**
     * The texts of all claims promoted by the block at {@code height} and not forgotten by then, whatever their standing
     * since; empty while one of their bodies is not here, and for good once something was forgotten in a later block. The
     * same on every node that has the bodies.
     */
    public Optional<List<String>> textsUpTo(long height) {
        boolean lacking = pending.values().stream().anyMatch(at -> at <= height);
        if (applied < height || height < forgotAt || lacking) return Optional.empty();
        return Optional.of(engrams.list(Long.MAX_VALUE, Integer.MAX_VALUE).values().stream()
                .filter(entry -> entry.height() <= height)
                .map(entry -> entry.claim().text())
                .toList());
    }

    private static void note(Map<Hash, LongTermEntry> changed, List<LongTermEntry> entries) {
        for (LongTermEntry entry : entries) changed.put(entry.claim().id(), entry);
    }

    /**
     * @param replayed whether they are of a block that the node had before its start. Short-term memory is not told of those: an old promotion would take out a
     *     claim that waits there because its document says it anew. What memory has just so, the next look for claims to nominate takes out.
     */
    private List<Effect<Void, LongTermInput, LongTermOutput>> join(
            List<Disclosure> disclosures, Map<Hash, LongTermEntry> changed, boolean replayed) {
        TreeMap<Hash, Set<String>> joined = new TreeMap<>();
        TreeSet<Hash> leftOut = new TreeSet<>();
        for (Disclosure disclosure : disclosures) {
            Hash commitment = disclosure.commitment();
            if (pending.remove(commitment) == null) continue;
            note(changed, engrams.join(commitment, disclosure));
            if (replayed) continue;
            if (engrams.isLeftOut(disclosure))
                leftOut.add(disclosure.body().claim().id());
            joined.computeIfAbsent(disclosure.body().claim().id(), none -> new TreeSet<>())
                    .addAll(SourceRef.uris(disclosure.body().sources()));
        }
        Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
        changed.values().forEach(entry -> effects.add(publish(new LongTermOutput.Learned(entry))));
        if (replayed) return effects;
        List<Hash> quarantined = joined.keySet().stream()
                .filter(id -> isQuarantined(id) || leftOut.contains(id))
                .toList();
        quarantined.forEach(joined::remove);
        if (!joined.isEmpty()) effects.add(publish(new LongTermOutput.Promoted(joined)));
        if (!quarantined.isEmpty()) effects.add(publish(new LongTermOutput.Quarantined(quarantined)));
        return effects;
    }

    private boolean isQuarantined(Hash claimId) {
        return engrams.byClaim(claimId)
                .filter(entry -> entry.standing() == LongTermEntry.Standing.QUARANTINED)
                .isPresent();
    }

    /** Asks one node at a time for what is missing: the one that sent something last, or else the next. */
    private List<Effect<Void, LongTermInput, LongTermOutput>> askPeers() {
        if (asking || pending.isEmpty()) return List.of();
        asking = true;
        Effects<Void, LongTermInput, LongTermOutput> effects = new Effects<>();
        if (!peers.isEmpty()) {
            String peer = List.copyOf(peers).get(Math.floorMod(nextPeer, peers.size()));
            List<Hash> wanted = pending.keySet().stream().limit(fetchAtOnce).toList();
            effects.send(peer, new LongTermOutput.FetchBodies(wanted));
        }
        effects.schedule("ask-again", retryAfter.multipliedBy(1L << vainRounds), new LongTermInput.AskAgain());
        return effects;
    }

    /** The height of the last block applied; the next to give is one more. */
    public long applied() {
        return applied;
    }

    /** Whether the blocks that the node had when it started are applied. */
    boolean hasReplayed() {
        return heightAtStart >= 0 && applied >= heightAtStart;
    }

    public boolean contains(Hash claimId) {
        return engrams.byClaim(claimId).isPresent();
    }

    /** The entry of a claim id, or of any commitment that promoted it. */
    public Optional<LongTermEntry> find(Hash commitmentOrClaimId) {
        return engrams.find(commitmentOrClaimId);
    }

    /** The life of a claim by its id or a commitment of it. */
    public ClaimHistory history(Hash commitmentOrClaimId) {
        return engrams.history(commitmentOrClaimId);
    }

    /** The entries that rest on the document {@code uri}, by the ids of their claims. */
    public SortedMap<Hash, LongTermEntry> from(String uri) {
        return engrams.from(uri);
    }

    /** The documents on which entries rest, in order: at most {@code most}, next after {@code uri}. */
    public List<String> sourcesAfter(String uri, int most) {
        return engrams.sourcesAfter(uri, most);
    }

    /** The part that {@code source} has in long-term memory. */
    public SourceRecord of(SourceScope source) {
        return engrams.of(source);
    }

    /** All commitments in the chain of the claim that is named so, those not forgotten yet. */
    public TreeSet<Hash> factsOf(Hash commitmentOrClaimId) {
        return engrams.factsOf(commitmentOrClaimId);
    }

    /** Whether the chain has promoted {@code commitment}, forgotten or not. */
    public boolean stands(Hash commitment) {
        return engrams.stands(commitment);
    }

    /** The height of the tombstone that named {@code commitment}. */
    public Optional<Long> forgottenAt(Hash commitment) {
        return engrams.forgottenAt(commitment);
    }

    /** The newest entries, at most {@code max} of those before the place {@code before} in the order of their promotion, by place. */
    public TreeMap<Long, LongTermEntry> list(long before, int max) {
        return engrams.list(before, max);
    }

    /** Commitments in the chain whose bodies are not here, with the heights of their blocks. */
    public Map<Hash, Long> pending() {
        return Map.copyOf(pending);
    }

    /** The records applied in the last blocks of the ballot window, and how high the chain is; for one who starts late. */
    public List<LongTermOutput> recent() {
        List<LongTermOutput> news = new ArrayList<>();
        if (rules.changed()) news.add(new LongTermOutput.RulesInForce(rules.at(applied + 1)));
        seen.forEach((nomination, at) -> {
            if (at.height + ballotWindow >= applied)
                news.add(new LongTermOutput.RecordSeen(nomination, at.height, at.inEffect));
        });
        news.add(new LongTermOutput.ChainAt(applied, hasReplayed() && applied >= chainHeight));
        if (statisticsTold > 0) news.add(new LongTermOutput.StatisticsInEffect(statistics.inEffect()));
        dueTold.ifPresent(due -> news.add(new LongTermOutput.StatisticsDue(due)));
        return news;
    }

    /** The contests that are open, in the order of their challenges' commitments. */
    public List<Contest> openContests() {
        return engrams.contests().values().stream().filter(Contest::open).toList();
    }

    /** The contest of a challenge, by its commitment. */
    public Optional<Contest> contest(Hash challenge) {
        return Optional.ofNullable(engrams.contests().get(challenge));
    }

    public LongTermStatistics statistics() {
        return new LongTermStatistics(
                applied,
                chainHeight,
                seen.size(),
                engrams.countByStanding(),
                engrams.openContests(),
                pending.size(),
                !pending.isEmpty() && vainRounds == 0 && fruitless <= 2 * peers.size(),
                engrams.forgottenCount(),
                engrams.discountedVoters(),
                Optional.empty());
    }

    private static Effect<Void, LongTermInput, LongTermOutput> publish(LongTermOutput output) {
        return new Effect.Publish<>(output);
    }
}
