package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.Config;
import dev.darm.agent.AgentSettings;
import dev.darm.agent.Agents;
import dev.darm.agent.AnswerPolicy;
import dev.darm.agent.Backlog;
import dev.darm.agent.Calibration;
import dev.darm.agent.Desk;
import dev.darm.agent.Outcomes;
import dev.darm.agent.Tuning;
import dev.darm.ledger.Validator;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.ValiditySuite;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.model.Router;
import dev.darm.model.TextModel;
import dev.darm.node.NodeSettings.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The agents of a node, who study documents and answer questions, and the count of what is still to be learned.
 */
record AgentActors(Agents agents, ActorRef<Backlog.Command> backlog) {

    /** A page of the library's audit; votes wait while it is made. Chosen. */
    private static final int SOURCES_AT_ONCE = 200;

    private static final Duration SOURCES_WITHIN = Duration.ofSeconds(30);

    static AgentActors start(
            NodeGround ground,
            OwnMemoryActors own,
            SharedMemoryActors shared,
            ActorRef<Validator.Command> ledger,
            Router router,
            AnswerPolicy policy) {
        ActorContext<NodeGuardian.Command> context = ground.context();
        Config darm = ground.darm();
        KnowledgeSettings knowing = KnowledgeSettings.of(darm);
        Calibration calibration = new Calibration(ground.world());
        MemorySettings memory = MemorySettings.of(darm);
        Tuning.Settings tuned = Tuning.Settings.of(darm);
        Tuning tuning = new Tuning(
                tuned,
                memory.weights(),
                ConsolidationSettings.of(darm).agreement().highStakes());
        if (tuned.on())
            ground.head()
                    .ifPresent(
                            head -> context.spawn(TauTuner.create(head, ground.terms(), tuning, ledger), "tau-tuner"));
        Desk desk = new Desk(
                memory,
                own.encoder(),
                own.laws(),
                own.recall(),
                own.knowledge(),
                shared.longTerm(),
                own.shortTerm(),
                shared.consolidator(),
                knowing.gate(),
                calibration,
                tuning,
                context.spawn(Outcomes.create(calibration, tuning), "outcomes", NodeGround.DISK),
                new ValiditySuite(knowing.validity()),
                model(ground, router),
                policy);
        Agents agents = Agents.spawn(context, ground.name(), AgentSettings.of(darm), desk);
        ActorRef<Backlog.Command> backlog = context.spawn(
                Backlog.create(
                        ground.name(),
                        ground.config().cluster()::machineOf,
                        own.library(),
                        own.shortTerm(),
                        shared.longTerm(),
                        shared.consolidator()),
                "backlog");
        own.library().tell(new Library.ReadBy(context.spawn(agents.readers(backlog), "readers")));
        Scheduler scheduler = context.getSystem().scheduler();
        own.library()
                .tell(new Library.Audit(uri -> AskPattern.<LongTermMemory.Command, List<String>>ask(
                        shared.longTerm(),
                        replyTo -> new LongTermMemory.ListSources(uri, SOURCES_AT_ONCE, replyTo),
                        SOURCES_WITHIN,
                        scheduler)));
        return new AgentActors(agents, backlog);
    }

    private static Optional<TextModel> model(NodeGround ground, Router router) {
        NodeSettings node = ground.config().node();
        return node.has(Role.EDGE) || node.has(Role.COMPUTE) ? Optional.of(router) : Optional.empty();
    }
}
