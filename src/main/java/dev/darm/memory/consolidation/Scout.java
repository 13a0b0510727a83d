package dev.darm.memory.consolidation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Conflict;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Contest;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds what may be nominated and stops (Algorithm 12): asks the shards of short-term memory, drops what long-term memory
 * has, and turns what contradicts it into challenges.
 */
final class Scout extends AbstractBehavior<Scout.Command> {

    /** In timeouts. What it has asked for is done whether it waits or not, so to give up early only throws that away. */
    private static final int PATIENCE = 6;

    sealed interface Command {}

    /** All shards have answered, and neither they nor a contest nor a retraction gave anything to look at. */
    record FoundNothing() {}

    private record Came(StmShard.Entries entries) implements Command {}

    private record Judged(KnowledgeKeeper.Verdicts verdicts) implements Command {}

    private record Found(LongTermMemory.Entries entries) implements Command {}

    private record Contested(LongTermMemory.Contests contests) implements Command {}

    private record GoOn() implements Command {}

    private record GiveUp() implements Command {}

    /**
     * The services that a scout asks; the same for all scouts of a node.
     *
     * @param patience how long after a contest's time is over this head leaves it to others to say so
     * @param idle is told when there was nothing to look at
     */
    record Places(
            List<ActorRef<StmShard.Command>> shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            Knowledge knowledge,
            World world,
            Duration minAge,
            Duration timeout,
            Duration patience,
            ActorRef<FoundNothing> idle) {}

    private final ConsolidatorOutput.FindEligible order;
    private final Places places;
    private final ActorRef<ConsolidatorInput> replyTo;
    private final List<StmEntry> eligible = new ArrayList<>();
    private final TreeMap<Hash, Verdict> verdicts = new TreeMap<>();
    private List<Contest> contests = List.of();
    private int awaited;
    private boolean shardAway;

