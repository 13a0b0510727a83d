package dev.darm.branch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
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
import dev.darm.branch.BranchCore.Said;
import dev.darm.branch.BranchCore.Timer;
import dev.darm.branch.record.Authors;
import dev.darm.branch.record.BranchEntry;
import dev.darm.branch.record.BranchRecord;
import dev.darm.branch.record.Equivocation;
import dev.darm.branch.record.HybridTime;
import dev.darm.branch.record.Leaf;
import dev.darm.branch.record.MergeRecord;
import dev.darm.branch.record.MergeRule;
import dev.darm.branch.record.SignedRecord;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.WireMessage;
import dev.darm.crypto.PublicKey;
import dev.darm.journal.RecordLog;
import dev.darm.ledger.LedgerNews;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.light.LedgerProof;
import dev.darm.metrics.Meter;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The branches on one node: takes records in at this node's own speed, whether or not anybody can be reached, exchanges them
 * with the other replicas, and puts their roots into the chain.
 *
 * <p>The actor around {@link BranchCore}. It writes and syncs files, so it needs a dispatcher for blocking work. What comes
 * from other nodes is synced once for all messages that were waiting in the mailbox; what this node signed is synced at
 * once, a batch at a time. When the disk fails it stops with the error.
 */
public final class BranchLedger extends AbstractBehavior<BranchLedger.Command> {

