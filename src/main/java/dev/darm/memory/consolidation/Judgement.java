package dev.darm.memory.consolidation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Voices;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Contest;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.FetchedPassage;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Looks into one nomination and stops: fetches the evidence, reads it again, asks what this node knows, and keeps the
 * bodies of what is true before it reports, so that a YES never stands for a body that this node could lose.
 */
final class Judgement extends AbstractBehavior<Judgement.Command> {

    /**
     * In timeouts: so long it waits for passages while they keep coming, and then again for the verdicts. What it has asked for is done whether it waits or not, so to give up
     * early on a busy node only has it all done once more.
     */
    static final int PATIENCE = 4;

    sealed interface Command {}

    private record PassageCame(Hash wanted, Optional<Passage> passage) implements Command {}

    private record DocumentCame(String uri, Optional<Document> document) implements Command {}

    /** No passage has come for a timeout. */
    private record EvidenceLate() implements Command {}

    private record Judged(KnowledgeKeeper.Verdicts verdicts) implements Command {}

    private record TargetsFound(LongTermMemory.Entries targets) implements Command {}

    private record Contested(LongTermMemory.Contests contests) implements Command {}

    private record Marked(BodyStore.ForgottenAt forgotten) implements Command {}

    private record Kept(BodyStore.Staged staged) implements Command {}

    private record GiveUp() implements Command {}

    /** The services that a judgement asks; the same for all judgements of a node. */
    record Sources(
            PassageSource passages,
            Knowledge knowledge,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<BodyStore.Command> bodies,
            Duration timeout) {}

    private final TimerScheduler<Command> timers;
    private final ConsolidatorOutput.Judge judge;
    private final Sources sources;
    private final ActorRef<ConsolidatorInput> replyTo;
    private final Reading reading = new Reading(ClaimExtractor::extract);
    private final List<Finding> findings = new ArrayList<>();
    private final TreeMap<Integer, ExtractedClaim> said = new TreeMap<>();
    private int awaited;

    /** Whether the documents were fetched that may no longer say what was withdrawn before, or say anew what was forgotten. */
    private boolean lookedAgain;

    private Optional<List<Verdict>> verdicts = Optional.empty();
    private Optional<SortedMap<Hash, LongTermEntry>> targets = Optional.empty();
    private Optional<List<Contest>> contests = Optional.empty();

    /** By the number of an item, when its claim was forgotten from those very documents. */
    private Optional<Map<Integer, Instant>> forgotten = Optional.empty();

