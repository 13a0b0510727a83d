package dev.darm.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import dev.darm.actor.Peers;
import dev.darm.node.Notary.Heard;
import dev.darm.node.Split.Side;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Looks for a second cluster of the deployment: now and then asks the listed nodes that are not reachable members where they are. When
 * this cluster gives way to another one ({@link Split}), twice in a row, the node stops with {@link ExitCode#TRY_AGAIN};
 * started again, it joins that one.
 *
 * <p>It also looks for a cluster that does not know this node: the member that took it in can be downed before it told the
 * others. Then nobody but this node takes it for a member, for ever, since it hears their heartbeats. So while it waits to
 * be up it asks the listed nodes whether it stands among the members that they see; when it does not, three times in a row,
 * it stops in the same way and joins anew. So it does after some minutes in any case: two that are left over like this know each other.
 * A node that is up stops so when a quorum has left it out, whatever it takes for its own cluster: the news of its removal may have been lost.
 *
 * <p>Two copies of a node that start together both get in. The younger member then stops with {@link ExitCode#CONFIG}.
 */
final class SplitWatch extends AbstractBehavior<SplitWatch.Command> {

    sealed interface Command {}

    private record Check() implements Command {}

    private record Answered(Optional<Heard> heard) implements Command {}

    /** So often in a row this cluster must be one that gives way. */
    private static final int CERTAIN = 2;

    /** So often in a row nobody may know this node. */
    private static final int PATIENCE = 3;

    /** Chosen: all of a start of thirteen nodes on two processors took less than two. */
    private static final Duration LONGEST_JOINING = Duration.ofMinutes(3);

    private final NodeConfig config;
    private final Notary notary;
    private final Inquiry inquiry;
    private final Cluster cluster;

    /** The answers since the last check, by node. */
    private final TreeMap<String, Heard> heard = new TreeMap<>();

    private int givingWay;
    private int unknown;
    private Duration waited = Duration.ZERO;

    static Behavior<Command> create(NodeConfig config, Notary notary) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Check(), config.node().splitCheckInterval());
            return new SplitWatch(context, config, notary);
        }));
    }

    private SplitWatch(ActorContext<Command> context, NodeConfig config, Notary notary) {
        super(context);
        this.config = config;
        this.notary = notary;
        this.inquiry = new Inquiry(context.getSystem(), notary, Optional.empty());
        this.cluster = Cluster.get(context.getSystem());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Check.class, check -> onCheck())
                .onMessage(Answered.class, answered -> {
                    answered.heard().ifPresent(one -> heard.put(one.said().node(), one));
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCheck() {
        MemberStatus status = cluster.selfMember().status();
        boolean waits = status.equals(MemberStatus.joining()) || status.equals(MemberStatus.weaklyUp());
        unknown = waits ? unknownFor(unknown) : isLeftOut() ? unknown + 1 : 0;
        givingWay = status.equals(MemberStatus.up()) ? givingWayFor(givingWay) : 0;
        heard.clear();
        waited = waits ? waited.plus(config.node().splitCheckInterval()) : Duration.ZERO;
        Optional<Member> namesake = olderNamesake();
        if (namesake.isPresent())
            stop(new StopReason.RunsTwice(
                    config.node().name(), namesake.get().address().hostPort()));
        else if (unknown == PATIENCE)
            stop(new StopReason.NotKnown(
                    waits
                            ? "no other member knows this node, for the one that took it in was downed"
                            : "a quorum of the validators has gone on without this node"));
        else if (waited.compareTo(LONGEST_JOINING) > 0)
            stop(new StopReason.NotKnown("the cluster that took this node in has not made it a member within "
                    + LONGEST_JOINING.toMinutes() + " min"));
        else if (waits) ask(Set.of(config.node().name()));
        else if (status.equals(MemberStatus.up()) && givingWay < CERTAIN) ask(reachableMembers());
        return this;
    }

    /** This node became a member only once all older ones had seen it join, so such a one is no earlier life of it. */
    private Optional<Member> olderNamesake() {
        Member self = cluster.selfMember();
        if (!self.status().equals(MemberStatus.up())) return Optional.empty();
        CurrentClusterState state = cluster.state();
        for (Member member : state.getMembers())
            if (member.status().equals(MemberStatus.up())
                    && Peers.nameOf(member).equals(config.node().name())
                    && !member.address().equals(self.address())
                    && member.isOlderThan(self)
                    && !state.getUnreachable().contains(member)) return Optional.of(member);
        return Optional.empty();
    }

    /** How often in a row nodes that are in a cluster did not know this one, {@code before} times until now. */
    private int unknownFor(int before) {
        List<Collection<String>> seen = heard.values().stream()
                .filter(one -> one.said().inCluster())
                .<Collection<String>>map(one -> one.said().members())
                .toList();
        if (seen.isEmpty()) return before;
        return seen.stream().anyMatch(members -> members.contains(config.node().name())) ? 0 : before + 1;
    }

    /** Whether validators with a quorum say that they are in a cluster of which this node is no member. */
    private boolean isLeftOut() {
        return heard.values().stream()
                        .filter(one -> one.said().inCluster()
                                && !one.said().members().contains(config.node().name()))
                        .mapToLong(Heard::power)
                        .sum()
                >= notary.seats().quorumPower();
    }

    /** How often in a row this cluster was one that gives way; stops the node when that is certain. */
    private int givingWayFor(int before) {
        List<String> members = Herald.members(cluster);
        List<Side> others = Split.sides(heard.values()).stream()
                .filter(side -> Collections.disjoint(side.members(), members))
                .toList();
        if (others.isEmpty()) return 0;
        Side ours = Split.own(members, notary);
        boolean gives = Split.givesWay(ours, others, notary.seats().quorumPower());
        Side first = others.getFirst();
        getContext()
                .getLog()
                .warn(
                        "this deployment has a second cluster, {} with {} of {} votes; this one has {} and {}",
                        first.members(),
                        first.power(),
                        notary.seats().totalPower(),
                        ours.power(),
                        gives ? "gives way" : "stays");
        if (gives && before + 1 == CERTAIN)
            stop(new StopReason.SecondCluster("that of " + String.join(", ", first.members())));
        return gives ? before + 1 : 0;
    }

    private void stop(StopReason reason) {
        CoordinatedShutdown.get(getContext().getSystem()).run(reason);
    }

    private Set<String> reachableMembers() {
        CurrentClusterState state = cluster.state();
        Set<Member> unreachable = state.getUnreachable();
        Set<String> present = new HashSet<>(Set.of(config.node().name()));
        for (Member member : state.getMembers()) if (!unreachable.contains(member)) present.add(Peers.nameOf(member));
        return present;
    }

    /** Asks the listed nodes but {@code not} these. */
    private void ask(Set<String> not) {
        for (NodeAddress node : config.cluster().nodes())
            if (!not.contains(node.name()))
                getContext().pipeToSelf(inquiry.ask(node), (answer, never) -> new Answered(answer));
    }
}
