package dev.darm.agent;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.OwnWords;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.Validation;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.knowledge.Exhibit;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Validity;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryCore;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.shortterm.StmCandidate;
import dev.darm.memory.shortterm.StmReply;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.metrics.Meter;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The studying of one document, step by step: read its claims; leave out those that long-term memory has from it; judge the
 * rest; encode them through the agent's episodic buffer (Algorithm 10); hand them to short-term memory (Algorithm 11);
 * retract what the version before said and this one does not. A step that fails, or a lack of room for claims or retractions, ends
 * it with "not done", and the library gives the document again later; every step may be repeated.
 *
 * <p>A new document is put off early where there is little room, since to judge and encode it in vain would take the processor from the votes that make room.
 */
final class Study extends AbstractBehavior<Study.Step> {

    sealed interface Step {}

    private record Known(LongTermMemory.Entries entries) implements Step {}

    private record Unforgotten(BodyStore.Forgotten forgotten) implements Step {}

    private record Judged(KnowledgeKeeper.Verdicts verdicts) implements Step {}

    private record Room(boolean enough) implements Step {}

    private record Vectors(List<Embedding> vectors) implements Step {}

    private record Encoded(Agent.Encoded encoded) implements Step {}

    private record Remembered(StmReply.Remembered remembered) implements Step {}

    private record Retracted(Consolidator.Noted noted) implements Step {}

    private record Failed(String why) implements Step {}

    private final Library.ToStudy order;
    private final Desk desk;
    private final ActorRef<Agent.Command> agent;
    private final TimerScheduler<Step> timers;
    private final AgentSettings settings;
    private final Map<Hash, ExtractedClaim> claims;
    private final Sayings said;
    private final Map<Hash, ExtractedClaim> dropped = new LinkedHashMap<>();

    /** The claims that may be in memory though they were forgotten before this version was fed: it adds them, at one more place at least, or memory has them from an earlier one that did. */
    private final Set<Hash> saidAnew = new HashSet<>();

    private final Map<Hash, Verdict> verdicts = new LinkedHashMap<>();
    /** Whether memory may have claims from another version of this document. */
    private boolean edited;

    /** The entries that long-term memory has from this document. */
    private List<LongTermEntry> known = List.of();

    private List<ExtractedClaim> fresh = List.of();
    private final List<ExtractedClaim> suspect = new ArrayList<>();
    private int awaitedShards;
    private boolean crowded;

    private boolean allTaken = true;

