package dev.darm.memory.longterm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.codec.WireMessage;
import dev.darm.ledger.LedgerNews;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.RulesChange;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.shortterm.StmShard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Long-term memory on one node: reads the chain block by block, joins it with the bodies that this node keeps, fetches the
 * others, and tells the rest of the node what it learned.
 */
public final class LongTermMemory extends AbstractBehavior<LongTermMemory.Command> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "long-term-memory");

    private static final int BLOCKS_AT_ONCE = 64;
    private static final int MOST_SERVED = 256;
    private static final int BYTES_AT_ONCE = 160 << 10;
    private static final int MOST_LOOKS = 16;
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** Between two looks when memory has all blocks. New ones are announced; only abridged ones are not. */
    private static final Duration AT_REST = Duration.ofSeconds(15);

    /** Before marks are asked for again; the first time they are after {@link #LOOK_AGAIN}, with those of further tombstones. */
    private static final Duration MARKS_AGAIN = Duration.ofMinutes(10);

    public sealed interface Command {}

    /** Which of these claims are in long-term memory, whatever their standing. */
    public record Contains(List<Hash> claimIds, ActorRef<Contained> replyTo) implements Command, WireMessage {}

    public record Contained(List<Hash> claimIds) implements WireMessage {}

    /** The entries of these claim ids or commitments, those that are here. */
    public record Get(List<Hash> commitmentsOrClaimIds, ActorRef<Entries> replyTo) implements Command {}

    /** The entries that rest on one document, by the ids of their claims. */
    public record GetFrom(String uri, ActorRef<Entries> replyTo) implements Command {}

    /** At most {@code most} of the documents on which entries rest: their URIs in order, next after {@code uri}. */
    public record ListSources(String uri, int most, ActorRef<List<String>> replyTo) implements Command {}

    /** The entries that were found, by the claim id or commitment that was asked for. */
    public record Entries(SortedMap<Hash, LongTermEntry> entries) {}

    /** At most {@code max} entries before a place in the order of their promotion, the newest first; all are before {@link Long#MAX_VALUE}. */
    public record ListEntries(long before, int max, ActorRef<Page> replyTo) implements Command {}

    /** @param next the place before which to go on; empty at the end */
    public record Page(List<LongTermEntry> entries, Optional<Long> next) {}

    /** The contests that are open, as far as the chain here tells. */
    public record GetContests(ActorRef<Contests> replyTo) implements Command {}

    public record Contests(List<Contest> open) {}

    /** Which commitments there are to forget of what a commitment or claim id names. */
    public record GetFacts(Hash commitmentOrClaimId, ActorRef<Facts> replyTo) implements Command {}

    /**
     * @param commitments sorted; empty when there is nothing to forget
     * @param forgottenAt the height of the tombstone that named the commitment
     */
    public record Facts(List<Hash> commitments, Optional<Long> forgottenAt) {}

    /** Whether the chain here has promoted all of these. */
    public record Stand(List<Hash> commitments, ActorRef<Standing> replyTo) implements Command {}

    public record Standing(boolean all) {}

    /** Which of these claims were forgotten from the documents that they were read in; answered by the bodies' store. */
    public record WereForgotten(List<ExtractedClaim> claims, ActorRef<BodyStore.Forgotten> replyTo)
            implements Command {}

    /** The life of a claim by its id or a commitment of it. */
    public record GetHistory(Hash commitmentOrClaimId, ActorRef<ClaimHistory> replyTo) implements Command {}

    /** The part that a source has in long-term memory; takes as long as there is much to look through. */
    public record GetSource(SourceScope source, ActorRef<SourceRecord> replyTo) implements Command {}

    public record GetStatistics(ActorRef<LongTermStatistics> replyTo) implements Command {}

    /** The texts of all claims promoted by the block at {@code height}. */
    public record GetTexts(long height, ActorRef<Texts> replyTo) implements Command {}

    /** @param texts empty while this node does not have them all */
    public record Texts(Optional<List<String>> texts) {}

    /** From now on tell {@code listener} which records and heights were applied; the recent ones at once. */
    public record Follow(ActorRef<LongTermOutput> listener) implements Command {}

    /** Another node lacks these bodies. */
    public record FetchBodies(List<Hash> commitments, ActorRef<Command> replyTo) implements Command, WireMessage {}

    /** Those of them that fit in a message. */
    public record BodiesFetched(List<Disclosure> disclosures) implements Command, WireMessage {}

    /** Another node never had these bodies, which are forgotten. */
    public record FetchMarks(List<Hash> commitments, ActorRef<Command> replyTo) implements Command, WireMessage {}

    /** Those of them that the node which was asked has. */
    public record MarksFetched(List<Marks> marks) implements Command, WireMessage {}

    private record LacksMarks(BodyStore.Unmarked bodies) implements Command {}

    private record AskForMarks() implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record BlocksCame(Validator.Contents blocks) implements Command {}

    private record Committed(BlockContent block) implements Command {}

    private record BodiesRead(List<BlockContent> blocks, List<Disclosure> disclosures) implements Command {}

    private record Serve(List<Disclosure> disclosures, ActorRef<Command> replyTo) implements Command {}

    private record BodiesKept(BodyStore.Staged staged) implements Command {}

    private record ToSelf(LongTermInput input) implements Command {}

    private record Unfollow(ActorRef<LongTermOutput> listener) implements Command {}

    private record LookAgain() implements Command {}

    private final String self;
    private final ActorRef<Validator.Command> ledger;
    private final ActorRef<BodyStore.Command> bodies;
    private final List<ActorRef<StmShard.Command>> shortTerm;
    private final Consumer<LongTermEntry> learn;
    private final LongTermMemoryCore core;
    private final Shell<Command, Void, LongTermInput, LongTermOutput> shell;
    private final ChangedRules changed;
    private final ActorRef<Validator.Contents> blocksCame;
    private final ActorRef<BodyStore.Staged> bodiesKept;
    private final TimerScheduler<Command> timers;
    private final List<ActorRef<LongTermOutput>> followers = new ArrayList<>();

    /** A document that is held against a memory which is half read would seem to say much anew, and to drop nothing. */
    private final Queue<Runnable> awaitingReplay = new ArrayDeque<>();

    /** Forgotten bodies whose marks only other nodes have. */
    private final TreeSet<Hash> unmarked = new TreeSet<>();

    private final ActorRef<BodyStore.Unmarked> lacksMarks;

    /** Whether blocks are asked for or their bodies are being read; one batch at a time keeps the order. */
    private boolean busy;

    /** Whether the ledger has once had no further block. The look after that comes soon, for what was committed before the news were subscribed to. */
    private boolean hadAll;

    /** Whether a block was committed while busy, which an answer on its way may not have. */
    private boolean more;

    /** The looks since blocks came last. From the second on they are asked for again, as the answer may be lost; ever more seldom, as it may be slow. */
    private int unanswered;

    /** Whether bodies are being read. Blocks that come meanwhile were asked for twice: taken up, each batch from then on would be read twice, and so later still. */
    private boolean reading;

    /** The first height whose rules this build cannot go by, and why; nothing from there on is applied. */
    private SortedMap<Long, String> lack = Collections.emptySortedMap();

    /**
     * Long-term memory of the node {@code self}.
     *
     * @param ledger this node's validator
     * @param shortTerm this node's short-term memory, told what was promoted; empty where there is none
     * @param learn told of each entry before anybody else on this node: the knowledge graph
     */
    public static Behavior<Command> create(
            String self,
            ActorRef<Validator.Command> ledger,
            ActorRef<BodyStore.Command> bodies,
            List<ActorRef<StmShard.Command>> shortTerm,
            Consumer<LongTermEntry> learn,
            LongTermSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers ->
                        new LongTermMemory(context, timers, self, ledger, bodies, shortTerm, learn, settings))));
    }

    private LongTermMemory(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String self,
            ActorRef<Validator.Command> ledger,
            ActorRef<BodyStore.Command> bodies,
            List<ActorRef<StmShard.Command>> shortTerm,
            Consumer<LongTermEntry> learn,
            LongTermSettings settings) {
        super(context);
        this.self = self;
        this.timers = timers;
        this.ledger = ledger;
        this.bodies = bodies;
        this.shortTerm = List.copyOf(shortTerm);
        this.learn = learn;
        this.shell = new Shell<>(self, context, timers, ToSelf::new, new Hands());
        this.core = new LongTermMemoryCore(settings.rules(), settings.fetchAtOnce(), settings.fetchRetry());
        this.changed = settings.changed();
        this.blocksCame = context.messageAdapter(Validator.Contents.class, BlocksCame::new);
        this.bodiesKept = context.messageAdapter(BodyStore.Staged.class, BodiesKept::new);
        this.lacksMarks = context.messageAdapter(BodyStore.Unmarked.class, LacksMarks::new);
        ActorRef<LedgerNews> news = context.messageAdapter(
                LedgerNews.class, told -> new Committed(BlockContent.of(((LedgerNews.BlockCommitted) told).block())));
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(LedgerNews.class, news));
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        pull();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Contains(List<Hash> ids, ActorRef<Contained> replyTo) ->
                replyTo.tell(new Contained(ids.stream().filter(core::contains).toList()));
            case Get(List<Hash> keys, ActorRef<Entries> replyTo) -> {
                TreeMap<Hash, LongTermEntry> found = new TreeMap<>();
                for (Hash key : keys) core.find(key).ifPresent(entry -> found.put(key, entry));
                replyTo.tell(new Entries(found));
            }
            case ListEntries(long before, int max, ActorRef<Page> replyTo) -> replyTo.tell(page(before, max));
            case GetContests(ActorRef<Contests> replyTo) -> replyTo.tell(new Contests(core.openContests()));
            case GetFacts(Hash key, ActorRef<Facts> replyTo) ->
                replyTo.tell(new Facts(List.copyOf(core.factsOf(key)), core.forgottenAt(key)));
            case GetHistory(Hash key, ActorRef<ClaimHistory> replyTo) -> replyTo.tell(core.history(key));
            case GetFrom(String uri, ActorRef<Entries> replyTo) ->
                awaitingReplay.add(() -> replyTo.tell(new Entries(core.from(uri))));
            case ListSources(String uri, int most, ActorRef<List<String>> replyTo) ->
                awaitingReplay.add(() -> replyTo.tell(core.sourcesAfter(uri, most)));
            case GetSource(SourceScope source, ActorRef<SourceRecord> replyTo) -> replyTo.tell(core.of(source));
            case Stand(List<Hash> commitments, ActorRef<Standing> replyTo) ->
                replyTo.tell(new Standing(commitments.stream().allMatch(core::stands)));
            case WereForgotten(List<ExtractedClaim> claims, ActorRef<BodyStore.Forgotten> replyTo) ->
                bodies.tell(new BodyStore.WereForgotten(claims, replyTo));
            case GetStatistics(ActorRef<LongTermStatistics> replyTo) ->
                replyTo.tell(core.statistics().lacking(Optional.ofNullable(lack.get(core.applied() + 1))));
            case GetTexts(long height, ActorRef<Texts> replyTo) -> replyTo.tell(new Texts(core.textsUpTo(height)));
            case Follow(ActorRef<LongTermOutput> listener) -> {
                followers.add(listener);
                getContext().watchWith(listener, new Unfollow(listener));
                core.recent().forEach(listener::tell);
            }
            case Unfollow(ActorRef<LongTermOutput> listener) -> followers.remove(listener);
            case FetchBodies(List<Hash> commitments, ActorRef<Command> replyTo) ->
                find(
                        commitments.subList(0, Math.min(commitments.size(), MOST_SERVED)),
                        found -> new Serve(found, replyTo));
            // also when there are none, so that the other turns to the next node at once
            case Serve(List<Disclosure> found, ActorRef<Command> replyTo) ->
                replyTo.tell(new BodiesFetched(thatFit(found)));
            case BodiesFetched(List<Disclosure> disclosures) -> tell(new LongTermInput.BodiesSent(disclosures));
            case FetchMarks(List<Hash> commitments, ActorRef<Command> replyTo) ->
                bodies.tell(new BodyStore.FindMarks(
                        commitments.subList(0, Math.min(commitments.size(), MOST_SERVED)), replyTo));
            case MarksFetched(List<Marks> marks) -> adopt(marks);
            case LacksMarks(BodyStore.Unmarked lacking) -> {
                unmarked.addAll(lacking.commitments());
                askForMarksIn(Duration.ofMillis(100));
            }
            case AskForMarks() -> askForMarks();
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                shell.peers().are(now);
                askForMarksIn(LOOK_AGAIN);
                SortedSet<String> others = shell.peers().names();
                others.remove(self);
                tell(new LongTermInput.PeersAre(others));
            }
            case BlocksCame(Validator.Contents(long height, List<BlockContent> blocks)) -> {
                unanswered = 0;
                if (reading) break;
                busy = false;
                if (height > core.applied() || blocks.isEmpty()) tell(new LongTermInput.ChainIs(height));
                take(blocks);
                if (!busy && more) pull();
                else if (blocks.isEmpty()) rest();
            }
            case Committed(BlockContent block) -> {
                more = busy;
                if (busy) break;
                if (block.height() == core.applied() + 1) take(List.of(block));
                else pull();
            }
            case BodiesRead(List<BlockContent> blocks, List<Disclosure> disclosures) -> {
                reading = false;
                apply(blocks, disclosures);
                pull();
            }
            case BodiesKept(BodyStore.Staged staged) ->
                staged.failure().ifPresent(why -> getContext().getLog().error("{}", why));
            case ToSelf(LongTermInput input) -> tell(input);
            case LookAgain() -> {
                timers.startSingleTimer(new LookAgain(), LOOK_AGAIN);
                if (!busy || !reading && isTimeToAskAgain(++unanswered)) pull();
            }
        }
        while (core.hasReplayed() && !awaitingReplay.isEmpty())
            awaitingReplay.remove().run();
        return this;
    }

    private void askForMarksIn(Duration pause) {
        if (!unmarked.isEmpty()) timers.startSingleTimer(new AskForMarks(), pause);
    }

    private void askForMarks() {
        unmarked.stream().gather(Gatherers.windowFixed(MOST_SERVED)).forEach(some -> {
            for (String node : shell.peers().names())
                if (!node.equals(self))
                    shell.peers()
                            .tell(
                                    node,
                                    new FetchMarks(
                                            List.copyOf(some), getContext().getSelf()));
        });
        askForMarksIn(MARKS_AGAIN);
    }

    private void adopt(List<Marks> given) {
        List<Marks> wanted = new ArrayList<>();
        for (Marks one : given) if (!one.marks().isEmpty() && unmarked.remove(one.commitment())) wanted.add(one);
        if (!wanted.isEmpty()) bodies.tell(new BodyStore.Adopt(wanted));
    }

    private static boolean isTimeToAskAgain(int looks) {
        return looks > 1 && Integer.bitCount(looks) == 1 || looks % MOST_LOOKS == 0;
    }

    private void rest() {
        if (hadAll) timers.startSingleTimer(new LookAgain(), AT_REST);
        hadAll = true;
    }

    private void pull() {
        timers.startSingleTimer(new LookAgain(), LOOK_AGAIN);
        busy = true;
        more = false;
        ledger.tell(new Validator.GetContents(core.applied() + 1, BLOCKS_AT_ONCE, blocksCame));
    }

    /** Reads the bodies of blocks that come next; blocks applied in the meantime are passed over. */
    private void take(List<BlockContent> blocks) {
        List<BlockContent> next = blocks.stream()
                .filter(block -> block.height() > core.applied() && isReadable(block.height()))
                .toList();
        if (next.isEmpty()) return;
        List<Hash> wanted = new ArrayList<>();
        for (BlockContent block : next)
            for (ConsolidationRecord record : records(block))
                for (ConsolidationRecord.Passed passed : record.passed())
                    wanted.add(record.nomination().items().get(passed.item()).commitment());
        busy = true;
        reading = true;
        if (wanted.isEmpty()) getContext().getSelf().tell(new BodiesRead(next, List.of()));
        else find(wanted, found -> new BodiesRead(next, found));
    }

    private void apply(List<BlockContent> blocks, List<Disclosure> disclosures) {
        TreeMap<Hash, Disclosure> byCommitment = new TreeMap<>();
        for (Disclosure disclosure : disclosures) byCommitment.put(disclosure.commitment(), disclosure);
        for (BlockContent block : blocks) {
            if (block.height() != core.applied() + 1 || !isReadable(block.height())) continue;
            List<ConsolidationRecord> records = records(block);
            List<Disclosure> here = new ArrayList<>();
            for (ConsolidationRecord record : records)
                for (NominationItem item : record.nomination().items())
                    Optional.ofNullable(byCommitment.get(item.commitment())).ifPresent(here::add);
            tell(new LongTermInput.BlockApplied(block.height(), block.header().time(), records, here));
            List<Tombstone> tombstones = read(block, Payload.TOMBSTONE, Tombstone::of);
            if (!tombstones.isEmpty())
                tell(new LongTermInput.Forgotten(
                        block.height(),
                        block.header().time(),
                        tombstones.stream().map(Tombstone::request).toList()));
            for (StatisticsRecord record : read(block, Payload.STATISTICS, StatisticsRecord::of))
                tell(new LongTermInput.StatisticsCommitted(record));
            for (RulesChange change : read(block, Payload.RULES_CHANGE, RulesChange::of)) take(change);
        }
    }

    /** Blocks from the change's height on are read by its rules, if this build knows them. */
    private void take(RulesChange change) {
        TreeMap<Long, String> unknown = new TreeMap<>(lack.headMap(change.from()));
        Optional<String> why = changed.lack(change.rules());
        why.ifPresent(what -> unknown.put(change.from(), what));
        lack = unknown;
        if (why.isEmpty()) tell(new LongTermInput.RulesChanged(change.from(), changed.read(change.rules())));
    }

    private boolean isReadable(long height) {
        return lack.isEmpty() || height < lack.firstKey();
    }

    private List<ConsolidationRecord> records(BlockContent block) {
        return read(block, Payload.CONSOLIDATION, ConsolidationRecord::of);
    }

    private <R> List<R> read(BlockContent block, int kind, Function<Payload, R> of) {
        List<R> records = new ArrayList<>();
        for (Payload payload : block.payloads()) {
            if (payload.kind() != kind) continue;
            try {
                records.add(of.apply(payload));
            } catch (MalformedBytes malformed) {
                getContext()
                        .getLog()
                        .error(
                                "block {} holds a payload of kind {} that cannot be read: {}",
                                block.height(),
                                kind,
                                malformed.getMessage());
            }
        }
        return records;
    }

    private void find(List<Hash> commitments, Function<List<Disclosure>, Command> then) {
        ActorRef<Command> me = getContext().getSelf();
        ActorRef<BodyStore.Found> found = getContext()
                .spawnAnonymous(Once.<BodyStore.Found>create(reply -> me.tell(then.apply(reply.disclosures()))));
        bodies.tell(new BodyStore.Find(commitments, found));
    }

    private static List<Disclosure> thatFit(List<Disclosure> found) {
        List<Disclosure> fit = new ArrayList<>();
        int bytes = 0;
        for (Disclosure disclosure : found) {
            bytes += disclosure.bytes().length;
            if (!fit.isEmpty() && bytes > BYTES_AT_ONCE) break;
            fit.add(disclosure);
        }
        return fit;
    }

    private Page page(long before, int max) {
        TreeMap<Long, LongTermEntry> page = core.list(before, Math.clamp(max, 1, 1000));
        return new Page(
                List.copyOf(page.descendingMap().values()),
                page.size() < Math.clamp(max, 1, 1000) ? Optional.empty() : Optional.of(page.firstKey()));
    }

    private void tell(LongTermInput input) {
        shell.carryOut(core.on(input));
    }

    private final class Hands implements Shell.Hands<Void, LongTermInput, LongTermOutput> {

        @Override
        public void say(String node, LongTermOutput output) {
            if (output instanceof LongTermOutput.FetchBodies(List<Hash> commitments))
                shell.peers()
                        .tell(node, new FetchBodies(commitments, getContext().getSelf()));
        }

        @Override
        public void publish(LongTermOutput output) {
            tellThisNode(output);
        }
    }

    private void tellThisNode(LongTermOutput output) {
        switch (output) {
            case LongTermOutput.Learned(LongTermEntry entry) -> {
                learn.accept(entry);
                getContext().getSystem().eventStream().tell(new EventStream.Publish<>(new MemoryNews.Learned(entry)));
            }
            case LongTermOutput.Promoted(SortedMap<Hash, Set<String>> documents) ->
                shortTerm.forEach(shard -> shard.tell(new StmShard.MarkPromoted(documents)));
            case LongTermOutput.Quarantined(List<Hash> claimIds) -> {
                getContext().getLog().warn("{} claims failed the validity suite at commit", claimIds.size());
                shortTerm.forEach(shard -> shard.tell(new StmShard.MarkRejected(claimIds)));
            }
            case LongTermOutput.Erased(Hash commitment, Hash claimId) -> {
                followers.forEach(follower -> follower.tell(output));
                shortTerm.forEach(shard -> shard.tell(new StmShard.Erase(List.of(claimId))));
                getContext()
                        .getSystem()
                        .eventStream()
                        .tell(new EventStream.Publish<>(new MemoryNews.Erased(commitment, claimId)));
            }
            case LongTermOutput.DestroyBodies(List<Hash> commitments, Instant at) ->
                bodies.tell(new BodyStore.Destroy(commitments, at, lacksMarks));
            case LongTermOutput.RulesInForce rules -> followers.forEach(follower -> follower.tell(rules));
            case LongTermOutput.TombstoneSeen seen -> followers.forEach(follower -> follower.tell(seen));
            case LongTermOutput.RecordSeen seen -> followers.forEach(follower -> follower.tell(seen));
            case LongTermOutput.ChainAt at -> followers.forEach(follower -> follower.tell(at));
            case LongTermOutput.StatisticsInEffect switched -> followers.forEach(follower -> follower.tell(switched));
            case LongTermOutput.StatisticsDue due -> followers.forEach(follower -> follower.tell(due));
            case LongTermOutput.KeepBodies(List<Disclosure> disclosures) ->
                bodies.tell(new BodyStore.Stage(disclosures, bodiesKept));
            case LongTermOutput.FetchBodies fetch ->
                throw new IllegalStateException("bodies are asked of one node: " + fetch);
        }
    }
}
