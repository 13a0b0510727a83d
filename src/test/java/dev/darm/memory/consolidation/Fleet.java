package dev.darm.memory.consolidation;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.Growth;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.LongTermInput;
import dev.darm.memory.longterm.LongTermMemoryCore;
import dev.darm.memory.longterm.LongTermOutput;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.world.Effect;
import dev.darm.world.Party;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Heads in one heap under a seeded clock and network: their cores are the real ones, the chain is a list that takes what
 * the real rules let through, and a crash leaves what was persisted, as bytes.
 */
public final class Fleet {

    public static final String CHAIN = "test-chain";
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    public static final ConsolidationSettings SETTINGS = new ConsolidationSettings(
            new ConsolidationSettings.Agreement(
                    6700,
                    HighStakes.of(8000, List.of("insulin")),
                    1,
                    1000,
                    10,
                    Duration.ofDays(7),
                    true,
                    true,
                    true,
                    true,
                    6000,
                    3500,
                    true),
            new ConsolidationSettings.Pace(
                    Duration.ZERO,
                    Duration.ofSeconds(1),
                    8,
                    4,
                    Duration.ofSeconds(5),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(10)),
            new ConsolidationSettings.Evidence(Duration.ofSeconds(5), 16, Duration.ofSeconds(2)),
            100,
            new StatisticsSettings(new Growth(5_000, 200), Duration.ofSeconds(20)));

    /** {@link #SETTINGS} with another class of claims, and evidence from so many origins. */
    static ConsolidationSettings settings(HighStakes highStakes, int origins) {
        return settings(SETTINGS.agreement().tau(), highStakes, origins);
    }

    /** @param tau τ_c in basis points */
    static ConsolidationSettings settings(int tau, HighStakes highStakes, int origins) {
        return new ConsolidationSettings(
                new ConsolidationSettings.Agreement(
                        tau,
                        highStakes,
                        origins,
                        1000,
                        10,
                        Duration.ofDays(7),
                        true,
                        true,
                        true,
                        true,
                        6000,
                        3500,
                        true),
                SETTINGS.pace(),
                SETTINGS.evidence(),
                SETTINGS.snapshotEvery(),
                SETTINGS.statistics());
    }

    /** A liar's: nothing contradicts anything. */
    private static final Contradiction BLIND = new Contradiction(Set.of(), Set.of(), 1);

    final List<Head> heads = new ArrayList<>();
    ValidatorSet electorate;
    final List<ConsolidationRecord> chain = new ArrayList<>();
    final Random random;

    /** What any head refused or passed over. */
    final List<ConsolidatorOutput> unheeded = new ArrayList<>();

    /** The ballots that arrive for each that a head sends. */
    Function<Ballot, List<Ballot>> post = List::of;

    /** The record that gets into the chain for each that a head submits. */
    UnaryOperator<ConsolidationRecord> recorded = UnaryOperator.identity();

    double loss;

    /** What the documents of this fleet say; every honest head finds just this. */
    final Set<Claim> written = new LinkedHashSet<>();

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Set<Hash> submitted = new TreeSet<>();
    private final ConsolidationSettings settings;
    private final Optional<Sources> sources;
    private Instant now = START;
    private long nextEvent;
    private boolean elected;

    private record Event(Instant at, long number, Runnable what) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** Real sources in the place of {@link #written}. */
    interface Sources {
        /** As {@code claim} is nominated. */
        ClaimBody body(Claim claim);

        /** What an honest head finds. */
        Finding judge(ClaimBody body);
    }

    Fleet(int size, int liars, long seed) {
        this(size, liars, seed, SETTINGS, Optional.empty());
    }