    /** Under which the branches of a cluster find each other. */
    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "branch-ledger");

    public sealed interface Command {}

    /**
     * Append {@code payloads} of {@code kind} (see {@link MergeRule}) to {@code branch}, which is made when it is not there.
     * Answered when they are durable on this node.
     */
    public record Append(
            String branch, int kind, List<byte[]> payloads, ActorRef<AppendReply> replyTo, Optional<Duration> awaited)
            implements Command {

        /** For an asker that does not say how long it waits. Another is refused before it gives up, where the node may not write yet. */
        public Append(String branch, int kind, List<byte[]> payloads, ActorRef<AppendReply> replyTo) {
            this(branch, kind, payloads, replyTo, Optional.empty());
        }
    }

    public sealed interface AppendReply {}

    /** The ids of the records, in the order of the payloads. */
    public record Appended(List<Hash> ids) implements AppendReply {}

    public record Refused(String why) implements AppendReply {}

    /** Has {@code watcher} told the size of a branch whenever this node has more. */
    public record Watch(String branch, ActorRef<Size> watcher) implements Command {}

    /** @param sealed how many of the first records keep their numbers in this copy */
    public record Size(long records, long sealed) {}

    /** All branches here. */
    public record GetBranches(ActorRef<Branches> replyTo) implements Command {}

    /**
     * @param roots how many batches this node signed
     * @param pendingRoots how many of them do not stand in the chain yet
     */
    public record Branches(List<BranchCore.Status> branches, long roots, long pendingRoots) {}

    /** At most {@code max} records of a branch in the order of this node's copy, from number {@code from}, 0 or more. */
    public record GetRecords(String branch, long from, int max, ActorRef<Records> replyTo) implements Command {}

    /** The records; empty when there is no such branch here. */
    public record Records(Optional<List<SignedRecord>> records) {}

    public record GetRecord(String branch, Hash id, ActorRef<Records> replyTo) implements Command {}

    /** The {@code each} records of a branch that were written last before {@code time}, and as many from then on. */
    public record GetRecordsAround(String branch, Instant time, int each, ActorRef<Records> replyTo)
            implements Command {}

    /** Asks for the merge of the concurrent heads of a branch. */
    public record GetMerge(String branch, ActorRef<Merged> replyTo) implements Command {}

    /** @param heads the records that it is made of */
    public record Merged(Optional<MergeRecord> merge, List<SignedRecord> heads) {}

    /** The proof that a record is anchored in the chain; the node that signed it makes it. */
    public record Prove(String branch, Hash id, ActorRef<Proven> replyTo) implements Command, WireMessage {}

    /**
     * @param proof the bytes of a {@link BranchProof}; empty when there is none
     * @param why there is none
     */
    public record Proven(Octets proof, String why) implements WireMessage {

        static Proven no(String why) {
            return new Proven(Octets.of(new byte[0]), why);
        }
    }

    /** Something that the branches of another node say. */
    public record FromPeer(SyncMessage message) implements Command, WireMessage {
        @Override
        public String speaker() {
            return message.from();
        }
    }

    /** The branches that the node {@code from} keeps. */
    public record Greeting(String from, List<String> branches) implements Command, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record HeadsOf(String peer, BranchLeaves heads) implements Command {}

    private record Committed(LedgerNews.BlockCommitted block) implements Command {}

    private record BlocksCame(Validator.Blocks blocks) implements Command {}

    private record Heard(Validator.SubmitReply reply) implements Command {}

    private record ProofCame(
            Anchors.Place place, SignedRecord record, Validator.Proven proven, ActorRef<Proven> replyTo)
            implements Command {}

    private record ValidatorsAre(ValidatorSet validators) implements Command {}

    private record Rang(Timer timer) implements Command {}

    private record Tick() implements Command {}

    private record Flush() implements Command {}

    /**
     * The parts that the actor works with.
     *
     * @param authors the authors who may write, owned by the actor from now on
     * @param known the branches that were made here before
     * @param log the log of the records that are not sealed yet, owned by the actor from now on
     * @param ledger the ledger of this node
     */
    public record Ground(
            BranchCore.Ground core,
            Authors authors,
            List<String> known,
            RecordLog log,
            ActorRef<Validator.Command> ledger) {}

    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final String STARTING =
            "this node has just started and asks the others what it wrote before; nothing was written, ask again or ask another";
    private static final int MOST_HELD = 1_000;
    private static final int BLOCKS_AT_ONCE = 64;

    private final TimerScheduler<Command> timers;
    private final World world;
    private final String node;
    private final Ground ground;
    private final boolean onAllNodes;
    private final OpenLog log;
    private final BranchCore core;
    private final LeavesInReplicator heads;
    private final ActorRef<Validator.Blocks> blocksCame;
    private final ActorRef<Validator.SubmitReply> heard;
    private final Shell<Command, BranchEntry, Timer, Said> shell;
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    /** How many records each was last told of. */
    private final Map<Watch, Long> watches = new LinkedHashMap<>();

    private boolean unsynced;
    private long read;

    public static Behavior<Command> create(Ground ground, BranchSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context ->
                        Behaviors.withTimers(timers -> new BranchLedger(context, timers, ground, settings))));
    }

    private BranchLedger(
            ActorContext<Command> context, TimerScheduler<Command> timers, Ground ground, BranchSettings settings)
            throws IOException {
        super(context);
        this.timers = timers;
        this.world = WorldExtension.of(context.getSystem());
        this.ground = ground;
        this.node = ground.core().node();
        this.onAllNodes = settings.replicas() == BranchSettings.Replicas.ALL
                && settings.nodes().isEmpty();
        this.shell = new Shell<>(node, context, timers, Rang::new, new Hands());
        this.log = new OpenLog(ground.log());
        this.core = new BranchCore(ground.core(), settings, ground.known());
        log.replay(core::recover);
        core.start(world.now());
        this.read = core.unreadFrom();
        this.blocksCame = context.messageAdapter(Validator.Blocks.class, BlocksCame::new);
        this.heard = context.messageAdapter(Validator.SubmitReply.class, Heard::new);
        ActorRef<LedgerNews> news =
                context.messageAdapter(LedgerNews.class, told -> new Committed((LedgerNews.BlockCommitted) told));
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(LedgerNews.class, news));
        this.heads = new LeavesInReplicator(
                context, node, ground.core().replicas(), LeafShards.forBranches(settings.branches()), HeadsOf::new);
        ground.ledger()
                .tell(new Validator.WatchValidators(context.messageAdapter(ValidatorSet.class, ValidatorsAre::new)));
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        timers.startSingleTimer("tick", new Tick(), SOON);
        if (core.waitsForChain()) readOn();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    core.close();
                    log.close();
                    ground.core().anchors().close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) throws IOException {
        switch (command) {
            case Append append -> onAppend(append);
            case Watch watch -> watches.put(watch, 0L);
            case GetBranches(ActorRef<Branches> replyTo) ->
                replyTo.tell(new Branches(core.status(), core.roots(), core.pendingRoots()));
            case GetRecords(String branch, long from, int max, ActorRef<Records> replyTo) ->
                replyTo.tell(new Records(core.dag(branch).map(dag -> dag.page(from, max))));
            case GetRecord(String branch, Hash id, ActorRef<Records> replyTo) ->
                replyTo.tell(new Records(
                        core.dag(branch).map(dag -> dag.get(id).stream().toList())));
            case GetRecordsAround(String branch, Instant time, int each, ActorRef<Records> replyTo) ->
                replyTo.tell(new Records(core.dag(branch).map(dag -> dag.around(HybridTime.of(time), each))));
            case GetMerge(String branch, ActorRef<Merged> replyTo) ->
                replyTo.tell(new Merged(
                        core.dag(branch).flatMap(Merges::of),
                        core.dag(branch).map(BranchDag::heads).orElse(List.of())));
            case Prove prove -> onProve(prove);
            case ProofCame(Anchors.Place place, SignedRecord record, Validator.Proven proven, var replyTo) ->
                replyTo.tell(proven.proof()
                        .map(ledger -> proven(place, record, ledger))
                        .orElseGet(
                                () -> Proven.no("the chain of this node has no proof for height " + place.height())));
            case FromPeer(SyncMessage message) -> shell.carryOut(core.hear(message, world.now()));
            case Greeting(String from, List<String> branches) -> core.greeted(from, branches);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> onPeers(now);
            case HeadsOf(String peer, BranchLeaves of) -> core.hint(peer, of);
            case Committed(LedgerNews.BlockCommitted(var block)) -> {
                core.committed(block);
                if (block.height() == read) read++;
            }
            case BlocksCame(Validator.Blocks(long height, var blocks)) -> {
                for (var block : blocks) core.committed(block);
                if (!blocks.isEmpty()) read = Math.max(read, blocks.getLast().height() + 1);
                if (!blocks.isEmpty() && read <= height && core.waitsForChain()) readOn();
            }
            case Heard(Validator.SubmitReply reply) -> {
                if (reply instanceof Validator.Refused(Hash payload, String why))
                    getContext().getLog().warn("the chain does not take the anchor {}: {}", payload.brief(), why);
            }
            case ValidatorsAre(ValidatorSet validators) -> {
                ground.authors().add(validators);
                admitNewNodes();
            }
            case Rang(Timer timer) -> shell.carryOut(core.rang(timer, world.now()));
            case Tick() -> onTick();
            case Flush() -> flush();
        }
        world.meters().set(Meter.BRANCHES, core.size());
        watches.replaceAll(this::told);
        return this;
    }

    private long told(Watch watch, long before) {
        Optional<BranchDag> dag = core.dag(watch.branch());
        long records = dag.map(BranchDag::size).orElse(0L);
        if (records != before)
            watch.watcher()
                    .tell(new Size(records, dag.map(BranchDag::sealedRecords).orElse(0L)));
        return records;
    }

    // ---- appending

    /** An append that waits until this node may write. */
    private record Held(Append append, Instant since) {}

    private void onAppend(Append append) throws IOException {
        if (mayWrite()) {
            append(append);
            return;
        }
        if (held.size() < MOST_HELD) held.add(new Held(append, world.elapsed()));
        else
            append.replyTo()
                    .tell(new Refused("this node does not know yet what it wrote before, or what time it is, and too"
                            + " much waits for that"));
    }

    private boolean mayWrite() {
        if (world.clock().isAgreed()) core.timeIsAgreed();
        return core.mayWrite(world.now());
    }

    private void append(Append append) throws IOException {
        long ticket = shell.ticket(said -> append.replyTo()
                .tell(
                        switch (said) {
                            case Said.Appended(List<Hash> ids) -> new Appended(ids);
                            case Said.Refused(String why) -> new Refused(why);
                            default -> throw new IllegalStateException("no answer to an append: " + said);
                        }));
        shell.carryOut(core.append(append.branch(), append.kind(), append.payloads(), ticket, world.now()));
    }

    private void onTick() throws IOException {
        Instant now = world.now();
        if (!held.isEmpty() && mayWrite()) {
            List<Held> waited = List.copyOf(held);
            held.clear();
            for (Held one : waited) append(one.append);
        }
        held.removeIf(one -> {
            if (!isStale(one)) return false;
            one.append.replyTo().tell(new Refused(STARTING));
            return true;
        });
        shell.carryOut(core.tick(now));
        if (log.isLong()) log.moveUp(core.compact());
        timers.startSingleTimer("tick", new Tick(), core.isBusy() ? SOON : untilTheFullSecond(now));
    }

    /** Its asker is about to give up, and written later it would go before what was done since. What is added to a set is the same whenever it is. */
    private boolean isStale(Held one) {
        Duration patience = one.append
                .awaited()
                .map(time -> time.multipliedBy(3).dividedBy(4))
                .orElse(core.aloneAfter().multipliedBy(2));
        return one.since.isBefore(world.elapsed().minus(patience))
                && !one.append.branch().equals(AgentsBranch.NAME);
    }

    /** All nodes look at once, so that what is due at the same time is made at the same time. */
    private static Duration untilTheFullSecond(Instant now) {
        return Duration.ofMillis(1_000 - Math.floorMod(now.toEpochMilli(), 1_000));
    }

    private void append(BranchEntry entry) throws IOException {
        log.append(entry);
        if (unsynced) return;
        unsynced = true;
        shell.hold();
        getContext().getSelf().tell(new Flush());
    }

    private void flush() throws IOException {
        if (!unsynced) return;
        log.sync();
        unsynced = false;
        shell.release();
    }

    private final class Hands implements Shell.Hands<BranchEntry, Timer, Said> {

        @Override
        public void persist(BranchEntry entry) {
            try {
                append(entry);
                if (entry instanceof BranchEntry.Written own) {
                    flush();
                    shell.carryOut(core.written(own, world.now()));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write the log of branches: " + e.getMessage(), e);
            }
        }

        @Override
        public void say(String peer, Said said) {
            if (said instanceof Said.ToPeer(SyncMessage message)) shell.peers().tell(peer, new FromPeer(message));
        }

        @Override
        public void publish(Said said) {
            tellThisNode(said);
        }
    }

    private void tellThisNode(Said said) {
        switch (said) {
            case Said.Submit(var anchor) -> ground.ledger().tell(new Validator.Submit(anchor, heard));
            case Said.Announce(String branch, Leaf head) -> heads.put(branch, head);
            case Said.Caught(Equivocation evidence) -> warnOf(evidence);
            case Said.NotTaken(String from, String why) ->
                getContext().getLog().warn("not taken from {}: {}", from, why);
            case Said.ToPeer told -> {}
            case Said.Appended answer -> {}
            case Said.Refused answer -> {}
        }
    }

    private void warnOf(Equivocation evidence) {
        BranchRecord record = evidence.one().record();
        String author = ground.authors().name(record.author()).orElse("no node of now");
        getContext()
                .getLog()
                .warn(
                        "an author of a branch contradicted itself, {}: its records count in no merge of {}. After a disk was put back"
                                + " from a copy, give it another key (docs/operations.md, \"Damage, copies and restoring\"). {}",
                        author,
                        record.branch(),
                        evidence);
    }

    // ---- the others

    private void onPeers(SortedMap<String, ActorRef<Command>> now) {
        for (String arrived : shell.peers().are(now)) shell.peers().tell(arrived, new Greeting(node, core.names()));
        core.inReach(shell.peers().names());
        admitNewNodes();
    }

    /** Where all nodes keep branches, so does one that this node's files did not list yet, once its key is known. */
    private void admitNewNodes() {
        if (!onAllNodes) return;
        for (String peer : shell.peers().names()) {
            if (ground.authors().keys(peer).isEmpty() || !core.admit(peer)) continue;
            heads.follow(peer);
            shell.peers().tell(peer, new Greeting(node, core.names()));
        }
    }

    private void readOn() {
        ground.ledger().tell(new Validator.GetBlocks(read, BLOCKS_AT_ONCE, blocksCame));
    }

    // ---- proofs

    private void onProve(Prove prove) throws IOException {
        Optional<SignedRecord> record = core.dag(prove.branch()).flatMap(dag -> dag.get(prove.id()));
        if (record.isEmpty()) {
            prove.replyTo().tell(Proven.no("no record " + prove.id() + " in " + prove.branch() + " here"));
            return;
        }
        PublicKey author = record.get().record().author();
        if (!ground.core().own().test(author)) {
            askAuthor(author, prove);
            return;
        }
        try {
            Anchors.Place place = core.find(record.get());
            getContext()
                    .ask(
                            Validator.Proven.class,
                            ground.ledger(),
                            LOOK,
                            (ActorRef<Validator.Proven> to) ->
                                    new Validator.Prove(place.height(), place.position(), to),
                            (proven, failure) -> new ProofCame(
                                    place,
                                    record.get(),
                                    proven == null ? new Validator.Proven(Optional.empty()) : proven,
                                    prove.replyTo()));
        } catch (Anchors.NotAnchored e) {
            prove.replyTo().tell(Proven.no(String.valueOf(e.getMessage())));
        }
    }

    private void askAuthor(PublicKey author, Prove prove) {
        Optional<String> peer = ground.authors().name(author);
        if (peer.isPresent() && !peer.get().equals(node) && shell.peers().has(peer.get()))
            shell.peers().tell(peer.get(), prove);
        else
            prove.replyTo()
                    .tell(Proven.no("the node that signed the record makes its proof, and cannot be reached: "
                            + peer.orElse(author.hex())));
    }

    private static Proven proven(Anchors.Place place, SignedRecord record, LedgerProof ledger) {
        BranchProof proof = BranchProof.of(record, place, ledger);
        return new Proven(Octets.of(proof.bytes()), "");
    }
}