    static Behavior<Step> create(
            Library.ToStudy order, Desk desk, AgentSettings settings, ActorRef<Agent.Command> agent) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new Study(context, timers, order, desk, settings, agent).begin()));
    }

    private Study(
            ActorContext<Step> context,
            TimerScheduler<Step> timers,
            Library.ToStudy order,
            Desk desk,
            AgentSettings settings,
            ActorRef<Agent.Command> agent) {
        super(context);
        this.order = order;
        this.desk = desk;
        this.agent = agent;
        this.timers = timers;
        this.settings = settings;
        this.said = new Sayings(order.document());
        this.claims = said.first();
        this.edited = order.previous().isPresent();
        if (edited) compare(new Sayings(order.previous().orElseThrow()));
        else if (order.document().uri().startsWith(AgentSource.SCHEME)) saidAnew.addAll(claims.keySet());
    }

    private void compare(Sayings before) {
        dropped.putAll(before.first());
        dropped.keySet().removeAll(claims.keySet());
        for (Hash id : claims.keySet())
            if (said.places(id).size() > before.places(id).size()) saidAnew.add(id);
    }

    private Behavior<Step> begin() {
        next();
        desk.longTerm()
                .tell(new LongTermMemory.GetFrom(
                        order.document().uri(), getContext().messageAdapter(LongTermMemory.Entries.class, Known::new)));
        return this;
    }

    /** Gives the next step its time. */
    private void next() {
        timers.startSingleTimer("step", new Failed("a step took too long"), settings.studyTimeout());
    }

    @Override
    public Receive<Step> createReceive() {
        return newReceiveBuilder().onMessage(Step.class, this::on).build();
    }

    private Behavior<Step> on(Step step) {
        WorldExtension.of(getContext().getSystem()).precedence().giveWay();
        next();
        return switch (step) {
            case Known(LongTermMemory.Entries found) ->
                onKnown(List.copyOf(found.entries().values()));
            case Unforgotten(BodyStore.Forgotten forgotten) -> onUnforgotten(forgotten);
            case Judged(KnowledgeKeeper.Verdicts(List<Verdict> judged)) -> onJudged(judged);
            case Room(boolean enough) -> onRoom(enough);

            case Vectors(List<Embedding> vectors) -> onVectors(vectors);
            case Encoded(Agent.Encoded(List<Trace> traces)) -> onEncoded(traces);
            case Remembered(StmReply.Remembered(List<StmReply.Outcome> outcomes, int room)) -> onRemembered(outcomes);
            case Retracted(Consolidator.Noted(boolean taken)) -> finish(allTaken && taken);
            case Failed(String why) -> {
                getContext()
                        .getLog()
                        .warn("studying {} is put off: {}", order.document().uri(), why);
                yield finish(false);
            }
        };
    }

    private Behavior<Step> onKnown(List<LongTermEntry> entries) {
        known = entries;
        Set<Hash> settled = new HashSet<>();
        for (LongTermEntry entry : entries) {
            Hash id = entry.claim().id();
            saidAnew.add(id);
            List<Mention> here = entry.mentions().stream()
                    .filter(mention ->
                            mention.source().uri().equals(order.document().uri()))
                    .toList();
            if (!claims.containsKey(id)) dropIfGone(entry, here);
            else if (entry.standing() == LongTermEntry.Standing.HELD
                    ? said.isKnown(entry.claim(), here)
                    : !said.isSaidLater(entry.claim(), here)) settled.add(id);
            else edited = true;
        }
        fresh = claims.values().stream()
                .filter(claim -> !settled.contains(claim.claim().id()))
                .toList();

        return fresh.isEmpty() ? lookForForgotten() : lookForRoom();
    }

    /** A shard whose store is away keeps what it is sent until that is back: so it is sent no claims, try after try, before it has answered. */
    private Behavior<Step> lookForRoom() {

        awaitedShards = desk.shortTerm().shards().size();
        // the studies beside this one count on the same room
        int needed = LibraryCore.STUDIES_MAX * Math.ceilDiv(fresh.size(), awaitedShards);
        desk.shortTerm().tellAll(new StmShard.HasRoom(needed, getContext().messageAdapter(Boolean.class, Room::new)));
        return this;
    }

    private Behavior<Step> onRoom(boolean enough) {
        crowded |= !enough;
        if (--awaitedShards > 0) return this;
        return crowded && !order.isUrgent() && dropped.isEmpty() ? finish(false) : lookForForgotten();
    }

    private Behavior<Step> lookForForgotten() {
        desk.longTerm()
                .tell(new LongTermMemory.WereForgotten(
                        List.copyOf(claims.values()),
                        getContext().messageAdapter(BodyStore.Forgotten.class, Unforgotten::new)));
        return this;
    }

    /** An earlier build may have read a passage otherwise than this one does: what it read goes when that passage does. So it does where this node had not heard of the version before, as just after its start. */
    private void dropIfGone(LongTermEntry entry, List<Mention> here) {
        if (order.previous().isEmpty()
                        && !entry.promotedAt().isBefore(order.document().time())
                || here.stream().anyMatch(mention -> said.has(mention.source().passage()))) return;
        dropped.putIfAbsent(
                entry.claim().id(),
                new ExtractedClaim(entry.claim(), here.getFirst().source(), "", entry.confidence(), 0));
    }

    /** A claim that was forgotten comes back only where a later version of the document says it anew, not where that still says it. */
    private Behavior<Step> onUnforgotten(BodyStore.Forgotten ever) {
        Set<Hash> forgotten = new HashSet<>(ever.times().keySet());
        forgotten.removeAll(saidAnew);
        forgotten.addAll(onlyRelabelled(ever.ofWords().keySet()));
        forgotten.addAll(ever.since(order.document().time()));
        fresh = fresh.stream()
                .filter(claim -> !forgotten.contains(claim.claim().id()))
                .toList();
        List<ExtractedClaim> own = claims.values().stream()
                .filter(claim -> !forgotten.contains(claim.claim().id()))
                .toList();
        desk.knowledge().tell(new KnowledgeKeeper.RememberOwn(own));
        desk.knowledge()
                .tell(new KnowledgeKeeper.Validate(
                        fresh, 1, getContext().messageAdapter(KnowledgeKeeper.Verdicts.class, Judged::new)));
        return this;
    }

    /**
     * Those of {@code ids}, whose own words were forgotten, that are no new statements: a heading was changed, or a box ticked. Where memory holds these
     * words from this document in another claim, it may be that one which has a new heading.
     */
    private List<Hash> onlyRelabelled(Set<Hash> ids) {
        if (ids.isEmpty()) return List.of();
        Map<Hash, Integer> now = said.placesOfOwnWords();
        Optional<Map<Hash, Integer>> before = order.previous().map(version -> new Sayings(version).placesOfOwnWords());
        // a version that this node has not heard of had them once at least; the word of an agent has no earlier one
        int unseen = order.document().uri().startsWith(AgentSource.SCHEME) ? 0 : 1;
        Set<Hash> held = new HashSet<>();
        for (LongTermEntry entry : known)
            entry.mentions().forEach(place -> held.add(OwnWords.id(entry.claim(), place.heading())));
        return ids.stream()
                .filter(id -> {
                    Hash words = OwnWords.id(Objects.requireNonNull(claims.get(id)));
                    return !held.contains(words)
                            && now.getOrDefault(words, 0)
                                    <= before.map(places -> places.getOrDefault(words, 0))
                                            .orElse(unseen);
                })
                .toList();
    }

    private Behavior<Step> onJudged(List<Verdict> judged) {
        judged.forEach(verdict -> verdicts.put(verdict.claimId(), verdict));
        Encoder encoder = desk.encoder().now();
        List<CompletableFuture<Embedding>> encodings = fresh.stream()
                .map(claim -> encoder.embed(claim.claim().text()).toCompletableFuture())
                .toList();
        getContext()
                .pipeToSelf(
                        Stages.all(encodings),
                        (all, failure) ->
                                failure == null ? new Vectors(all) : new Failed("the encoder failed: " + failure));
        return this;
    }

    private Behavior<Step> onVectors(List<Embedding> vectors) {
        List<MemoryEncode.Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < fresh.size(); i++)
            candidates.add(MemoryEncode.Candidate.read(fresh.get(i), vectors.get(i), 0));
        agent.tell(new Agent.Encode(
                order.document().uri(), candidates, getContext().messageAdapter(Agent.Encoded.class, Encoded::new)));
        return this;
    }

    private Behavior<Step> onEncoded(List<Trace> traces) {
        List<StmCandidate> candidates = new ArrayList<>();
        for (Trace trace : traces) {
            Verdict verdict = verdicts.get(trace.claim().claim().id());
            if (verdict == null) continue;
            for (ExtractedClaim place : said.places(trace.claim().claim().id()))
                candidate(place, trace, verdict).ifPresent(candidates::add);
        }
        // short-term memory takes nothing from a document that it knows to have been heard on that claim
        if (edited)
            desk.shortTerm()
                    .tellAll(new StmShard.Restate(
                            said.headings(), order.document().uri()));
        TreeMap<Integer, List<StmCandidate>> split = desk.shortTerm().split(candidates);
        ActorRef<StmReply.Remembered> replyTo = getContext().messageAdapter(StmReply.Remembered.class, Remembered::new);
        split.forEach((shard, part) -> desk.shortTerm().shards().get(shard).tell(new StmShard.Remember(part, replyTo)));
        awaitedShards = split.size();
        return awaitedShards == 0 ? retract() : this;
    }

    /** None for instructions to a model: no head would agree to them, and until then they must not be found. */
    private Optional<StmCandidate> candidate(ExtractedClaim claim, Trace trace, Verdict verdict) {
        Exhibit exhibit = Exhibit.of(claim.claim(), claim.heading(), List.of(claim.source()));
        Validity validity = desk.validity().examine(exhibit, verdict, verdict.challengesLongTerm());
        if (validity.deceives()) suspect.add(claim);
        if (validity.deceives() && Deception.overrides(claim.claim().text())) {
            desk.knowledge()
                    .tell(new KnowledgeKeeper.Forget(List.of(claim.claim().id())));
            return Optional.empty();
        }
        return Optional.of(new StmCandidate(
                claim,
                trace.vector(),
                trace.salience(),
                new Validation(verdict.bfsScore(), verdict.grounding().grounded() ? 1 : 0, validity.score()),
                verdict.conflict(),
                verdict.conflictsWith()));
    }

    private Behavior<Step> onRemembered(List<StmReply.Outcome> outcomes) {
        for (StmReply.Outcome outcome : outcomes) allTaken &= !outcome.kind().isPutOff();
        long merged = outcomes.stream()
                .filter(outcome -> outcome.kind() == StmReply.Kind.MERGED)
                .count();
        if (merged > 0) WorldExtension.of(getContext().getSystem()).meters().count(Meter.MERGED_CLAIMS, merged);
        return --awaitedShards > 0 ? this : retract();
    }

    private Behavior<Step> retract() {
        if (!dropped.isEmpty()) {
            String uri = order.document().uri();
            desk.shortTerm().tellAll(new StmShard.Withdraw(List.copyOf(dropped.keySet()), uri));
            desk.knowledge().tell(new KnowledgeKeeper.Forget(List.copyOf(dropped.keySet())));
            if (desk.consolidator().isPresent()) {
                ActorRef<Consolidator.Noted> noted =
                        getContext().messageAdapter(Consolidator.Noted.class, Retracted::new);
                desk.consolidator().get().tell(new Consolidator.Retract(List.copyOf(dropped.values()), noted));
                return this;
            }
        }
        return finish(allTaken);
    }

    /** Counts and names what is odd about the claims; by their lines, for a log outlives what is forgotten. */
    private void remark() {
        World world = WorldExtension.of(getContext().getSystem());
        LocalDate tomorrow = LocalDate.ofInstant(world.now(), settings.zone()).plusDays(1);
        remark(world, Meter.SUSPECT_CLAIMS, "bear marks of deception, and do not reach long-term memory", suspect);
        remark(
                world,
                Meter.POSTDATED_CLAIMS,
                "stand under a date that is still to come, and outdate nothing until then",
                fresh.stream()
                        .filter(claim -> SaidAt.of(claim.heading())
                                .filter(at -> at.isAfter(tomorrow))
                                .isPresent())
                        .toList());
    }

    private void remark(World world, Meter meter, String what, List<ExtractedClaim> odd) {
        if (odd.isEmpty()) return;
        world.meters().count(meter, odd.size());
        getContext()
                .getLog()
                .info(
                        "of the claims of {}, {} {}; the first is in line {}",
                        order.document().uri(),
                        odd.size(),
                        what,
                        odd.getFirst().source().line());
    }

    private Behavior<Step> finish(boolean done) {
        if (done) remark();
        if (done && edited)
            desk.consolidator()
                    .ifPresent(head -> head.tell(new Consolidator.StillSaid(
                            List.copyOf(claims.keySet()), order.document().uri())));
        order.replyTo().tell(new Library.StudyResult(order.document().content(), done));
        return Behaviors.stopped();
    }
}