    Fleet(int size, int liars, long seed, ConsolidationSettings settings, Optional<Sources> sources) {
        this.settings = settings;
        this.sources = sources;
        random = new Random(seed);
        List<SigningKey> keys = new ArrayList<>();
        List<ValidatorSet.Member> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            keys.add(Samples.key(i + 1));
            members.add(new ValidatorSet.Member("n" + i, keys.get(i).publicKey(), 1));
        }
        electorate = new ValidatorSet(members);
        for (int i = 0; i < size; i++) heads.add(new Head("n" + i, keys.get(i), i < liars));
        heads.forEach(Head::start);
    }

    static Claim fact(String subject, int value) {
        return Claim.of(new Triple(subject, "is", Integer.toString(value)));
    }

    /** Two facts with one subject and different values. */
    static boolean contradict(Claim one, Claim other) {
        Triple first = one.triple().orElseThrow();
        Triple second = other.triple().orElseThrow();
        return first.subject().equals(second.subject()) && !first.object().equals(second.object());
    }

    static ClaimBody body(Claim claim) {
        return new ClaimBody(
                claim, List.of(new SourceRef("doc:" + claim.text(), 1, Hash.of("passage " + claim.text()))), "Facts");
    }

    void run(Duration duration) {
        Instant end = now.plus(duration);
        while (!events.isEmpty() && !events.peek().at.isAfter(end)) {
            Event event = events.poll();
            now = event.at;
            event.what.run();
        }
        now = end;
    }

    private void in(Duration delay, Runnable what) {
        events.add(new Event(now.plus(delay), nextEvent++, what));
    }

    private Duration hop() {
        return Duration.ofMillis(1 + random.nextInt(60));
    }

    /** A block makes {@code next} the heads; each hears of it a moment later. */
    void elect(ValidatorSet next) {
        electorate = next;
        elected = true;
        for (Head head : heads) in(hop(), () -> head.on(new ConsolidatorInput.HeadsAre(next)));
    }

    private void commit(ConsolidationRecord record) {
        if (!settings.rules(CHAIN).refuse(record.payload(), electorate).isEmpty()) {
            // a record that was made before its head heard of the change; its validator says no
            if (elected) return;
            throw new AssertionError("a head submitted what the rules refuse");
        }
        if (!submitted.add(record.payload().hash())) return;
        in(Duration.ofMillis(50 + random.nextInt(200)), () -> {
            chain.add(record);
            heads.forEach(head -> in(hop(), head::followChain));
        });
    }

    /** One machine: what survives a crash, and what runs. */
    final class Head {

        final String name;
        final SigningKey key;
        final boolean liar;

        /** Durable. */
        final List<byte[]> journal = new ArrayList<>();

        final Map<Hash, Disclosure> bodies = new HashMap<>();

        /** Short-term memory: derived, but kept here for simplicity; claims by standing. */
        final Map<Claim, ConsolidatorOutput.Standing> shortTerm = new LinkedHashMap<>();

        final List<ClaimBody> current = new ArrayList<>();
        /** What this head finds for a claim, whatever is written. */
        final Map<Claim, Finding> finds = new HashMap<>();

        boolean up;

        /** How far its clock is ahead. */
        Duration ahead = Duration.ZERO;

        private int run;
        private ConsolidatorCore core;
        LongTermMemoryCore longTerm;
        private final Map<String, Integer> timers = new TreeMap<>();

        Head(String name, SigningKey key, boolean liar) {
            this.name = name;
            this.key = key;
            this.liar = liar;
            this.core = newCore();
            this.longTerm = newLongTerm();
        }

        private ConsolidatorCore newCore() {
            return new ConsolidatorCore(
                    new HeadIdentity(name, key, CHAIN),
                    electorate,
                    // a liar passes off every claim as an ordinary one
                    liar
                            ? settings(
                                    settings.agreement().tau(),
                                    HighStakes.NONE,
                                    settings.agreement().minIndependent())
                            : settings,
                    liar ? BLIND : Samples.CONTRADICTION);
        }

        private LongTermMemoryCore newLongTerm() {
            return new LongTermMemoryCore(
                    settings.memoryRules(Samples.CONTRADICTION),
                    SETTINGS.evidence().atOnce(),
                    SETTINGS.evidence().retry());
        }

