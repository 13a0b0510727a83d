package dev.darm.memory.replay;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.knowledge.Conflict;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.LawsInUse;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.metrics.Meter;
import dev.darm.world.Deadline;
import dev.darm.world.EnergyUse;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The actor around {@link ReplayCore}. It has one small request under way at a time, which the graph takes up only when nothing else waits for it, and it
 * ends its cycle when the node has answered a question meanwhile. What is left of a cycle's time goes to learning the laws of relations.
 */
public final class Replay extends AbstractBehavior<Replay.Command> {

    private static final int HOPS = 2;

    /** Claims that the graph judges for one request. */
    private static final int TOGETHER = 7;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    public sealed interface Command {}

    private record Look() implements Command {}

    /** The entries of the shards before {@code next}. */
    private record Gathered(int next, List<StmEntry> entries) implements Command {}

    /** @param newest the place of the latest entry of long-term memory */
    private record Measured(List<StmEntry> fresh, long newest) implements Command {}

    private record Paged(List<StmEntry> fresh, LongTermMemory.Page page) implements Command {}

    private record Judged(List<ReplayCore.Item> items, List<Verdict> verdicts) implements Command {}

    private record Learned(KnowledgeKeeper.LawsSoFar soFar) implements Command {}

    private record Unanswered(String who) implements Command {}

    /**
     * The memories of the node.
     *
     * @param nodes tells the names of the members of the cluster
     */
    public record Rooms(
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<KnowledgeKeeper.Command> knowledge,
            ActorRef<Recall.Command> recall,
            LawsInUse laws,
            Supplier<SortedSet<String>> nodes) {}

    private final String self;
    private final ReplaySettings settings;
    private final Rooms rooms;
    private final World world;
    private final ReplayCore core;
    private boolean underWay;
    private long answeredBefore;
    private Deadline budget = Deadline.PASSED;

