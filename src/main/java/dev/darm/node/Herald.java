package dev.darm.node;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import dev.darm.actor.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says where this node is, signed, to whoever asks by {@link WhereaboutsRoute}. Silent until the node has opened its chain. */
final class Herald implements Extension {

    private static final Id ID = new Id();

    /** In a cluster or on the way into it. Who is on the way out is in none. */
    private static final Set<MemberStatus> IN =
            Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());

    private final Cluster cluster;
    private volatile @Nullable Notary notary;
    private volatile Optional<String> founder = Optional.empty();

    private Herald(ActorSystem<?> system) {
        cluster = Cluster.get(system);
    }

    static Herald of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    void signBy(Notary signing) {
        notary = signing;
    }

    /** To whom this node leaves it to begin a cluster. */
    void leavesItTo(Optional<String> node) {
        founder = node;
    }

    /** A node that wants to join, by its name and its address as Akka writes it. */
    record Joiner(String name, String address) {}

    /** The answer to a question with {@code nonce}; empty while the node starts, and for one without a key. */
    Optional<byte[]> answer(byte[] nonce, Optional<Joiner> asker) {
        Notary signing = notary;
        if (signing == null) return Optional.empty();
        Member self = cluster.selfMember();
        return signing.sign(
                nonce,
                new Whereabouts(
                        Peers.nameOf(self), self.address(), members(cluster), founder, asker.flatMap(this::namesake)));
    }

    private Optional<Address> namesake(Joiner joiner) {
        CurrentClusterState state = cluster.state();
        if (!IN.contains(cluster.selfMember().status())) return Optional.empty();
        for (Member member : state.getMembers())
            if (IN.contains(member.status())
                    && !state.getUnreachable().contains(member)
                    && Peers.nameOf(member).equals(joiner.name())
                    && !member.address().toString().equals(joiner.address())) return Optional.of(member.address());
        return Optional.empty();
    }

    /** The names of those that this node takes for members of its cluster; empty while it is in none. */
    static List<String> members(Cluster cluster) {
        if (!IN.contains(cluster.selfMember().status())) return List.of();
        List<String> names = new ArrayList<>();
        for (Member member : cluster.state().getMembers())
            if (IN.contains(member.status())) names.add(Peers.nameOf(member));
        return names;
    }

    private static final class Id extends ExtensionId<Herald> {

        @Override
        public Herald createExtension(ActorSystem<?> system) {
            return new Herald(system);
        }
    }
}