        void start() {
            up = true;
            run++;
            core = newCore();
            longTerm = newLongTerm();
            for (byte[] stored : journal) core.apply(Samples.readEvent(stored));
            carryOut(core.resume());
            Set<String> others = new TreeSet<>();
            for (ValidatorSet.Member member : electorate.members())
                if (!member.name().equals(name)) others.add(member.name());
            tell(new LongTermInput.PeersAre(others));
            tell(new LongTermInput.ChainIs(chain.size()));
            followChain();
            tick(run);
        }

        void crash() {
            up = false;
            run++;
            timers.clear();
        }

        private void tick(int of) {
            if (run != of || !up) return;
            on(new ConsolidatorInput.Tick());
            in(SETTINGS.pace().nominateEvery(), () -> tick(of));
        }

        private void followChain() {
            if (!up) return;
            while (longTerm.applied() < chain.size()) {
                ConsolidationRecord record = chain.get((int) longTerm.applied());
                List<Disclosure> here = record.nomination().items().stream()
                        .flatMap(item -> Optional.ofNullable(bodies.get(item.commitment())).stream())
                        .toList();
                tell(new LongTermInput.BlockApplied(
                        longTerm.applied() + 1, record.promotedAt(), List.of(record), here));
            }
        }

        private void on(ConsolidatorInput input) {
            if (up) carryOut(core.on(input, now.plus(ahead)));
        }

        private void carryOut(List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> effects) {
            int of = run;
            for (Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> effect : effects) {
                switch (effect) {
                    case Effect.Persist<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>(
                            ConsolidatorEvent event) -> {
                        journal.add(new ByteWriter()
                                .text(event.manifest())
                                .bytes(event.bytes())
                                .toBytes());
                        core.apply(event);
                    }
                    case Effect.Send<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>(
                            Party to,
                            ConsolidatorOutput output) -> send(((Party.Node) to).name(), output);
                    case Effect.Schedule<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>(
                            String key,
                            Duration delay,
                            ConsolidatorInput message) -> {
                        int version = timers.merge(key, 1, Integer::sum);
                        in(delay, () -> {
                            if (run == of && timers.getOrDefault(key, 0) == version) on(message);
                        });
                    }
                    case Effect.Cancel<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>(String key) ->
                        timers.merge(key, 1, Integer::sum);
                    case Effect.Publish<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>(
                            ConsolidatorOutput output) -> act(output, of);
                }
            }
        }

        private void send(String to, ConsolidatorOutput output) {
            if (!to.equals(name) && random.nextDouble() < loss) return;
            Head head = heads.stream()
                    .filter(other -> other.name.equals(to))
                    .findFirst()
                    .orElseThrow();
            in(hop(), () -> {
                switch (output) {
                    case ConsolidatorOutput.Nominate(Nomination nomination, List<Disclosure> disclosures) ->
                        head.on(new ConsolidatorInput.Nominated(nomination, disclosures));
                    case ConsolidatorOutput.Cast(Ballot ballot) ->
                        post.apply(ballot).forEach(one -> head.on(new ConsolidatorInput.BallotArrived(one)));
                    default -> throw new AssertionError(output);
                }
            });
        }

        private void act(ConsolidatorOutput output, int of) {
            switch (output) {
                case ConsolidatorOutput.FindEligible(int max, Set<Hash> resting, List<ClaimBody> retractions) ->
                    in(hop(), () -> {
                        if (run == of) eligible(max, resting, retractions);
                    });
                case ConsolidatorOutput.Judge(Nomination nomination, List<Disclosure> disclosures) ->
                    in(hop(), () -> {
                        if (run == of) judge(nomination, disclosures);
                    });
                case ConsolidatorOutput.Submit(ConsolidationRecord record) -> {
                    if (random.nextDouble() >= loss) commit(recorded.apply(record));
                }
                case ConsolidatorOutput.Mark(ConsolidatorOutput.Standing standing, List<Hash> ids) ->
                    shortTerm.replaceAll((claim, was) -> ids.contains(claim.id()) ? standing : was);
                case ConsolidatorOutput.Refused _, ConsolidatorOutput.PassedOver _ -> unheeded.add(output);
                default -> throw new AssertionError(output);
            }
        }