    static Behavior<Command> create(
            ConsolidatorOutput.Judge judge, Sources sources, ActorRef<ConsolidatorInput> replyTo) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Judgement(context, timers, judge, sources, replyTo)));
    }

    private Judgement(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ConsolidatorOutput.Judge judge,
            Sources sources,
            ActorRef<ConsolidatorInput> replyTo) {
        super(context);
        this.timers = timers;
        this.judge = judge;
        this.sources = sources;
        this.replyTo = replyTo;
        timers.startSingleTimer(new EvidenceLate(), sources.timeout());
        fetch();
        sources.bodies()
                .tell(new BodyStore.WhenForgotten(
                        judge.disclosures().stream().map(Disclosure::body).toList(),
                        context.messageAdapter(BodyStore.ForgottenAt.class, Marked::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        WorldExtension.of(getContext().getSystem()).precedence().giveWay();
        return switch (command) {
            case PassageCame(Hash wanted, Optional<Passage> passage) -> {
                // it is read already
                if (!findings.isEmpty()) yield this;
                reading.take(wanted, passage);
                if (passage.isPresent()) timers.startSingleTimer(new EvidenceLate(), sources.timeout());
                yield came();
            }
            case DocumentCame(String uri, Optional<Document> document) -> {
                reading.take(uri, document);
                yield came();
            }
            case EvidenceLate() -> consulted();
            case Judged(KnowledgeKeeper.Verdicts(List<Verdict> found)) -> {
                verdicts = Optional.of(found);
                askForEntries(found);
                yield this;
            }
            case TargetsFound(LongTermMemory.Entries(SortedMap<Hash, LongTermEntry> found)) -> {
                targets = Optional.of(found);
                yield conclude();
            }
            case Contested(LongTermMemory.Contests(List<Contest> open)) -> {
                contests = Optional.of(open);
                yield conclude();
            }
            case Marked(BodyStore.ForgottenAt(Map<Integer, Instant> times)) -> {
                forgotten = Optional.of(times);
                yield conclude();
            }
            case Kept(BodyStore.Staged(Optional<String> failure)) ->
                failure.map(this::fail).orElseGet(this::report);
            case GiveUp() -> fail("no verdict within " + sources.timeout().multipliedBy(PATIENCE));
        };
    }

    private void fetch() {
        TreeMap<Hash, SourceRef> passages = new TreeMap<>();
        TreeSet<String> documents = new TreeSet<>();
        for (int i = 0; i < judge.disclosures().size(); i++)
            for (SourceRef source : body(i).sources()) {
                if (kind(i) == NominationItem.Kind.RESOLVE) continue;
                if (kind(i) == NominationItem.Kind.WITHDRAW) documents.add(source.uri());
                else passages.putIfAbsent(source.passage(), source);
            }
        awaited = passages.size() + documents.size();
        for (SourceRef wanted : passages.values())
            getContext()
                    .pipeToSelf(
                            sources.passages()
                                    .passage(wanted, judge.nomination().proposer()),
                            (passage, failed) ->
                                    new PassageCame(wanted.passage(), failed == null ? passage : Optional.empty()));
        documents.forEach(this::fetchDocument);
        if (awaited == 0) consult();
    }

    private Behavior<Command> came() {
        if (awaited > 0 && --awaited == 0) return lookedAgain ? conclude() : consulted();
        return this;
    }

    private Behavior<Command> consulted() {
        consult();
        return this;
    }

    /** All the evidence that will come is here: reads it, and asks the graph and long-term memory about what it says. */
    private void consult() {
        awaited = 0;
        timers.cancel(new EvidenceLate());
        timers.startSingleTimer(new GiveUp(), sources.timeout().multipliedBy(PATIENCE));
        for (int i = 0; i < judge.disclosures().size(); i++) findings.add(read(i));
        sources.knowledge()
                .keeper()
                .tell(new KnowledgeKeeper.Validate(
                        List.copyOf(said.values()),
                        said.keySet().stream().map(item -> body(item).sources()).toList(),
                        Knowledge.HOPS,
                        getContext().messageAdapter(KnowledgeKeeper.Verdicts.class, Judged::new)));
        sources.longTerm()
                .tell(new LongTermMemory.GetContests(
                        getContext().messageAdapter(LongTermMemory.Contests.class, Contested::new)));
    }

    /** Those that the items name, those of their own claims, and those that stand against them. */
    private void askForEntries(List<Verdict> found) {
        List<Hash> wanted = new ArrayList<>();
        judge.nomination().items().forEach(item -> wanted.addAll(item.targets()));
        said.keySet().forEach(item -> wanted.add(body(item).claim().id()));
        found.forEach(verdict -> wanted.addAll(verdict.conflictsWith()));
        sources.longTerm()
                .tell(new LongTermMemory.Get(
                        wanted, getContext().messageAdapter(LongTermMemory.Entries.class, TargetsFound::new)));
    }

    /** Whether something against the claim was agreed after the block that its proposer had read, so that it could not challenge that. */
    private boolean isOvertaken(Verdict verdict, SortedMap<Hash, LongTermEntry> entries) {
        return verdict.conflictsWith().stream()
                .map(entries::get)
                .anyMatch(rival ->
                        rival != null && rival.height() > judge.nomination().height());
    }

    private Finding read(int item) {
        if (kind(item) == NominationItem.Kind.WITHDRAW) return reading.gone(body(item));
        if (kind(item) == NominationItem.Kind.RESOLVE) return new Finding.NoContest();
        return switch (reading.said(body(item))) {
            case Reading.Result.Said(ExtractedClaim read) -> {
                said.put(item, read);
                yield new Finding.Unavailable();
            }
            case Reading.Result.Missing() -> new Finding.Unavailable();
            case Reading.Result.NotSaid(String why) -> new Finding.Ungrounded(why);
        };
    }

    private Behavior<Command> conclude() {
        if (verdicts.isEmpty() || targets.isEmpty() || contests.isEmpty() || forgotten.isEmpty()) return this;
        if (!lookedAgain && lookAgain(targets.get())) return this;
        int next = 0;
        List<Disclosure> keep = new ArrayList<>();
        for (int i = 0; i < findings.size(); i++) {
            if (said.containsKey(i)) findings.set(i, judged(i, verdicts.get().get(next++), targets.get()));
            else if (findings.get(i) instanceof Finding.Gone) findings.set(i, goneFrom(i, targets.get()));
            else if (kind(i) == NominationItem.Kind.RESOLVE) findings.set(i, dueAt(i));
            if (toKeep(findings.get(i))) keep.add(judge.disclosures().get(i));
        }
        if (keep.isEmpty()) return report();
        sources.bodies()
                .tell(new BodyStore.Stage(keep, getContext().messageAdapter(BodyStore.Staged.class, Kept::new)));
        return this;
    }

    /** Fetches the newest versions of the documents of what was withdrawn or forgotten and is nominated again; false when there is none. */
    private boolean lookAgain(SortedMap<Hash, LongTermEntry> known) {
        lookedAgain = true;
        TreeSet<String> documents = new TreeSet<>();
        for (int item : said.keySet())
            if (wasWithdrawn(item, known) || forgottenAt(item).isPresent())
                body(item).sources().forEach(source -> documents.add(source.uri()));
        awaited = documents.size();
        documents.forEach(this::fetchDocument);
        return awaited > 0;
    }

    private boolean wasWithdrawn(int item, SortedMap<Hash, LongTermEntry> known) {
        LongTermEntry entry = known.get(body(item).claim().id());
        return entry != null && entry.standing() == LongTermEntry.Standing.WITHDRAWN;
    }

    private Optional<Instant> forgottenAt(int item) {
        return forgotten.map(times -> times.get(item));
    }

    private void fetchDocument(String uri) {
        getContext()
                .pipeToSelf(
                        sources.passages().current(uri),
                        (document, failed) -> new DocumentCame(uri, failed == null ? document : Optional.empty()));
    }

    private Finding judged(int item, Verdict verdict, SortedMap<Hash, LongTermEntry> entries) {
        // a node that has heard of the old version only, as after a restart, would bring back what an edit took out
        if (wasWithdrawn(item, entries) && !reading.isSaidNow(body(item)))
            return reading.gone(body(item)) instanceof Finding.Gone
                    ? new Finding.Ungrounded("the newest version of its document no longer says it")
                    : new Finding.Unavailable();
        // a node that lost its disk, and has not heard of the tombstone yet, may have read the passage again
        Optional<Finding> stale = forgottenAt(item).flatMap(at -> reading.unlessFedAfter(at, body(item)));
        if (stale.isPresent()) return stale.get();
        if (kind(item) == NominationItem.Kind.PROMOTE && isOvertaken(verdict, entries)) return new Finding.Overtaken();
        List<Claim> contested = new ArrayList<>();
        Voices voices = Voices.of(body(item).sources());
        Audience audience =
                sources.knowledge().contradiction().audience(body(item).sources());
        for (Hash target : judge.nomination().items().get(item).targets()) {
            LongTermEntry entry = entries.get(target);
            if (entry == null) return new Finding.UnknownTarget();
            if (kind(item) == NominationItem.Kind.CHALLENGE) {
                List<SourceRef> others = entry.sources().stream()
                        .filter(source -> audience.meets(List.of(source)))
                        .toList();
                if (others.isEmpty())
                    return new Finding.Ungrounded("what it challenges was told for another project or user");
                if (!voices.mayContest(Voices.of(others)))
                    return new Finding.Ungrounded("too few agents say it against those who say otherwise");
            }
            contested.add(entry.claim());
        }
        ExtractedClaim read = said.get(item);
        if (read == null) return new Finding.Unavailable();
        boolean open = kind(item) == NominationItem.Kind.CHALLENGE || kind(item) == NominationItem.Kind.EVIDENCE;
        Finding finding =
                Knowledge.judge(sources.knowledge().suite(), body(item), verdict, open, read.uncertainty(), contested);
        return kind(item) == NominationItem.Kind.EVIDENCE && finding instanceof Finding.Grounded grounded
                ? supports(item, grounded, entries)
                : finding;
    }

    /** Whether what the sources say is one side of an open contest, and they are new there. */
    private Finding supports(int item, Finding.Grounded grounded, SortedMap<Hash, LongTermEntry> entries) {
        List<Hash> about = judge.nomination().items().get(item).targets();
        Hash side = about.getLast();
        Optional<Contest> contest = contest(about.getFirst());
        if (contest.isEmpty() || !contest.get().has(side)) return new Finding.NoContest();
        Optional<Hash> salt = contest.get().salt();
        LongTermEntry entry = entries.get(side);
        if (salt.isEmpty() || entry == null) return new Finding.UnknownTarget();
        if (!entry.claim().id().equals(body(item).claim().id()))
            return new Finding.Ungrounded("that side of the contest does not make this claim");
        SortedSet<String> heard = Voices.of(entry.sources()).agents();
        List<SourceRef> fresh = contest.get().notNamed(body(item).sources()).stream()
                .filter(source -> entry.sources().stream()
                        .noneMatch(known -> known.passage().equals(source.passage())))
                .filter(source -> isNewVoice(source, heard))
                .toList();
        Set<String> known = entry.sources().stream()
                .map(source -> FetchedPassage.origin(source.uri()))
                .collect(Collectors.toSet());
        return fresh.isEmpty()
                ? new Finding.NotNew()
                : new Finding.Supports(salt.get(), grounded.uncertainty(), fresh, known);
    }

    /** An agent that says it once more is no further evidence, whatever the passage. */
    private static boolean isNewVoice(SourceRef source, SortedSet<String> heard) {
        return AgentSource.of(source.uri())
                .filter(word -> heard.contains(word.agent()))
                .isEmpty();
    }

    private Finding dueAt(int item) {
        return contest(judge.nomination().items().get(item).targets().getFirst())
                .filter(contest -> contest.outcome() != Contest.Outcome.TIED)
                .<Finding>map(contest -> new Finding.DueAt(contest.dueAt()))
                .orElseGet(Finding.NoContest::new);
    }

    private Optional<Contest> contest(Hash challenge) {
        return contests.orElse(List.of()).stream()
                .filter(contest -> contest.challenge().equals(challenge))
                .findFirst();
    }

    private static boolean toKeep(Finding finding) {
        return finding instanceof Finding.Grounded
                || finding instanceof Finding.Gone
                || finding instanceof Finding.Supports;
    }

    private Finding goneFrom(int item, SortedMap<Hash, LongTermEntry> entries) {
        LongTermEntry entry =
                entries.get(judge.nomination().items().get(item).targets().getFirst());
        if (entry == null) return new Finding.UnknownTarget();
        boolean its = entry.claim().id().equals(body(item).claim().id())
                // by document: its places may have been agreed on anew meanwhile
                && SourceRef.uris(entry.sources())
                        .containsAll(SourceRef.uris(body(item).sources()));
        return its
                ? new Finding.Gone()
                : new Finding.Ungrounded("the entry does not have that claim and those sources");
    }

    private Behavior<Command> report() {
        replyTo.tell(new ConsolidatorInput.Judged(judge.nomination().id(), Hash.ZERO, List.copyOf(findings)));
        return Behaviors.stopped();
    }

    private Behavior<Command> fail(String why) {
        replyTo.tell(new ConsolidatorInput.JudgingFailed(judge.nomination().id(), why));
        return Behaviors.stopped();
    }

    private ClaimBody body(int item) {
        return judge.disclosures().get(item).body();
    }

    private NominationItem.Kind kind(int item) {
        return judge.nomination().items().get(item).kind();
    }
}
