package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import dev.darm.agent.Backlog;
import dev.darm.broadcast.BroadcastSettings;
import dev.darm.fabric.FabricSettings;
import dev.darm.fabric.NapKeeper;
import dev.darm.fabric.PowerWatch;
import dev.darm.fabric.group.GroupKeeper;
import dev.darm.fabric.group.GroupSettings;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.Isolation;
import dev.darm.gateway.port.NodeParts;
import dev.darm.gateway.port.NodePort;
import dev.darm.gateway.port.VitalsKeeper;
import dev.darm.gateway.port.VitalsSpeaker;
import dev.darm.journal.JournalFolder;
import dev.darm.learning.Learner;
import dev.darm.learning.LearningSettings;
import dev.darm.learning.reward.RewardedPolicy;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.chain.Chain;
import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.memory.recall.RecallNews;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.model.Router;
import dev.darm.model.RouterSettings;
import dev.darm.node.learning.LearningDoor;
import dev.darm.node.swarm.SwarmDoor;
import dev.darm.node.team.BranchBook;
import dev.darm.node.team.ModelStore;
import dev.darm.node.team.TeamDoor;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Starts the actors of a node, group by group: whoever listens to news starts before whoever tells it.
 */
final class NodeActors {

    /** Less than {@code check-timeout} of the health checks, and enough for a tenth of a core. */
    private static final Duration LOOK = Duration.ofSeconds(10);

    private NodeActors() {}

