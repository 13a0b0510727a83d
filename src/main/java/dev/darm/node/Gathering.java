package dev.darm.node;

import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import dev.darm.node.Notary.Heard;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks the listed nodes where they are until {@link Founding} knows which cluster this one joins, or that it begins one; and again where it is not let in. */
final class Gathering extends AbstractBehavior<Gathering.Command> {

    sealed interface Command {}

    private record Tick() implements Command {}

    private record LookAround() implements Command {}

    /** The answer of {@code node} to a question that was asked at {@code asked}. */
    private record Answered(String node, Optional<Heard> heard, Instant asked) implements Command {}

    /** Whoever answers is asked again so soon. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** A node that is no member so long after it asked to be one looks around again: those that it asked may have died. */
    private static final Duration JOINS_WITHIN = Founding.FRESH.plusSeconds(5);

    private final TimerScheduler<Command> timers;
    private final ClusterSettings settings;
    private final Cluster cluster;
    private final World world;
    private final Herald herald;
    private final Inquiry inquiry;
    private final Notary notary;
    private final String self;
    private final Set<String> asked = new HashSet<>();
    private final Set<Address> namesakes = new HashSet<>();
    private Founding founding;

    /** Those that Akka asks to let this node in, again and again. */
    private List<Address> seeds = List.of();

    /** Whether it waits for them, and asks nobody. */
    private boolean joining;

    /** Lets the node say where it is, find its cluster, and watch whether there is a second one. */
    static void start(ActorContext<?> context, NodeConfig config, Notary notary) {
        Herald.of(context.getSystem()).signBy(notary);
        context.spawn(create(config, notary), "gathering");
        context.spawn(SplitWatch.create(config, notary), "split-watch");
        context.spawn(DownWatch.create(), "down-watch");
    }

    private static Behavior<Command> create(NodeConfig config, Notary notary) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Gathering(context, timers, config, notary)));
    }

    private Gathering(ActorContext<Command> context, TimerScheduler<Command> timers, NodeConfig config, Notary notary) {
        super(context);
        this.timers = timers;
        this.settings = config.cluster();
        this.self = config.node().name();
        this.cluster = Cluster.get(context.getSystem());
        this.world = WorldExtension.of(context.getSystem());
        this.herald = Herald.of(context.getSystem());
        this.inquiry = new Inquiry(
                context.getSystem(),
                notary,
                Optional.of(
                        new Herald.Joiner(self, cluster.selfMember().address().toString())));
        this.notary = notary;
        this.founding = new Founding(self, notary, lookAround());
    }

    /** Begins to ask the others; returns when it should have heard of a cluster that there is. */
    private Instant lookAround() {
        timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, INTERVAL);
        // where nobody else is listed there is no other cluster to find
        Duration looking = settings.nodes().size() == 1 ? Duration.ZERO : settings.formAfter();
        return world.elapsed().plus(looking);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        return switch (command) {
            case Tick() -> {
                ask();
                yield step();
            }
            case LookAround() -> {
                if (isMember()) yield done();
                joining = false;
                founding = new Founding(founding, notary, lookAround());
                yield this;
            }
            case Answered(String node, Optional<Heard> heard, Instant at) -> {
                asked.remove(node);
                if (joining) yield this;
                heard.ifPresentOrElse(one -> founding.hear(one, at), () -> founding.miss(node));
                yield step();
            }
        };
    }

    private void ask() {
        for (NodeAddress node : settings.nodes()) {
            String name = node.name();
            if (name.equals(self) || !asked.add(name)) continue;
            Instant now = world.elapsed();
            getContext().pipeToSelf(inquiry.ask(node), (heard, never) -> new Answered(name, heard, now));
        }
    }

    private Behavior<Command> step() {
        if (isMember()) return done();
        Founding.Step step = founding.step(world.elapsed());
        herald.leavesItTo(founding.founder());
        return switch (step) {
            case Founding.Wait() -> this;
            case Founding.Begin() -> {
                getContext().getLog().info("{} begins the cluster", self);
                cluster.manager().tell(Join.create(cluster.selfMember().address()));
                yield done();
            }
            case Founding.Join(List<Address> addresses) -> join(addresses);
            case Founding.Namesake(Address address, boolean runs) -> stayOut(address, runs);
        };
    }

    private Behavior<Command> stayOut(Address other, boolean runs) {
        if (runs) {
            CoordinatedShutdown.get(getContext().getSystem()).run(new StopReason.RunsTwice(self, other.hostPort()));
            return done();
        }
        if (namesakes.add(other))
            getContext()
                    .getLog()
                    .warn(
                            "the cluster has a member {} at {}; this node joins when that one is out of reach, and ends if it is not within {} min",
                            self,
                            other,
                            Founding.NAMESAKE_RUNS.toMinutes());
        return this;
    }

    /** To be told the seeds anew has Akka begin anew, and put off the time at which it gives up. */
    private Behavior<Command> join(List<Address> addresses) {
        if (Collections.disjoint(seeds, addresses)) {
            getContext().getLog().info("{} joins the cluster of {}", self, addresses);
            cluster.manager().tell(new JoinSeedNodes(addresses));
            seeds = addresses;
        }
        joining = true;
        herald.leavesItTo(Optional.empty());
        timers.cancelAll();
        timers.startSingleTimer(new LookAround(), JOINS_WITHIN);
        return this;
    }

    private boolean isMember() {
        return !cluster.selfMember().status().equals(MemberStatus.removed());
    }

    private Behavior<Command> done() {
        herald.leavesItTo(Optional.empty());
        timers.cancelAll();
        return Behaviors.ignore();
    }
}
