package dev.darm.agent;

import akka.actor.typed.ActorRef;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.encoding.EncoderInUse;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.LawsInUse;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.memory.knowledge.ValiditySuite;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.model.TextModel;
import java.util.Optional;

/**
 * The tools of a node's agents: its memories, its encoder and its model.
 *
 * @param consolidator told what documents no longer say; absent on a node that is no head
 * @param gate when an answer is asserted, flagged or withheld
 * @param outcomes told what comes of answers and claims, by which it keeps {@code calibration} and {@code tuning}
 * @param model absent where no model server is configured
 */
public record Desk(
        MemorySettings memory,
        EncoderInUse encoder,
        LawsInUse laws,
        ActorRef<Recall.Command> recall,
        ActorRef<KnowledgeKeeper.Command> knowledge,
        ActorRef<LongTermMemory.Command> longTerm,
        StmShards shortTerm,
        Optional<ActorRef<Consolidator.Command>> consolidator,
        Skepticism.Gate gate,
        Calibration calibration,
        Tuning tuning,
        ActorRef<Outcomes.Command> outcomes,
        ValiditySuite validity,
        Optional<TextModel> model,
        AnswerPolicy policy) {}