        private void eligible(int max, Set<Hash> resting, List<ClaimBody> retractions) {
            List<Hash> notYet = retractions.stream()
                    .filter(retraction -> longTerm.find(retraction.claim().id()).isEmpty())
                    .map(ClaimBody::hash)
                    .toList();
            if (!notYet.isEmpty()) on(new ConsolidatorInput.NotPromotedYet(notYet));
            List<Nominee> candidates = new ArrayList<>();
            for (ClaimBody retraction : retractions)
                longTerm.find(retraction.claim().id())
                        .filter(entry -> entry.standing() != LongTermEntry.Standing.WITHDRAWN)
                        .ifPresent(entry -> candidates.add(new Nominee(
                                NominationItem.Kind.WITHDRAW, retraction, 10_000, List.of(entry.commitment()))));
            for (Map.Entry<Claim, ConsolidatorOutput.Standing> held : shortTerm.entrySet()) {
                if (held.getValue() != ConsolidatorOutput.Standing.PENDING || candidates.size() == max) continue;
                if (resting.contains(held.getKey().id())) continue;
                List<Hash> rivals = sources.isPresent() ? List.of() : rivals(held.getKey());
                candidates.add(new Nominee(
                        rivals.isEmpty() || liar ? NominationItem.Kind.PROMOTE : NominationItem.Kind.CHALLENGE,
                        sources.map(real -> real.body(held.getKey())).orElseGet(() -> body(held.getKey())),
                        7000,
                        liar ? List.of() : rivals));
            }
            List<Hash> salts = candidates.stream()
                    .map(candidate -> Hash.of("salt " + random.nextLong()))
                    .toList();
            if (!candidates.isEmpty()) on(new ConsolidatorInput.Eligible(candidates, salts));
        }

        private List<Hash> rivals(Claim claim) {
            return longTerm.list(Long.MAX_VALUE, Integer.MAX_VALUE).values().stream()
                    .filter(entry -> entry.standing().holds())
                    .filter(entry -> contradict(entry.claim(), claim))
                    .map(LongTermEntry::commitment)
                    .limit(NominationItem.MAX_TARGETS)
                    .toList();
        }

        private void judge(Nomination nomination, List<Disclosure> disclosures) {
            List<Finding> findings = new ArrayList<>();
            for (int i = 0; i < disclosures.size(); i++)
                findings.add(find(nomination.items().get(i), disclosures.get(i).body()));
            for (int i = 0; i < findings.size(); i++)
                if (findings.get(i) instanceof Finding.Grounded || findings.get(i) instanceof Finding.Gone)
                    bodies.put(disclosures.get(i).commitment(), disclosures.get(i));
            on(new ConsolidatorInput.Judged(nomination.id(), Hash.ZERO, findings));
        }

        private Finding find(NominationItem item, ClaimBody body) {
            if (finds.containsKey(body.claim())) return finds.get(body.claim());
            if (liar) return new Finding.Grounded(1, 0, 0, List.of());
            if (sources.isPresent()) return sources.get().judge(body);
            if (item.kind() == NominationItem.Kind.WITHDRAW)
                return written.contains(body.claim()) ? new Finding.StillSaid("doc") : new Finding.Gone();
            if (!written.contains(body.claim())) return new Finding.Ungrounded("no document says it");
            List<Claim> targets = new ArrayList<>();
            for (Hash target : item.targets()) {
                if (longTerm.find(target).isEmpty()) return new Finding.UnknownTarget();
                targets.add(longTerm.find(target).get().claim());
            }
            double conflict = rivals(body.claim()).isEmpty() ? 0 : 1;
            return new Finding.Grounded(1 - conflict, conflict, 0.1, targets);
        }