    /** The replay of the node {@code self}. */
    public static Behavior<Command> create(String self, ReplaySettings settings, Rooms rooms) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Look(), settings.idleFor());
            return new Replay(context, self, settings, rooms);
        }));
    }

    private Replay(ActorContext<Command> context, String self, ReplaySettings settings, Rooms rooms) {
        super(context);
        this.self = self;
        this.settings = settings;
        this.rooms = rooms;
        this.world = WorldExtension.of(context.getSystem());
        this.core = new ReplayCore(settings, world.random("replay"));
        look();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Look() -> look();
            case Gathered(int next, List<StmEntry> entries) -> gather(next, entries);
            case Measured(List<StmEntry> fresh, long newest) -> {
                // of so many about its own number are this node's
                int page = settings.old() * nodes().size();
                list(core.drawPlace(newest, page), page, found -> new Paged(fresh, found));
            }
            case Paged(List<StmEntry> fresh, LongTermMemory.Page page) -> {
                List<LongTermEntry> old = core.own(page.entries(), self, nodes());
                rooms.recall()
                        .tell(new Recall.Replayed(
                                old.stream().map(LongTermEntry::commitment).toList()));
                judge(ReplayCore.interleave(fresh, old));
            }
            case Judged(List<ReplayCore.Item> items, List<Verdict> verdicts) -> {
                for (int i = 0; i < verdicts.size(); i++) heed(items.get(i), verdicts.get(i));
                judge(items.subList(verdicts.size(), items.size()));
            }
            case Learned(KnowledgeKeeper.LawsSoFar(var laws)) -> {
                underWay = laws.isEmpty() && mayGoOn();
                laws.ifPresent(rooms.laws()::switchTo);
                if (underWay) learnLaws();
            }
            case Unanswered(String who) -> {
                getContext().getLog().info("a cycle of replay ends early: {} did not answer", who);
                underWay = false;
            }
        }
        return this;
    }

    private void look() {
        if (!core.begins(world.load().workedNanos(), world.elapsed())
                || underWay
                || !world.affords(EnergyUse.BACKGROUND)) return;
        underWay = true;
        answeredBefore = answered();
        budget = Deadline.after(world.elapsed(), settings.budget());
        world.meters().count(Meter.REPLAY_CYCLES, 1);
        gather(0, List.of());
    }

    private long answered() {
        return world.meters().value(Meter.ANSWER_TIME).orElse(0);
    }

    private void gather(int shard, List<StmEntry> entries) {
        List<ActorRef<StmShard.Command>> shards = rooms.shortTerm().shards();
        if (shard < shards.size()) {
            getContext()
                    .ask(
                            StmShard.Entries.class,
                            shards.get(shard),
                            PATIENCE,
                            StmShard.ListEntries::new,
                            (more, failure) -> more == null
                                    ? new Unanswered("short-term memory")
                                    : new Gathered(
                                            shard + 1,
                                            Stream.concat(entries.stream(), more.entries().stream())
                                                    .toList()));
            return;
        }
        List<StmEntry> fresh = core.draw(entries);
        list(Long.MAX_VALUE, 1, latest -> new Measured(fresh, latest.next().orElse(0L)));
    }

    private void list(long before, int most, Function<LongTermMemory.Page, Command> then) {
        getContext()
                .ask(
                        LongTermMemory.Page.class,
                        rooms.longTerm(),
                        PATIENCE,
                        (ActorRef<LongTermMemory.Page> ref) -> new LongTermMemory.ListEntries(before, most, ref),
                        (found, failure) -> found == null ? new Unanswered("long-term memory") : then.apply(found));
    }

    private SortedSet<String> nodes() {
        TreeSet<String> nodes = new TreeSet<>(rooms.nodes().get());
        nodes.add(self);
        return nodes;
    }

    private boolean mayGoOn() {
        return !budget.isOver(world.elapsed()) && answered() == answeredBefore;
    }

    private void judge(List<ReplayCore.Item> left) {
        underWay = mayGoOn();
        if (!underWay) return;
        if (left.isEmpty()) {
            learnLaws();
            return;
        }
        List<ExtractedClaim> claims =
                left.stream().limit(TOGETHER).map(ReplayCore.Item::claim).toList();
        whenIdle(
                KnowledgeKeeper.Verdicts.class,
                ref -> new KnowledgeKeeper.Validate(claims, HOPS, ref),
                judged -> new Judged(left, judged.verdicts()));
    }

    private void learnLaws() {
        whenIdle(KnowledgeKeeper.LawsSoFar.class, KnowledgeKeeper.LearnLaws::new, Learned::new);
    }

    private <T> void whenIdle(
            Class<T> reply, Function<ActorRef<T>, KnowledgeKeeper.Command> request, Function<T, Command> then) {
        getContext()
                .ask(
                        reply,
                        rooms.knowledge(),
                        PATIENCE,
                        (ActorRef<T> ref) -> new KnowledgeKeeper.WhenIdle(request.apply(ref)),
                        (came, failure) -> came == null ? new Unanswered("the knowledge graph") : then.apply(came));
    }

    private void heed(ReplayCore.Item item, Verdict verdict) {
        world.meters().count(Meter.REPLAYED, 1);
        if (!item.old())
            ReplayCore.signal(verdict)
                    .ifPresent(signal -> rooms.shortTerm()
                            .of(verdict.claimId())
                            .tell(new StmShard.Reinforce(List.of(verdict.claimId()), signal)));
        else if (verdict.challengesLongTerm())
            // by ids, for a log outlives what is forgotten
            getContext()
                    .getLog()
                    .warn(
                            "long-term memory holds {} and {}, which cannot both be true; `./darm history` shows each",
                            verdict.claimId().hex(),
                            verdict.conflicts().stream()
                                    .filter(Conflict::longTerm)
                                    .findFirst()
                                    .orElseThrow()
                                    .claimId()
                                    .hex());
    }
}
