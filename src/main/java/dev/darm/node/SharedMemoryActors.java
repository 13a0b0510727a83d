package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import dev.darm.actor.Peers;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.consolidation.Knowledge;
import dev.darm.memory.consolidation.PassageSource;
import dev.darm.memory.consolidation.StatisticsLearner;
import dev.darm.memory.forgetting.Forgetting;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.ValiditySuite;
import dev.darm.memory.longterm.BodyKeys;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallSettings;
import dev.darm.memory.recall.ShortTermVectors;
import dev.darm.memory.replay.Replay;
import dev.darm.memory.replay.ReplaySettings;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The memory that the swarm agrees on: long-term memory, and on a node with a seat the actors that vote on what enters and
 * leaves it.
 *
 * @param consolidator nominates and votes; empty on a node without a seat
 * @param forgetting votes on what is forgotten; empty on a node without a seat
 */
record SharedMemoryActors(
        ActorRef<LongTermMemory.Command> longTerm,
        Optional<ActorRef<Consolidator.Command>> consolidator,
        Optional<ActorRef<Forgetting.Command>> forgetting) {

    /** {@code heads} are the validators at the end of the chain as it was opened. */
    static SharedMemoryActors start(
            NodeGround ground, OwnMemoryActors own, ActorRef<Validator.Command> ledger, ValidatorSet heads)
            throws IOException {
        ActorContext<NodeGuardian.Command> context = ground.context();
        Config darm = ground.darm();
        KnowledgeSettings knowing = KnowledgeSettings.of(darm);
        ConsolidationSettings settings = ConsolidationSettings.of(darm);
        ActorRef<BodyStore.Command> bodies = context.spawn(
                BodyStore.create(
                        ground.log("bodies"), BodyKeys.open(ground.world().disk(), ground.logs(), ground.world())),
                "bodies",
                NodeGround.DISK);
        ActorRef<LongTermMemory.Command> longTerm = context.spawn(
                LongTermMemory.create(
                        ground.name(),
                        ledger,
                        bodies,
                        own.shortTerm().shards(),
                        entry -> own.knowledge().tell(new KnowledgeKeeper.Learn(entry)),
                        settings.longTerm(knowing.contradiction(), ground.terms())),
                "long-term-memory");
        Consolidator.Surroundings around = new Consolidator.Surroundings(
                heads,
                own.shortTerm(),
                longTerm,
                bodies,
                ledger,
                PassageSource.of(
                        own.library(), context.getSystem(), settings.evidence().timeout()),
                new Knowledge(own.knowledge(), new ValiditySuite(knowing.validity()), knowing.contradiction()));
        Optional<ActorRef<Consolidator.Command>> consolidator =
                ground.head().map(head -> context.spawn(Consolidator.create(head, around, settings), "consolidator"));
        ground.head()
                .ifPresent(head ->
                        context.spawn(StatisticsLearner.create(head, heads, longTerm, ledger, settings), "learner"));
        followStatistics(ground, own, longTerm);
        context.spawn(
                RulesSwitch.create(
                        longTerm, rules -> own.knowledge().tell(new KnowledgeKeeper.JudgeBy(rules.contradiction()))),
                "rules-switch");
        Optional<ActorRef<Forgetting.Command>> forgetting = ground.head()
                .map(head -> context.spawn(Forgetting.create(head, heads, longTerm, ledger, settings), "forgetting"));
        Cluster cluster = Cluster.get(context.getSystem());
        context.spawn(
                Replay.create(
                        ground.name(),
                        ReplaySettings.of(darm),
                        new Replay.Rooms(
                                own.shortTerm(),
                                longTerm,
                                own.knowledge(),
                                own.recall(),
                                own.laws(),
                                () -> names(cluster))),
                "replay");
        return new SharedMemoryActors(longTerm, consolidator, forgetting);
    }

    private static SortedSet<String> names(Cluster cluster) {
        SortedSet<String> names = new TreeSet<>();
        cluster.state().getMembers().forEach(member -> names.add(Peers.nameOf(member)));
        return names;
    }

    /** Whoever keeps vectors makes them anew when the swarm agreed on other statistics of words. */
    private static void followStatistics(
            NodeGround ground, OwnMemoryActors own, ActorRef<LongTermMemory.Command> longTerm) {
        ActorContext<NodeGuardian.Command> context = ground.context();
        ActorRef<ShortTermVectors.Command> vectors = context.spawn(
                ShortTermVectors.create(own.shortTerm(), own.encoder().now(), RecallSettings.of(ground.darm())),
                "short-term-vectors");
        context.spawn(
                EncoderSwitch.create(longTerm, own.encoder(), next -> {
                    own.recall().tell(new Recall.SwitchTo(next));
                    vectors.tell(new ShortTermVectors.SwitchTo(next));
                }),
                "encoder-switch");
    }
}
