package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.Config;
import dev.darm.memory.encoding.EncoderInUse;
import dev.darm.memory.encoding.Encoders;
import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.LawsInUse;
import dev.darm.memory.library.Library;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallNews;
import dev.darm.memory.recall.RecallSettings;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.memory.shortterm.StmShards;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedSet;

/**
 * The memories that a node fills by itself: its library, short-term memory, knowledge graph and the index behind questions.
 * They start before the chain, whose news they listen to.
 *
 * @param encoder what makes vectors of texts now
 */
record OwnMemoryActors(
        EncoderInUse encoder,
        LawsInUse laws,
        ActorRef<Recall.Command> recall,
        StmShards shortTerm,
        ActorRef<KnowledgeKeeper.Command> knowledge,
        ActorRef<Library.Command> library) {

    /** The library reads all of its log first. */
    private static final Duration LIBRARY_OPENS = Duration.ofHours(1);

    /** {@code heads} names the nodes that keep copies of documents. */
    static OwnMemoryActors start(NodeGround ground, SortedSet<String> heads) throws IOException {
        ActorContext<NodeGuardian.Command> context = ground.context();
        Config darm = ground.darm();
        EncodingSettings encoding = EncodingSettings.of(darm);
        EncoderInUse encoder = new EncoderInUse(Encoders.of(encoding, ground.world()));
        ActorRef<Recall.Command> recall = context.spawn(
                Recall.create(
                        ground.name(),
                        encoder.now(),
                        Encoders.sentences(encoding, ground.world()),
                        Encoders.reranker(encoding, ground.world()),
                        ground.config().cluster()::machineOf,
                        RecallSettings.of(darm)),
                "recall");
        RecallNews.listen(context.getSystem(), recall);
        MemorySettings memory = MemorySettings.of(darm);
        StmShards shortTerm = StmShards.spawn(context, ground.name(), memory);
        KnowledgeSettings knowing = KnowledgeSettings.of(darm);
        ActorRef<KnowledgeKeeper.Command> knowledge =
                context.spawn(KnowledgeKeeper.create(knowing, shortTerm), "knowledge");
        ActorRef<Library.Command> library = context.spawn(
                Library.create(
                        ground.name(),
                        heads,
                        ground.log("library"),
                        (uri, empty) -> recall.tell(new Recall.Withdrawn(uri, empty))),
                "library",
                NodeGround.DISK);
        ActorSystem<?> system = context.getSystem();
        Library.listen(system, library);
        memory.shortTerm()
                .store()
                .afterLoss(
                        system,
                        () -> AskPattern.ask(library, Library.StudyAgain::new, LIBRARY_OPENS, system.scheduler()));
        return new OwnMemoryActors(encoder, new LawsInUse(knowing.laws()), recall, shortTerm, knowledge, library);
    }
}