    static Behavior<Command> create(
            ConsolidatorOutput.FindEligible order, Places places, ActorRef<ConsolidatorInput> replyTo) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Scout(context, timers, order, places, replyTo)));
    }

    private Scout(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ConsolidatorOutput.FindEligible order,
            Places places,
            ActorRef<ConsolidatorInput> replyTo) {
        super(context);
        this.order = order;
        this.places = places;
        this.replyTo = replyTo;
        timers.startSingleTimer(new GiveUp(), places.timeout().multipliedBy(PATIENCE));
        timers.startSingleTimer(new GoOn(), places.timeout().dividedBy(2));
        ActorRef<StmShard.Entries> came = context.messageAdapter(StmShard.Entries.class, Came::new);
        awaited = places.shortTerm().size();
        for (ActorRef<StmShard.Command> shard : places.shortTerm())
            shard.tell(new StmShard.Nominable(order.max(), places.minAge(), order.resting(), came));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        return switch (command) {
            case Came(StmShard.Entries(List<StmEntry> entries)) -> {
                if (awaited == 0) yield this;
                eligible.addAll(entries);
                if (--awaited == 0) askKnowledge();
                yield this;
            }
            // withdrawals and contests do not wait for a shard whose store is away
            case GoOn() -> {
                shardAway = awaited > 0;
                if (shardAway) askKnowledge();
                awaited = 0;
                yield this;
            }
            case Judged(KnowledgeKeeper.Verdicts(List<Verdict> found)) -> {
                found.forEach(verdict -> verdicts.put(verdict.claimId(), verdict));
                askForContests();
                yield this;
            }
            case Contested(LongTermMemory.Contests(List<Contest> open)) -> {
                contests = concerned(open);
                if (contests.isEmpty()
                        && eligible.isEmpty()
                        && order.retractions().isEmpty()) {
                    if (!shardAway) places.idle().tell(new FoundNothing());
                    yield Behaviors.stopped();
                }
                askLongTerm();
                yield this;
            }
            case Found(LongTermMemory.Entries(SortedMap<Hash, LongTermEntry> entries)) -> report(entries);
            case GiveUp() -> Behaviors.stopped();
        };
    }

    /** A tie waits for evidence only, and may do so for good: it is looked at when a claim comes that is its challenger or contradicts that. */
    private List<Contest> concerned(List<Contest> open) {
        Set<Hash> near = new HashSet<>(verdicts.keySet());
        verdicts.values().forEach(verdict -> near.addAll(verdict.conflictsWith()));
        return open.stream()
                .filter(one -> one.outcome() != Contest.Outcome.TIED
                        || one.challenger().filter(near::contains).isPresent())
                .toList();
    }

    private void askForContests() {
        places.longTerm()
                .tell(new LongTermMemory.GetContests(
                        getContext().messageAdapter(LongTermMemory.Contests.class, Contested::new)));
    }

    private void askKnowledge() {
        if (eligible.isEmpty()) {
            askForContests();
            return;
        }
        eligible.sort(Comparator.comparingDouble(StmEntry::salience).reversed().thenComparing(StmEntry::id));
        if (eligible.size() > order.max())
            eligible.subList(order.max(), eligible.size()).clear();
        places.knowledge()
                .keeper()
                .tell(new KnowledgeKeeper.Validate(
                        eligible.stream().map(StmEntry::extracted).toList(),
                        eligible.stream().map(StmEntry::sources).toList(),
                        Knowledge.HOPS,
                        getContext().messageAdapter(KnowledgeKeeper.Verdicts.class, Judged::new)));
    }

    private void askLongTerm() {
        TreeSet<Hash> claims = new TreeSet<>();
        eligible.forEach(entry -> claims.add(entry.id()));
        order.retractions().forEach(body -> claims.add(body.claim().id()));
        for (Verdict verdict : verdicts.values())
            for (Conflict conflict : verdict.conflicts()) if (conflict.longTerm()) claims.add(conflict.claimId());
        contests.forEach(contest -> claims.addAll(contest.sides()));
        places.longTerm()
                .tell(new LongTermMemory.Get(
                        List.copyOf(claims), getContext().messageAdapter(LongTermMemory.Entries.class, Found::new)));
    }

    private Behavior<Command> report(SortedMap<Hash, LongTermEntry> known) {
        List<Nominee> candidates = new ArrayList<>();
        List<Hash> nothingLeft = new ArrayList<>();
        List<Hash> notYet = new ArrayList<>();
        for (ClaimBody retraction : order.retractions()) {
            LongTermEntry entry = known.get(retraction.claim().id());
            if (entry == null) {
                notYet.add(retraction.hash());
                continue;
            }
            // by document: the entry keeps the passage of the version that it was promoted from, which may be an older
            // one
            Set<String> documents = SourceRef.uris(retraction.sources());
            List<SourceRef> gone = entry.sources().stream()
                    .filter(source -> documents.contains(source.uri()))
                    .sorted()
                    .limit(ClaimBody.MAX_SOURCES)
                    .toList();
            if (entry.standing() == Standing.WITHDRAWN) nothingLeft.add(retraction.hash());
            // the heads may be voting on this source just now
            else if (gone.isEmpty()) notYet.add(retraction.hash());
            else
                candidates.add(new Nominee(
                        NominationItem.Kind.WITHDRAW,
                        new ClaimBody(entry.claim(), gone, ""),
                        Basis.ONE,
                        List.of(entry.commitment())));
        }
        TreeMap<Hash, Set<String>> promoted = new TreeMap<>();
        for (StmEntry entry : eligible) {
            LongTermEntry already = known.get(entry.id());
            if (already != null
                    && already.standing() != Standing.WITHDRAWN
                    && already.standing() != Standing.QUARANTINED
                    && already.sources().containsAll(entry.sources())
                    && (already.standing() != Standing.HELD || !hasMorePlaces(already, entry)))
                promoted.put(entry.id(), SourceRef.uris(entry.sources()));
            else candidates.add(nominee(entry, known));
        }
        candidates.addAll(resolutions(known));
        if (!promoted.isEmpty()) places.shortTerm().forEach(shard -> shard.tell(new StmShard.MarkPromoted(promoted)));
        if (!nothingLeft.isEmpty()) replyTo.tell(new ConsolidatorInput.NothingToRetract(nothingLeft));
        if (!notYet.isEmpty()) replyTo.tell(new ConsolidatorInput.NotPromotedYet(notYet));
        if (!candidates.isEmpty()) {
            List<Hash> salts = candidates.stream()
                    .map(candidate -> Hash.ofBytes(places.world().secret(Hash.LENGTH)))
                    .toList();
            replyTo.tell(new ConsolidatorInput.Eligible(candidates, salts));
        }
        return Behaviors.stopped();
    }

    /** Whether long-term memory has places of the entry's documents that these no longer have. */
    private static boolean hasMorePlaces(LongTermEntry already, StmEntry entry) {
        Set<String> documents = SourceRef.uris(entry.sources());
        return already.sources().stream()
                .anyMatch(source ->
                        documents.contains(source.uri()) && !entry.sources().contains(source));
    }

    private Nominee nominee(StmEntry entry, SortedMap<Hash, LongTermEntry> known) {
        List<LongTermEntry> rivals = rivals(entry, known);
        List<Mention> mentions = rivals.isEmpty() ? entry.mentions() : next(entry, rivals);
        Audience audience = audience(Mention.sources(mentions));
        LongTermEntry already = known.get(entry.id());
        Audience before = already != null && already.standing().holds() ? audience(already.sources()) : Audience.NOBODY;
        List<Hash> targets = rivals.stream()
                .filter(rival -> audience.meetsMoreOf(rival.sources(), before))
                .map(LongTermEntry::commitment)
                .distinct()
                .limit(NominationItem.MAX_TARGETS)
                .toList();
        Nominee plain = new Nominee(
                targets.isEmpty() ? NominationItem.Kind.PROMOTE : NominationItem.Kind.CHALLENGE,
                body(entry.claim(), mentions),
                Basis.of(entry.salience()),
                targets);
        return targets.isEmpty() ? evidence(entry, mentions, known).orElse(plain) : plain;
    }

    /** The entries of long-term memory that contradict {@code entry}. */
    private List<LongTermEntry> rivals(StmEntry entry, SortedMap<Hash, LongTermEntry> known) {
        Verdict verdict = verdicts.get(entry.id());
        if (verdict == null) return List.of();
        return verdict.conflicts().stream()
                .filter(Conflict::longTerm)
                .map(conflict -> known.get(conflict.claimId()))
                .filter(rival ->
                        rival != null && places.knowledge().contradiction().between(entry.claim(), rival.claim()))
                .toList();
    }

    /**
     * The places of {@code entry} that are voted on now. What agents told for several projects may be contradicted in some of them only, so places go
     * together that stand against the same sources: first those that stand against none, and then the others by turns.
     */
    private List<Mention> next(StmEntry entry, List<LongTermEntry> rivals) {
        Map<List<SourceRef>, List<Mention>> groups = new LinkedHashMap<>();
        List<SourceRef> theirs =
                rivals.stream().flatMap(rival -> rival.sources().stream()).toList();
        for (Mention one : entry.mentions()) {
            Audience audience = audience(List.of(one.source()));
            List<SourceRef> against = theirs.stream()
                    .filter(source -> audience.meets(List.of(source)))
                    .toList();
            groups.computeIfAbsent(against, unused -> new ArrayList<>()).add(one);
        }
        return groups.getOrDefault(List.of(), List.copyOf(groups.values()).get(entry.retries() % groups.size()));
    }

    private Audience audience(List<SourceRef> sources) {
        return places.knowledge().contradiction().audience(sources);
    }

    /** Further sources for one side of an open contest, of which the other side is shown to those who see them. */
    private Optional<Nominee> evidence(StmEntry entry, List<Mention> mentions, SortedMap<Hash, LongTermEntry> known) {
        LongTermEntry already = known.get(entry.id());
        if (already == null || already.standing() != Standing.CONTESTED) return Optional.empty();
        List<Mention> further = mentions.stream()
                .filter(mention -> !already.sources().contains(mention.source()))
                .toList();
        if (further.isEmpty()) return Optional.empty();
        Audience audience = audience(Mention.sources(further));
        return contests.stream()
                .filter(contest -> side(contest, entry.id(), known).isPresent())
                // one whose sides do not meet began under an older reader, and is everybody's
                .filter(contest -> {
                    List<SourceRef> others = otherSide(contest, entry.id(), known);
                    return audience.meets(others)
                            || others.isEmpty()
                            || !audience(already.sources()).meets(others);
                })
                .findFirst()
                .map(contest -> new Nominee(
                        NominationItem.Kind.EVIDENCE,
                        body(entry.claim(), further),
                        Basis.of(entry.salience()),
                        List.of(
                                contest.challenge(),
                                side(contest, entry.id(), known).orElseThrow())));
    }

    private static List<SourceRef> otherSide(Contest contest, Hash claimId, SortedMap<Hash, LongTermEntry> known) {
        return contest.sides().stream()
                .map(known::get)
                .filter(other -> other != null && !other.claim().id().equals(claimId))
                .flatMap(other -> other.sources().stream())
                .toList();
    }

    private static Optional<Hash> side(Contest contest, Hash claimId, SortedMap<Hash, LongTermEntry> known) {
        return contest.sides().stream()
                .filter(side -> Optional.ofNullable(known.get(side))
                        .filter(entry -> entry.claim().id().equals(claimId))
                        .isPresent())
                .findFirst();
    }

    /** Contests whose time is over though the chain has no block yet that shows it. */
    private List<Nominee> resolutions(SortedMap<Hash, LongTermEntry> known) {
        Instant since = places.world().now().minus(places.patience());
        List<Nominee> candidates = new ArrayList<>();
        for (Contest contest : contests) {
            LongTermEntry challenger = known.get(contest.challenge());
            if (challenger == null || !contest.isDue(since)) continue;
            List<SourceRef> sources = challenger.sources().stream().sorted().toList();
            candidates.add(new Nominee(
                    NominationItem.Kind.RESOLVE,
                    new ClaimBody(
                            challenger.claim(),
                            sources.subList(0, Math.min(sources.size(), ClaimBody.MAX_SOURCES)),
                            ""),
                    Basis.ONE,
                    List.of(contest.challenge())));
        }
        return candidates;
    }

    /** A heading that the heads would refuse is left out where another source has none such: it must not keep out what that one says. */
    private static ClaimBody body(Claim claim, List<Mention> mentions) {
        if (mentions.size() == 1 || Mention.headings(mentions).stream().allMatch(Deception::marks))
            return ClaimBody.of(claim, mentions);
        return ClaimBody.of(
                claim,
                mentions.stream()
                        .map(one -> Deception.marks(one.heading()) ? new Mention(one.source(), "") : one)
                        .toList());
    }
}
