package dev.darm.agent;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.persistence.testkit.PersistenceTestKitPlugin;
import akka.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.consolidation.TestWorld;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.EncoderInUse;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.LawsInUse;
import dev.darm.memory.knowledge.ValiditySuite;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.model.TextModel;
import dev.darm.world.shell.WorldExtension;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** An agent with real short-term memory and knowledge; recall and the consolidator are played by the test. */
final class AgentWorld implements AutoCloseable {

    final ActorTestKit kit = ActorTestKit.create(config());
    final TestProbe<Recall.Command> recall = kit.createTestProbe(Recall.Command.class);
    final TestProbe<Consolidator.Command> consolidator = kit.createTestProbe(Consolidator.Command.class);
    final ActorRef<Agent.Command> agent;
    private final StmShards shortTerm;

    /**
     * @param overrides of {@code darm.memory.short-term}
     * @param model that writes answers, where there is one
     */
    final Desk desk;

    AgentWorld(String overrides, Optional<TextModel> model) {
        this(overrides, model, AnswerPolicy.USUAL);
    }

    AgentWorld(String overrides, Optional<TextModel> model, AnswerPolicy policy) {
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        MemorySettings memory = Memories.settings("short-term { " + overrides + " }");
        List<ActorRef<StmShard.Command>> shards = new ArrayList<>();
        for (int number = 0; number < memory.shortTerm().shards(); number++)
            shards.add(kit.spawn(StmShard.create("solo", number, memory)));
        shortTerm = new StmShards(shards);
        KnowledgeSettings knowing = KnowledgeSettings.of(Memories.darm("knowledge"));
        ActorRef<LongTermMemory.Command> nothingYet = kit.spawn(Behaviors.receiveMessage(message -> {
            if (message instanceof LongTermMemory.Get get)
                get.replyTo().tell(new LongTermMemory.Entries(Collections.emptySortedMap()));
            if (message instanceof LongTermMemory.GetFrom get)
                get.replyTo().tell(new LongTermMemory.Entries(new TreeMap<>(agreed)));
            if (message instanceof LongTermMemory.WereForgotten asked)
                asked.replyTo().tell(new BodyStore.Forgotten(new TreeMap<>(), new TreeMap<>()));
            return Behaviors.same();
        }));
        Calibration calibration = new Calibration(WorldExtension.of(kit.system()));
        Tuning tuning = new Tuning(Tuning.Settings.of(Memories.darm("agent")), memory.weights(), HighStakes.NONE);
        desk = new Desk(
                memory,
                new EncoderInUse(new NgramEncoder(512, CorpusStatistics.PRIOR)),
                new LawsInUse(knowing.laws()),
                recall.getRef(),
                kit.spawn(KnowledgeKeeper.create(knowing, shortTerm)),
                nothingYet,
                shortTerm,
                Optional.of(consolidator.getRef()),
                knowing.gate(),
                calibration,
                tuning,
                kit.spawn(Outcomes.create(calibration, tuning)),
                new ValiditySuite(knowing.validity()),
                model,
                policy);
        agent = kit.spawn(Agent.create("solo-a0", AgentSettings.of(Memories.darm("agent")), desk));
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }

    /** Each text a paragraph of its own. */
    static Document document(String uri, String... texts) {
        List<Passage> passages = new ArrayList<>();
        for (String text : texts) passages.add(new Passage(uri, 1 + 2 * passages.size(), "", text, Optional.empty()));
        return new Document(uri, Instant.parse("2026-01-02T03:04:05Z"), passages);
    }

    List<StmEntry> entries() {
        List<StmEntry> all = new ArrayList<>();
        for (ActorRef<StmShard.Command> shard : shortTerm.shards()) {
            TestProbe<StmShard.Entries> reply = kit.createTestProbe(StmShard.Entries.class);
            shard.tell(new StmShard.ListEntries(reply.getRef()));
            all.addAll(reply.receiveMessage().entries());
        }
        return all;
    }

    List<String> texts() {
        return entries().stream().map(entry -> entry.claim().text()).toList();
    }

    Optional<StmEntry> entry(Claim claim) {
        return entries().stream().filter(entry -> entry.id().equals(claim.id())).findFirst();
    }

    void promoteAll() {
        shortTerm.tellAll(new StmShard.MarkPromoted(new TreeMap<>(
                entries().stream().collect(Collectors.toMap(StmEntry::id, entry -> SourceRef.uris(entry.sources()))))));
    }

    private static Config config() {
        return ConfigFactory.parseString("darm.world.class = \"" + TestWorld.class.getName() + "\"\n"
                        + "akka.actor.provider = cluster\n"
                        + "akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }\n"
                        + "akka.cluster.roles = [\"node:solo\"]\n"
                        // to leave a cluster of one takes a second
                        + "akka.coordinated-shutdown.run-by-actor-system-terminate = off\n"
                        + "akka.cluster.jmx.multi-mbeans-in-same-jvm = on\n"
                        + "akka.persistence.testkit.events.serialize = off\n"
                        + "akka.persistence.testkit.snapshots.serialize = off\n"
                        + "akka.loglevel = WARNING\n")
                .withFallback(PersistenceTestKitPlugin.getInstance().config())
                .withFallback(PersistenceTestKitSnapshotPlugin.getInstance().config())
                .withFallback(ConfigFactory.defaultReference());
    }

    /** The entries that long-term memory has of any document. */
    final Map<Hash, LongTermEntry> agreed = new ConcurrentHashMap<>();
}