        private void tell(LongTermInput input) {
            int of = run;
            for (Effect<Void, LongTermInput, LongTermOutput> effect : longTerm.on(input)) {
                switch (effect) {
                    case Effect.Send<Void, LongTermInput, LongTermOutput>(Party to, LongTermOutput output) ->
                        fetch(((Party.Node) to).name(), (LongTermOutput.FetchBodies) output);
                    case Effect.Schedule<Void, LongTermInput, LongTermOutput>(
                            String key,
                            Duration delay,
                            LongTermInput message) ->
                        in(delay, () -> {
                            if (run == of) tell(message);
                        });
                    case Effect.Publish<Void, LongTermInput, LongTermOutput>(LongTermOutput output) -> hear(output);
                    default -> throw new AssertionError(effect);
                }
            }
        }

        private void fetch(String from, LongTermOutput.FetchBodies fetch) {
            int of = run;
            Head peer = heads.stream()
                    .filter(head -> head.name.equals(from))
                    .findFirst()
                    .orElseThrow();
            in(hop(), () -> {
                if (!peer.up || random.nextDouble() < loss) return;
                List<Disclosure> found = fetch.commitments().stream()
                        .flatMap(commitment -> Optional.ofNullable(peer.bodies.get(commitment)).stream())
                        .toList();
                in(hop(), () -> {
                    if (run == of) tell(new LongTermInput.BodiesSent(found));
                });
            });
        }

        private void hear(LongTermOutput output) {
            switch (output) {
                case LongTermOutput.Promoted(var documents) ->
                    shortTerm.keySet().removeIf(claim -> documents.containsKey(claim.id()));
                case LongTermOutput.RecordSeen(Hash nomination, long height, List<Integer> inEffect) ->
                    on(new ConsolidatorInput.RecordSeen(nomination, height, inEffect));
                case LongTermOutput.ChainAt(long applied, boolean caughtUp) ->
                    on(new ConsolidatorInput.ChainAt(applied, caughtUp));
                case LongTermOutput.RulesInForce(MemoryRules rules) -> on(new ConsolidatorInput.RulesAre(rules));
                case LongTermOutput.KeepBodies(List<Disclosure> kept) ->
                    kept.forEach(disclosure -> bodies.put(disclosure.commitment(), disclosure));
                case LongTermOutput.Quarantined(List<Hash> ids) ->
                    shortTerm.replaceAll(
                            (claim, was) -> ids.contains(claim.id()) ? ConsolidatorOutput.Standing.REJECTED : was);
                case LongTermOutput.Learned learned -> {}
                case LongTermOutput.StatisticsInEffect switched -> {}
                case LongTermOutput.StatisticsDue due -> {}
                case LongTermOutput.Erased erased -> throw new AssertionError(erased);
                case LongTermOutput.DestroyBodies destroy -> throw new AssertionError(destroy);
                case LongTermOutput.TombstoneSeen seen -> throw new AssertionError(seen);
                case LongTermOutput.FetchBodies fetch -> throw new AssertionError(fetch);
            }
        }

        void remember(Claim claim) {
            if (!longTerm.contains(claim.id())) shortTerm.put(claim, ConsolidatorOutput.Standing.PENDING);
        }

        void retract(Claim claim) {
            on(new ConsolidatorInput.Retract(List.of(body(claim))));
        }

        List<LongTermEntry> entries() {
            return List.copyOf(longTerm.list(Long.MAX_VALUE, Integer.MAX_VALUE).values());
        }

        /** Goes through bytes, as a snapshot does. */
        ConsolidatorSnapshot snapshot() {
            return ByteReader.readAll(core.snapshot().bytes(), ConsolidatorSnapshot::read);
        }

        int openNominations() {
            return core.openNominations();
        }
    }
}
