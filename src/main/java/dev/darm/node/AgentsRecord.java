package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.agent.AgentNews;
import dev.darm.branch.AgentsBranch;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.MergedPayloads;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.swarm.SwarmChanged;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records in a branch that all nodes share what changed the agents of this node: which claims they took in, and which ones people judged, and a hash of what became of its swarm. Only
 * their ids, which say nothing of what is forgotten. A signed record costs every replica a sync, so what comes within a second is one record.
 */
final class AgentsRecord extends AbstractBehavior<AgentsRecord.Command> {

    private static final Duration GATHER = Duration.ofSeconds(1);

    /** Claims in one record: 32 KiB of the 64 that a payload may have. */
    private static final int MOST = 1_000;

    sealed interface Command {}

    private record Heard(AgentNews news) implements Command {}

    private record Answered(BranchLedger.AppendReply reply) implements Command {}

    private record Lived(SwarmChanged news) implements Command {}

    private record Write() implements Command {}

    private final ActorRef<BranchLedger.Command> branches;
    private final TimerScheduler<Command> timers;
    private final ActorRef<BranchLedger.AppendReply> replies;

    /** By the kind of the record that they are for. */
    private final TreeMap<Integer, TreeSet<Hash>> claims = new TreeMap<>();

    static Behavior<Command> create(ActorRef<BranchLedger.Command> branches) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new AgentsRecord(context, timers, branches)));
    }

    private AgentsRecord(
            ActorContext<Command> context, TimerScheduler<Command> timers, ActorRef<BranchLedger.Command> branches) {
        super(context);
        this.branches = branches;
        this.timers = timers;
        this.replies = context.messageAdapter(BranchLedger.AppendReply.class, Answered::new);
        ActorRef<AgentNews> news = context.messageAdapter(AgentNews.class, Heard::new);
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(AgentNews.class, news));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        SwarmChanged.class, context.messageAdapter(SwarmChanged.class, Lived::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Heard(AgentNews.Encoded(List<Hash> encoded)) -> gather(AgentsBranch.TAKEN_IN, encoded);
            case Heard(AgentNews.Judged(List<Hash> judged, boolean good)) ->
                gather(good ? AgentsBranch.APPROVED : AgentsBranch.DISAPPROVED, judged);
            case Lived(SwarmChanged(Hash records)) -> gather(AgentsBranch.SWARM, List.of(records));
            case Write() -> write();
            case Answered(BranchLedger.Refused(String why)) ->
                getContext().getLog().warn("what changed agents is not recorded in their branch: {}", why);
            case Answered answered -> {}
        }
        return this;
    }

    private void gather(int kind, List<Hash> more) {
        if (claims.isEmpty()) timers.startSingleTimer(new Write(), GATHER);
        claims.computeIfAbsent(kind, none -> new TreeSet<>()).addAll(more);
    }

    private void write() {
        claims.forEach((kind, all) -> {
            TreeSet<Octets> some = new TreeSet<>();
            for (Hash claim : all) {
                some.add(Octets.of(claim.toBytes()));
                if (some.size() == MOST) append(kind, some);
            }
            if (!some.isEmpty()) append(kind, some);
        });
        claims.clear();
    }

    private void append(int kind, TreeSet<Octets> some) {
        branches.tell(new BranchLedger.Append(AgentsBranch.NAME, kind, List.of(MergedPayloads.set(some)), replies));
        some.clear();
    }
}
