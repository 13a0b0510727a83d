package dev.darm.node;

import akka.actor.typed.ActorSystem;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import dev.darm.actor.Peers;
import dev.darm.node.Notary.Heard;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other members where they are after a {@link Thaw}, and downs this node when they have gone on without it. It asks over HTTP, for Akka
 * tells a removed node nothing. Safe for threads.
 */
final class ThawWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ThawWatch.class);

    private final String self;
    private final ClusterSettings listed;
    private final Cluster cluster;
    private final World world;
    private final Inquiry inquiry;
    private final Thaw thaw;
    private final Set<String> awaited = ConcurrentHashMap.newKeySet();

    ThawWatch(ActorSystem<?> system, NodeConfig config, Notary notary) {
        this.self = config.node().name();
        this.listed = config.cluster();
        this.cluster = Cluster.get(system);
        this.world = WorldExtension.of(system);
        this.inquiry = new Inquiry(system, notary, Optional.empty());
        this.thaw = new Thaw(world::elapsed, world.clock()::machine, this::others);
    }

    /** See {@link Thaw#doubt}. */
    Optional<String> doubt() {
        return thaw.doubt();
    }

    /** To be called about once a second. */
    void tick() {
        for (String node : thaw.toAsk()) {
            if (!awaited.add(node)) continue;
            Instant asked = world.elapsed();
            inquiry.ask(listed.node(node)).thenAccept(heard -> {
                awaited.remove(node);
                heard.map(Heard::said).filter(Whereabouts::inCluster).ifPresent(said -> hear(said, asked));
            });
        }
    }

    private void hear(Whereabouts said, Instant asked) {
        if (!thaw.hear(said.node(), said.members().contains(self), asked)) return;
        doubt().ifPresent(LOG::warn);
        // to leave in order it would wait for those who no longer listen
        cluster.manager().tell(new Down(cluster.selfMember().address()));
    }

    /** None while this node joins: not all know it yet, and {@link SplitWatch} looks after it. */
    private List<String> others() {
        if (cluster.selfMember().status().equals(MemberStatus.joining())) return List.of();
        Set<String> members = new HashSet<>();
        cluster.state().getMembers().forEach(member -> members.add(Peers.nameOf(member)));
        return listed.nodes().stream()
                .map(NodeAddress::name)
                .filter(name -> !name.equals(self) && members.contains(name))
                .toList();
    }
}
