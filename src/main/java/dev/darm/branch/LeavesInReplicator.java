package dev.darm.branch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.typed.javadsl.DistributedData;
import akka.cluster.ddata.typed.javadsl.Replicator;
import dev.darm.branch.record.Leaf;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The {@link BranchLeaves} of all replicas in Distributed Data: this node's are put there, and what the others put comes to
 * the actor. A hint only; the replicas believe what they tell each other.
 */
final class LeavesInReplicator {

    private static final class HeadsKey extends Key<BranchLeaves> {
        private static final long serialVersionUID = 1L;

        HeadsKey(String id) {
            super(id);
        }
    }

    private final ActorRef<Replicator.Command> replicator;
    private final ActorRef<Replicator.UpdateResponse<BranchLeaves>> updated;
    private final ActorRef<Replicator.SubscribeResponse<BranchLeaves>> changed;
    private final String node;
    private final LeafShards shards;
    private final SortedMap<String, String> owners = new TreeMap<>();

    /** Of the node {@code node}; {@code told} makes the message that tells the actor of {@code context} of another's heads. */
    <T> LeavesInReplicator(
            ActorContext<T> context,
            String node,
            SortedSet<String> replicas,
            LeafShards shards,
            BiFunction<String, BranchLeaves, T> told) {
        this.replicator = DistributedData.get(context.getSystem()).replicator();
        this.node = node;
        this.shards = shards;
        // a write to this node's own copy can only fail where the size is wrong, and that is thrown by what makes the
        // entry
        this.updated = context.getSystem().ignoreRef();
        @SuppressWarnings("unchecked")
        Class<Replicator.SubscribeResponse<BranchLeaves>> response =
                (Class<Replicator.SubscribeResponse<BranchLeaves>>) (Class<?>) Replicator.SubscribeResponse.class;
        this.changed = context.messageAdapter(response, change -> told.apply(owner(change), heads(change)));
        for (String replica : replicas) if (!replica.equals(node)) follow(replica);
    }

    /** From now on the actor is told of the heads of {@code replica}, another node. */
    void follow(String replica) {
        for (int shard = 0; shard < shards.count(); shard++) {
            String key = shards.key(replica, shard);
            owners.put(key, replica);
            replicator.tell(new Replicator.Subscribe<>(new HeadsKey(key), changed));
        }
    }

    private String owner(Replicator.SubscribeResponse<BranchLeaves> change) {
        return Objects.requireNonNull(owners.get(change.key().id()), "a change of a key that nobody subscribed to");
    }

    private static BranchLeaves heads(Replicator.SubscribeResponse<BranchLeaves> change) {
        return change instanceof Replicator.Changed<BranchLeaves> now ? now.get(now.key()) : BranchLeaves.EMPTY;
    }

    void put(String branch, Leaf head) {
        HeadsKey key = new HeadsKey(shards.key(node, branch));
        replicator.tell(new Replicator.Update<>(
                key,
                BranchLeaves.EMPTY,
                Replicator.writeLocal(),
                updated,
                heads -> heads.put(branch, above(heads.heads(branch), head))));
    }

    /**
     * Raises the sequence of {@code head} above those that this node announced before. Before a restart it may have
     * announced higher ones: its clock was ahead then.
     */
    private static Leaf above(List<Leaf> before, Leaf head) {
        if (before.isEmpty() || before.getLast().sequence() < head.sequence()) return head;
        return new Leaf(before.getLast().sequence() + 1, head.root(), head.records());
    }
}