    /** Starts them all, lets requests in, and returns how to find out whether the node is ready. */
    static NodeGuardian.Ready start(
            ActorContext<NodeGuardian.Command> context,
            NodeConfig config,
            NodeMaterial material,
            String token,
            HttpCaller models)
            throws IOException {
        NodeGround ground = new NodeGround(context, config, material);
        // a damaged journal is found here, with its position, and not by the first actor that recovers
        JournalFolder.of(context.getSystem()).open();
        Chain chain = ChainActors.open(ground);
        ValidatorSet heads = chain.state().validators();
        Notary notary = new Notary(material, heads);
        Gathering.start(context, config, notary);
        ThawWatch thaw = new ThawWatch(context.getSystem(), config, notary);
        int nodes = config.cluster().nodes().size();
        ground.world().clock().doubt(nodes > 1);
        ground.world().clock().hasBeen(chain.tip().time());
        context.spawn(ClockWatch.create(ground.name(), nodes, thaw::tick), "clock");
        FabricSettings fabric = FabricSettings.of(ground.darm());
        if (ground.world().hasSensors() && !fabric.sensors().isEmpty())
            context.spawn(
                    PowerWatch.create(
                            ground.world(),
                            () -> MachineSensors.open(fabric, ground.world()::now),
                            fabric.every(),
                            fabric.place()),
                    "power",
                    NodeGround.DISK);

        CompletableFuture<ActorRef<Backlog.Command>> backlog = new CompletableFuture<>();
        KnownNaps asleep = new KnownNaps(ground.world());
        ActorRef<NapKeeper.Command> naps = context.spawn(
                NapKeeper.create(
                        ground.name(),
                        new TreeSet<>(config.cluster().nodes().stream()
                                .map(NodeAddress::name)
                                .toList()),
                        config.cluster().wake(),
                        fabric,
                        new NapHands(context.getSystem(), ground.world(), config.cluster(), backlog, asleep)),
                "naps");
        naps.tell(new NapKeeper.HeadsAre(votes(heads)));

        PayloadRules rules = DeploymentRules.of(ground.terms());
        OwnMemoryActors own = OwnMemoryActors.start(ground, names(heads));
        ChainActors chained = ChainActors.start(ground, chain, rules, seats -> {
            notary.seatsAre(seats);
            own.library().tell(new Library.HeadsAre(names(seats)));
            naps.tell(new NapKeeper.HeadsAre(votes(seats)));
        });
        chained.branches().ifPresent(branches -> context.spawn(ThumbsRecord.create(branches, own.recall()), "thumbs"));
        SharedMemoryActors shared = SharedMemoryActors.start(ground, own, chained.ledger(), heads);
        Isolation isolation =
                new Isolation(ground.world()::nanoTime, () -> asleep.now().keySet(), thaw::doubt);
        context.spawn(QuorumWatch.create(chained.ledger(), own.shortTerm(), isolation), "quorum-watch");
        BranchBook book = new BranchBook(chained.branches(), chained.authors(), context.getSystem(), LOOK);
        Router router = new Router(ground.name(), RouterSettings.of(ground.darm()), ground.world(), book, models);
        RewardedPolicy policy = new RewardedPolicy(
                RewardedPolicy.Settings.of(ground.darm()), ground.world().random("learning.policy"));
        AgentActors agents = AgentActors.start(ground, own, shared, chained.ledger(), router, policy);
        context.spawn(
                GroupKeeper.create(
                        ground.name(),
                        GroupSettings.of(ground.darm()),
                        () -> AskPattern.<LongTermMemory.Command, LongTermStatistics>ask(
                                        shared.longTerm(),
                                        LongTermMemory.GetStatistics::new,
                                        LOOK,
                                        context.getSystem().scheduler())
                                .thenApply(LongTermStatistics::total)),
                "groups");
        backlog.complete(agents.backlog());

        NodePort.Rooms rooms = new NodePort.Rooms(
                agents.agents(),
                agents.backlog(),
                own.library(),
                own.shortTerm(),
                shared.longTerm(),
                own.recall(),
                chained.ledger(),
                chained.broadcast(),
                own.knowledge(),
                shared.consolidator(),
                shared.forgetting(),
                chained.branches(),
                chained.authors(),
                chained.copy(),
                context.getSystem()
                        .systemActorOf(
                                VitalsKeeper.create(
                                        new VitalsSpeaker(
                                                ground.name(),
                                                material.author(),
                                                chained.authors(),
                                                ground.genesis().chainId()),
                                        shared.longTerm(),
                                        own.library(),
                                        router::heardOf),
                                "gateway-vitals",
                                Props.empty()),
                asleep::now,
                asleep::givenUp,
                isolation,
                ground.genesis());
        NodeParts parts = new NodeParts(
                context.getSystem(),
                new NodeParts.Asked(
                        own.library(),
                        own.shortTerm(),
                        shared.longTerm(),
                        own.knowledge(),
                        own.recall(),
                        limit -> RecallNews.onceHeard(context.getSystem(), limit),
                        chained.ledger(),
                        chained.broadcast(),
                        JournalFolder.of(context.getSystem())::settled,
                        MemorySettings.of(ground.darm()).shortTerm().store().trouble(context.getSystem()),
                        thaw::doubt));
        PrometheusPage page = new PrometheusPage(ground.world().meters());
        Adapter.toClassic(context.getSystem()).registerOnTermination(page::close);
        NodePort port = NodePort.create(
                context.getSystem(),
                ground.name(),
                config.cluster().nodes().stream()
                        .collect(Collectors.toMap(NodeAddress::name, NodeAddress::httpAddress)),
                config.gateway(),
                EncodingSettings.of(ground.darm()).reading(),
                rules,
                rooms,
                parts,
                page::text);
        GatewayDoor.of(context.getSystem())
                .offer(new TeamDoor(
                        context,
                        ground.name(),
                        ground.darm(),
                        new TeamDoor.Rooms(
                                router,
                                book,
                                port,
                                own.recall(),
                                rooms.agents().forTurn(0),
                                new ModelStore(
                                        config.dataFolder(),
                                        config.cluster().nodes().stream()
                                                .map(NodeAddress::httpAddress)
                                                .toList(),
                                        Optional.of(token))),
                        fabric.agents()
                                .share(
                                        ground.name(),
                                        config.cluster().nodes().stream()
                                                .map(NodeAddress::name)
                                                .toList())));
        GatewayDoor.of(context.getSystem()).offer(learning(ground, heads, chained, shared, policy));
        GatewayDoor.of(context.getSystem())
                .open(
                        port,
                        new Departure(context.getSystem(), ground.name(), naps),
                        SwarmDoor.open(
                                context,
                                ground.name(),
                                config.cluster().nodes().stream()
                                        .map(NodeAddress::name)
                                        .toList(),
                                ground.darm(),
                                NodeGround.DISK),
                        token);
        return () -> parts.whyNotReady(LOOK);
    }

    private static LearningDoor learning(
            NodeGround ground,
            ValidatorSet heads,
            ChainActors chained,
            SharedMemoryActors shared,
            RewardedPolicy policy) {
        Learner.Rooms rooms = new Learner.Rooms(
                chained.ledger(),
                chained.broadcast(),
                shared.longTerm(),
                BroadcastSettings.of(ground.darm()).maxItemBytes());
        ActorRef<Learner.Command> learner = ground.context()
                .spawn(
                        Learner.create(ground.name(), ground.head(), heads, rooms, LearningSettings.of(ground.darm())),
                        "adapters",
                        NodeGround.DISK);
        return new LearningDoor(ground.name(), learner, policy, ground.context().getSystem());
    }

    private static TreeMap<String, Long> votes(ValidatorSet heads) {
        TreeMap<String, Long> votes = new TreeMap<>();
        heads.members().forEach(member -> votes.put(member.name(), (long) member.power()));
        return votes;
    }

    private static TreeSet<String> names(ValidatorSet heads) {
        TreeSet<String> names = new TreeSet<>();
        heads.members().forEach(member -> names.add(member.name()));
        return names;
    }
}
