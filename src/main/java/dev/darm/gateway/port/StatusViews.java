package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import dev.darm.actor.Peers;
import dev.darm.gateway.port.GatewayPort.MemberView;
import dev.darm.gateway.port.GatewayPort.StatusView;
import dev.darm.ledger.LedgerStatus;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallStatistics;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node, from what its parts and its cluster say.
 *
 * @param listed the nodes of the deployment by name, each with the address of its HTTP interface
 */
record StatusViews(
        ActorSystem<?> system, String node, Map<String, String> listed, NodePort.Rooms rooms, NodeParts parts) {

    StatusView of(NodeParts.Look look, Learning.Pending pending) {
        LedgerStatus ledger = look.ledger().orElseThrow(() -> Refusal.late("the status of the ledger"));
        World world = WorldExtension.of(system);
        SortedMap<String, Long> counts = world.meters().counts();
        List<MemberView> members = new ArrayList<>();
        TreeSet<String> absent = new TreeSet<>(listed.keySet());
        var state = Cluster.get(system).state();
        for (Member member : state.getMembers()) {
            String name = Peers.nameOf(member);
            absent.remove(name);
            members.add(new MemberView(
                    name,
                    member.address().hostPort(),
                    listed.get(name),
                    member.status().toString(),
                    new TreeSet<>(member.getRoles())
                            .stream()
                                    .filter(role -> !role.startsWith(Peers.NAME_ROLE) && !role.startsWith("dc-"))
                                    .toList(),
                    !state.getUnreachable().contains(member)));
        }

        return new StatusView(
                node,
                rooms.genesis().chainId(),
                world.version(),
                look.whyNotReady().isEmpty(),
                parts.uptime().toSeconds(),
                members,
                List.copyOf(absent),
                rooms.asleep().get(),
                rooms.givenUp().get(),
                ChainViews.validators(ledger),
                ledger.height(),
                ledger.round(),
                ledger.step(),
                look.standstill().orElse(waiting(ledger, counts)),
                world.clock().trouble().orElse(null),
                pending.learning(),
                look.recall().map(RecallStatistics::encoder).orElse("unknown, for recall does not answer"),
                pending.gap().encoderSilent(),
                counts);
    }

    /** See {@link GatewayPort#shards}. The one shard of the cache has the name of its node. */
    CompletionStage<Map<String, Integer>> shards(String kind, Duration limit) {
        if (kind.equals(GatewayPort.SHARDED.getLast()))
            return AskPattern.<Recall.Command, RecallStatistics>ask(
                            rooms.recall(), Recall.GetStatistics::new, limit, system.scheduler())
                    .thenApply(recall -> Map.of(node, recall.shardEntries()));
        return Stages.all(rooms.shortTerm().shards().stream()
                        .map(shard -> AskPattern.<StmShard.Command, Integer>ask(
                                shard, StmShard.CountHeld::new, limit, system.scheduler()))
                        .toList())
                .thenApply(held -> {
                    Map<String, Integer> byId = new LinkedHashMap<>();
                    held.forEach(count -> byId.put(String.valueOf(byId.size()), count));
                    return byId;
                });
    }

    /** Why the chain does not move although something waits for it; null when it moves or has nothing to do. */
    private static @Nullable String waiting(LedgerStatus ledger, Map<String, Long> counts) {
        if (!ledger.hasQuorumInReach())
            return "validators with power %d of the %d that a block needs are in reach; out of reach: %s; waiting in short-term memory: %s"
                    .formatted(
                            ledger.powerInReach(),
                            ledger.quorumPower(),
                            String.join(", ", ledger.outOfReach()),
                            Plural.of(counts.getOrDefault("stm claims", 0L), "claim"));
        return ledger.isStuck() ? ledger.standing() : null;
    }
}
